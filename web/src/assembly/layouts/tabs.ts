// In the single-column layout, the sidebar's sections become tabs: node, panels and checks. A button next to them opens the scenario
// editor.

import { h, newId, setAttr, setText } from "../../base/dom/dom";
import { Inspector } from "../../features/actions/inspector";
import type { Part, View } from "../../model/view/view";
import { Words } from "../../base/words/player";
import * as Say from "../../base/words/player";

type Tab = "node" | "panels" | "checks";

export class Tabs implements Part {
  readonly #list = h("div", { class: "list", role: "tablist", "aria-label": Words.aboutThisMoment });
  // The Scenario button is in the same row but is not a tab, because the editor covers everything else.
  readonly element: HTMLElement;
  readonly #tabs = new Map<Tab, HTMLButtonElement>();
  #selected: Tab = "checks";

  constructor(scenario: () => void, private readonly side: HTMLElement) {
    for (const [tab, label] of [["node", Words.node], ["panels", Words.panels], ["checks", Words.checks]] as const) {
      const b = h("button", { type: "button", role: "tab", id: newId(), click: () => this.#select(tab) }, label);
      this.#tabs.set(tab, b);
      this.#list.append(b);
    }
    this.element = h("div", { class: "ql-tabs tabs expert" }, this.#list, h("button", { type: "button", class: "tab", click: scenario }, Words.scenario));
    this.#list.addEventListener("keydown", (e) => this.#onKey(e));
    this.#select("checks");
  }

  update(view: View): void {
    const node = this.#tabs.get("node"), panels = this.#tabs.get("panels");
    if (node) setText(node, Say.nodeTab(Inspector.of(view)?.id ?? ""));
    const [panel] = view.decl.panels ?? [], first = panel?.label ?? panel?.name ?? "";
    if (panels) {
      panels.hidden = !first;
      if (!first && this.#selected === "panels") this.#select("checks");
      setText(panels, first.charAt(0).toUpperCase() + first.slice(1));
    }
    // In the wide layout and without the expert tools, all sections are visible at once and there are no tabs.
    const tabbed = view.narrow && !this.side.closest(".plain");
    setAttr(this.side, "role", tabbed ? "tabpanel" : undefined);
    setAttr(this.side, "aria-labelledby", tabbed ? this.#tabs.get(this.#selected)?.id : undefined);
    setAttr(this.element.parentElement ?? this.element, "data-tab", this.#selected);
  }

  #select(tab: Tab): void {
    this.#selected = tab;
    for (const [name, b] of this.#tabs) {
      setAttr(b, "aria-selected", String(name === tab));
      // The tab list is a single tab stop.
      b.tabIndex = name === tab ? 0 : -1;
    }
    setAttr(this.side, "aria-labelledby", this.side.hasAttribute("role") ? this.#tabs.get(tab)?.id : undefined);
    if (this.element.parentElement) setAttr(this.element.parentElement, "data-tab", tab);
  }

  // Arrow keys switch tabs here instead of stepping the run.
  #onKey(e: KeyboardEvent): void {
    const all = [...this.#tabs].filter(([, b]) => !b.hidden), at = all.findIndex(([, b]) => b === e.target);
    const to = { ArrowRight: at + 1, ArrowLeft: at - 1 + all.length, Home: 0, End: all.length - 1 }[e.key];
    if (to === undefined) return;
    e.preventDefault();
    e.stopPropagation();
    const [tab, b] = all[to % all.length] ?? [];
    if (!tab) return;
    this.#select(tab);
    b?.focus();
  }
}
