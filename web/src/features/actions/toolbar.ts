// The fault toolbar. Each button acts on the selection if it can, and otherwise opens a menu.

import { h, setAttr, setText } from "../../base/dom/dom";
import { faultTools, isUsable, isOffered, lineOf, may, mayMore, offers, offersMore, type FaultTool } from "./toolbar-actions";
import { icon } from "../../drawing/draw/index";
import type { Hands, Part, View } from "../../model/view/view";
import { Words } from "../../base/words/player";

/** The icons of the tools that undo a fault, by their label. */
const undoIcons: Readonly<Record<string, FaultTool["icon"]>> = { [Words.restart]: "restart", [Words.resume]: "play" };

const groups = [["node", Words.nodes], ["link", Words.links], ["message", Words.messages]] as const;

interface Tool {
  deed: FaultTool;
  button: HTMLButtonElement;
  name: HTMLElement;
}

export class Tools implements Part {
  readonly element = h("div", { class: "ql-tools", role: "toolbar", "aria-label": Words.faults });
  readonly #groups: { element: HTMLElement; tools: Tool[] }[] = [];
  readonly #command: HTMLButtonElement;
  readonly #more: HTMLButtonElement;
  readonly #end: HTMLElement;
  #view: View | undefined;

  constructor(private readonly hands: Hands) {
    for (const [on, label] of groups) {
      const tools = faultTools.filter((d) => d.on === on).map((d) => this.#tool(d));
      this.#groups.push({ element: h("div", { role: "group", "aria-label": label }, ...tools.map((t) => t.button)), tools });
    }
    this.#command = h("button", { type: "button", class: "ql-b", click: () => this.#command.getAttribute("aria-disabled") || hands.sheet("command", this.#command) }, icon("send"), Words.command);
    this.#more = h("button", { type: "button", class: "ql-b", "aria-label": Words.more, click: () => this.#more.getAttribute("aria-disabled") || hands.sheet("more", this.#more) }, icon("more"));
    this.#end = h("div", { class: "ql-seg end" }, this.#command, this.#more);
    this.element.append(...this.#groups.map((g) => g.element), this.#end);
    this.element.addEventListener("keydown", (e) => this.#onKey(e));
    this.element.addEventListener("focusin", (e) => this.#rove(e.target as HTMLElement));
  }

  update(view: View): void {
    this.#view = view;
    for (const { element, tools } of this.#groups) {
      for (const { deed, button, name } of tools) {
        button.hidden = !isOffered(deed, view);
        const label = deed.label(view);
        if (label !== name.textContent) button.firstElementChild?.replaceWith(icon(undoIcons[label] ?? deed.icon));
        setText(name, label);
        setAttr(button, "aria-disabled", !isUsable(deed, view) ? "true" : undefined);
        // The Hold button stays pressed while any hold rule is active.
        if (deed.name === "hold") setAttr(button, "aria-pressed", String((view.frame.rules?.length ?? 0) > 0));
      }
      element.hidden = tools.every((t) => t.button.hidden);
    }
    this.#command.hidden = !offers(view, "command") || !view.frame.nodes.some((n) => n.commands?.length);
    setAttr(this.#command, "aria-disabled", may(view, "command") ? undefined : "true");
    this.#more.hidden = !offersMore(view);
    setAttr(this.#more, "aria-disabled", mayMore(view) ? undefined : "true");
    this.#end.hidden = this.#command.hidden && this.#more.hidden;
    this.element.hidden = this.#visibleButtons().length === 0;
    if (!this.#visibleButtons().some((b) => b.tabIndex === 0)) this.#rove(this.#visibleButtons()[0]);
  }

  #tool(deed: FaultTool): Tool {
    const use = (): void => {
      const view = this.#view;
      if (!view || button.getAttribute("aria-disabled")) return;
      const line = lineOf(deed, view);
      if (line) void this.hands.act(line);
      else this.hands.sheet(deed.name, button);
    };
    const name = h("span"), button = h("button", { type: "button", class: "ql-b quiet", click: use }, icon(deed.icon), name);
    return { deed, button, name };
  }

  #visibleButtons(): HTMLElement[] {
    return [...this.element.querySelectorAll<HTMLElement>("button")].filter((b) => !b.hidden);
  }

  // Roving tabindex: the toolbar is a single tab stop, at the last used button.
  #rove(to: HTMLElement | undefined): void {
    if (to) for (const b of this.element.querySelectorAll("button")) b.tabIndex = b === to ? 0 : -1;
  }

  // Arrow keys move within the toolbar instead of stepping the run.
  #onKey(e: KeyboardEvent): void {
    const all = this.#visibleButtons(), at = all.indexOf(e.target as HTMLElement);
    const to = { ArrowRight: at + 1, ArrowLeft: at - 1 + all.length, Home: 0, End: all.length - 1 }[e.key];
    if (to === undefined) return;
    e.preventDefault();
    e.stopPropagation();
    all[to % all.length]?.focus();
  }
}
