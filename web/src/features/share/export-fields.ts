// The Share menu's fields for what to export.

import { h, setText } from "../../base/dom/dom";
import { moment, parseMoment } from "../../model/engine/time";
import * as Say from "../../base/words/share";
import { Words } from "../../base/words/share";

/** A time range in µs. A missing bound is the run's start or end. */
export interface TimeRange {
  readonly from: number | undefined;
  readonly to: number | undefined;
}

/** Parses a field, which accepts a time as the player shows it: "2.49 s". Throws an Error with a message for the reader. */
function timeIn(field: HTMLInputElement, label: string): number | undefined {
  const typed = field.value.trim(), plain = typed.toLowerCase().replace(/\s|,(?=\d{3}(?!\d))/g, "").replace(",", ".").replace(/min$/, "m");
  if (!typed) return undefined;
  const t = plain === "0" ? 0 : parseMoment(plain)?.t;
  if (t === undefined) throw new Error(Say.badTime(label, typed));
  return t;
}

export class ExportFields {
  readonly #from = h("input", { class: "ql-in", placeholder: Words.start, autocapitalize: "off", autocomplete: "off" });
  readonly #to = h("input", { class: "ql-in", placeholder: Words.end, autocapitalize: "off", autocomplete: "off" });
  readonly #help = h("p", { class: "small dim" });
  readonly rangeElement = h("div", { class: "range", role: "group", "aria-label": Words.range },
    h("label", {}, Words.from, this.#from), h("label", {}, Words.to, this.#to), this.#help);
  readonly #omit = h("input", { type: "checkbox", class: "ql-check" });
  readonly mermaidElement = h("label", { class: "option" }, this.#omit, Words.omitHeartbeats);

  get omitHeartbeats(): boolean {
    return this.#omit.checked;
  }

  /** t: the playhead's time. */
  update(t: number): void {
    setText(this.#help, Say.rangeHelp(moment(t)));
  }

  /** The range that was typed, or undefined if both fields are empty. Throws an Error with a message for the reader. */
  range(): TimeRange | undefined {
    const from = timeIn(this.#from, Words.from), to = timeIn(this.#to, Words.to);
    if (to !== undefined && to <= (from ?? 0)) throw new Error(Words.emptyRange);
    return from === undefined && to === undefined ? undefined : { from, to };
  }
}
