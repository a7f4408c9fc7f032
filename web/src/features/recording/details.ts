// The tabs below a recording's diagram: its events, a failure's stack trace and the hosts.

import { fill, h, newId, setAttr } from "../../base/dom/dom";
import type { Part, View } from "../../model/view/view";
import { Words } from "../../base/words/recording";
import type { EventList } from "./event-list";

interface Tab {
  readonly button: HTMLButtonElement;
  readonly panel: HTMLElement;
}

export class Details implements Part {
  readonly element = h("section", { class: "run-details", role: "group", "aria-label": Words.details });
  /** The panel for the stage. */
  readonly hosts = h("div", { class: "host-cards" });
  readonly #stack = h("pre", { class: "ql-code stack", tabindex: 0 });
  readonly #tabs: readonly Tab[];
  #detail: string | undefined;

  /** action: a button for the end of the tabs' row. */
  constructor(private readonly list: EventList, action: HTMLElement) {
    this.#tabs = [this.#tab(Words.events, list.element), this.#tab(Words.stack, this.#stack), this.#tab(Words.hosts, this.hosts)];
    const tabs = h("div", { class: "ql-tabs bare", role: "tablist", "aria-label": Words.details }, ...this.#tabs.map((t) => t.button));
    tabs.addEventListener("keydown", (e) => this.#onKey(e));
    this.element.append(h("div", { class: "run-tabs" }, tabs, list.filter.element, action), ...this.#tabs.map((t) => t.panel));
  }

  update(view: View): void {
    const detail = view.decl.recording?.detail ?? "";
    if (detail !== this.#detail) {
      this.#detail = detail;
      fill(this.#stack, detail);
      this.#select(detail ? this.#stack : this.list.element);
    }
    this.list.update(view);
    for (const { button, panel } of this.#tabs) button.hidden = !panel.firstChild;
  }

  #tab(label: string, panel: HTMLElement): Tab {
    const button = h("button", { type: "button", role: "tab", id: newId(), click: () => this.#select(panel) }, label);
    setAttr(panel, "role", "tabpanel");
    setAttr(panel, "aria-labelledby", button.id);
    return { button, panel };
  }

  #select(selected: HTMLElement): void {
    for (const { button, panel } of this.#tabs) {
      panel.hidden = panel !== selected;
      button.tabIndex = panel === selected ? 0 : -1;
      setAttr(button, "aria-selected", String(panel === selected));
    }
    this.list.filter.element.hidden = selected !== this.list.element;
  }

  #onKey(e: KeyboardEvent): void {
    const by = { ArrowLeft: -1, ArrowRight: 1 }[e.key], buttons = this.#tabs.map((t) => t.button).filter((b) => !b.hidden);
    if (!by) return;
    e.preventDefault();
    const next = buttons.at((buttons.findIndex((b) => b === e.target) + by) % buttons.length);
    next?.focus();
    next?.click();
  }
}
