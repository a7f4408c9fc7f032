// The branch tabs, with buttons to create, delete and compare branches.

import { fill, h } from "../../base/dom/dom";
import { icon } from "../../drawing/draw/index";
import { button } from "../../figure/play-buttons";
import type { Hands, Part, View } from "../../model/view/view";
import { Words } from "../../base/words/player";

export class Branches implements Part {
  readonly element = h("div", { class: "branches" });
  readonly #tabs = h("div", { class: "ql-tabs bare", role: "tablist", "aria-label": Words.branches });
  readonly #prune: HTMLButtonElement;
  readonly #compare: HTMLButtonElement;
  #renderedKey = "";
  #branch = "";

  constructor(private readonly hands: Hands) {
    this.#prune = button(Words.endThisBranch, { class: "ql-b quiet", click: () => hands.prune(this.#branch) }, icon("close"));
    this.#compare = button(Words.compare, { class: "ql-b quiet", click: () => hands.compare() }, icon("compare"), h("span", {}, Words.compare));
    const about = button(Words.aboutBranches, { class: "ql-b quiet", click: () => hands.sheet("branch", about) }, icon("more"));
    this.element.append(
      this.#compare,
      this.#tabs,
      this.#prune,
      about,
      button(Words.branchHere, { class: "ql-b quiet", click: () => hands.fork() }, icon("branch"), h("span", {}, Words.branchHere)),
    );
    this.#tabs.addEventListener("keydown", (e) => this.#onKey(e));
  }

  update({ session }: View): void {
    this.#branch = session.branch;
    const key = JSON.stringify([session.branches.map((b) => b.name), session.branch]);
    if (key === this.#renderedKey) return;
    this.#renderedKey = key;
    const hadFocus = this.#tabs.contains(this.#tabs.getRootNode() instanceof ShadowRoot ? (this.#tabs.getRootNode() as ShadowRoot).activeElement : document.activeElement);
    this.#compare.hidden = session.branches.length < 2;
    this.element.classList.toggle("many", session.branches.length > 2);
    this.element.parentElement?.classList.toggle("forked", session.branches.length > 1);
    this.#prune.hidden = !session.branches.find((b) => b.name === session.branch)?.of;
    fill(this.#tabs, ...session.branches.map((b) => {
      const selected = b.name === session.branch;
      return h("button", { type: "button", role: "tab", "aria-selected": String(selected), tabindex: selected ? 0 : -1, click: () => this.hands.switchTo(b.name) }, b.of ? icon("branch") : null, b.name);
    }));
    this.#scrollToSelected();
    if (hadFocus) this.#tabs.querySelector<HTMLElement>("[aria-selected=true]")?.focus({ preventScroll: true });
  }

  /** Scrolls only the tab list. scrollIntoView would also scroll the page. */
  #scrollToSelected(): void {
    const selected = this.#tabs.querySelector("[aria-selected=true]")?.getBoundingClientRect(), { left, right } = this.#tabs.getBoundingClientRect();
    if (selected) this.#tabs.scrollLeft += Math.min(0, selected.left - left) + Math.max(0, selected.right - right);
  }

  #onKey(e: KeyboardEvent): void {
    if (e.key !== "ArrowLeft" && e.key !== "ArrowRight") return;
    e.preventDefault();
    e.stopPropagation();
    const tabs = [...this.#tabs.children] as HTMLElement[];
    const at = tabs.findIndex((t) => t.getAttribute("aria-selected") === "true");
    tabs[(at + (e.key === "ArrowRight" ? 1 : -1) + tabs.length) % tabs.length]?.click();
  }
}
