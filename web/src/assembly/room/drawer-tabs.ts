// The Class drawer's tabs. They are one stop for the keyboard, and the arrow keys move between them.

import { h, newId, setAttr } from "../../base/dom/dom";

export class DrawerTabs {
  readonly element = h("div", { class: "ql-tabs", role: "tablist", keydown: (e) => this.#onKey(e as KeyboardEvent) });
  readonly #tabs = new Map<HTMLElement, HTMLElement>();

  /** Adds a tab, and returns its panel. */
  add(label: readonly (string | Element)[], ...content: (Element | undefined)[]): HTMLElement {
    const id = newId(), panel = h("div", { role: "tabpanel", id: newId(), "aria-labelledby": id }, ...content);
    const tab = h("button", { type: "button", role: "tab", id, "aria-controls": panel.id, click: () => this.show(panel) }, ...label);
    this.#tabs.set(panel, tab);
    this.element.append(tab);
    return panel;
  }

  show(shown: HTMLElement): void {
    if (shown.hidden) shown.parentElement?.scrollTo(0, 0);
    for (const [panel, tab] of this.#tabs) {
      panel.hidden = panel !== shown;
      tab.tabIndex = panel.hidden ? -1 : 0;
      setAttr(tab, "aria-selected", String(!panel.hidden));
    }
  }

  #onKey(e: KeyboardEvent): void {
    const panels = [...this.#tabs.keys()], now = panels.findIndex((panel) => !panel.hidden);
    const moves: Partial<Record<string, number>> = { ArrowLeft: now - 1, ArrowRight: now + 1, Home: 0, End: -1 };
    const to = moves[e.key], panel = to === undefined ? undefined : panels.at(to % panels.length);
    if (!panel) return;
    // The player would step through the run.
    e.stopPropagation();
    e.preventDefault();
    this.show(panel);
    this.#tabs.get(panel)?.focus();
  }
}
