// One row of the table of incidents: the incident, its verdict and its fix.

import type { Place, SurveyRow } from "../../base/bridge/schema";
import { changeList, withCode } from "../configuration/changes";
import type { Pasted } from "../configuration/pasted";
import { fill, h, setAttr } from "../../base/dom/dom";
import { icon } from "../../drawing/draw/index";
import { button } from "../configuration/modal";
import { verdictIcon } from "../story/verdict";
import * as Say from "../../base/words/survey";
import { Words } from "../../base/words/survey";

/** What a row's buttons do. */
export interface RowActions {
  readonly watch: (text: string) => void;
  readonly applyFix: (settings: string) => void;
  readonly reveal: (place: Place) => void;
}

export class Row {
  readonly element: HTMLElement;
  readonly #fix = h("div");
  readonly #buttons: HTMLElement[];
  #fixKey: string | undefined;

  /** firstNotes: the notes of the first row. They are about the settings, so the other rows only refer to them. */
  constructor(readonly row: SurveyRow, firstNotes: readonly string[], private readonly pasted: Pasted, private readonly actions: RowActions) {
    const { title, verdict, label, answer, detail, notes = [], fix, says, text } = row, rating = verdict === "none" ? undefined : verdict;
    const newNotes = notes.filter((n) => !firstNotes.includes(n));
    const remarks = [verdict !== "good" && detail, ...newNotes, newNotes.length < notes.length && Words.sameCaveat].filter(Boolean).join(" ");
    const watch = text ? button("quiet", () => actions.watch(text), icon("play"), Words.watch) : undefined;
    const apply = fix && button("", () => actions.applyFix(fix.settings), Words.applyFix);
    watch?.setAttribute("aria-label", Say.watch(title));
    apply?.setAttribute("aria-label", Say.applyFix(fix?.label ?? ""));
    this.#buttons = [watch, apply].filter((b) => b !== undefined);
    const small = (words: string | undefined): HTMLElement | undefined => (words ? h("p", { class: "dim small" }, withCode(words)) : undefined);
    // The roles are explicit because browsers drop them from a table that is laid out as cards.
    this.element = h("tr", { role: "row", class: rating, tabindex: -1 },
      h("th", { role: "rowheader", scope: "row" }, h("span", {}, title), watch),
      h("td", { role: "cell" },
        h("p", {}, h("b", { class: "survey-verdict" }, verdictIcon(rating), label), " ", withCode(answer)), small(remarks)),
      h("td", { role: "cell" }, fix && this.#fix, small(says), apply));
  }

  /** mayChange: the reader may change the run. */
  update(mayChange: boolean): void {
    for (const b of this.#buttons) setAttr(b, "aria-disabled", mayChange ? undefined : "true");
    const { pasted, row: { fix } } = this, changes = (fix && pasted.edit(fix.settings)?.changes) ?? [], key = JSON.stringify([changes, changes.map((c) => pasted.nameOf(c))]);
    if (!fix || key === this.#fixKey) return;
    this.#fixKey = key;
    fill(this.#fix, changes.length ? changeList(changes, pasted, (place) => this.actions.reveal(place)) : h("p", {}, withCode(Say.set(fix.label))));
  }
}
