// The line above the term's headings, which names its meetings and its homework.

import { h } from "../../base/dom/dom";
import { Words } from "../../base/words/gradebook";

export class ColumnGroups {
  readonly #meetings = h("div", {}, h("b", {}, Words.meetings));
  readonly #homework = h("div", {}, h("b", {}, Words.homework));

  constructor(private readonly grid: HTMLElement) {
    grid.prepend(h("div", { class: "ql-column-groups", "aria-hidden": "true" }, h("b", {}, Words.roster), this.#meetings, this.#homework));
  }

  /** Also gives each column the width of its group. */
  update(meetings: number, homework: number): void {
    const groups = [[this.#meetings, meetings, "--meeting"], [this.#homework, homework, "--homework"]] as const;
    for (const [element, columns] of groups) {
      element.hidden = columns === 0;
      element.style.setProperty("--columns", String(columns));
    }
    this.grid.style.setProperty("--tracks", groups.map(([, columns, width]) => `var(${width}) `.repeat(columns)).join(""));
  }
}
