// The tabs of a lab: the task, the code and the specification.

export class Tabs {
  readonly #tabs: HTMLElement[];

  /** changed: called with the tab that has been selected. */
  constructor(list: Element, private readonly changed: (tab: HTMLElement) => void) {
    this.#tabs = [...list.querySelectorAll<HTMLElement>("[role=tab]")];
    for (const [i, tab] of this.#tabs.entries()) {
      tab.addEventListener("click", () => this.select(tab));
      tab.addEventListener("keydown", (e) => {
        const to = { ArrowLeft: i - 1, ArrowRight: i + 1, Home: 0, End: -1 }[e.key];
        const next = to === undefined || e.altKey ? undefined : this.#tabs.at(to % this.#tabs.length);
        if (!next) return;
        e.preventDefault();
        this.select(next);
        next.focus();
      });
    }
  }

  select(selected: HTMLElement): void {
    for (const tab of this.#tabs) {
      tab.setAttribute("aria-selected", String(tab === selected));
      tab.tabIndex = tab === selected ? 0 : -1;
      document.getElementById(tab.getAttribute("aria-controls") ?? "")?.classList.toggle("on", tab === selected);
    }
    this.changed(selected);
  }
}
