// The controls above the event list, and the events that they select.

import { fill, h, setText } from "../../base/dom/dom";
import type { View } from "../../model/view/view";
import { number } from "../../base/words/numbers";
import { Words } from "../../base/words/recording";
import * as Say from "../../base/words/recording";
import { linesOf, type Line } from "./lines";
import { patternOf } from "./query";

const scopes = { all: Words.everything, program: Words.program, logs: Words.logs, causes: Words.causes };

export class EventFilter {
  readonly #search = h("input", { class: "ql-in", type: "search", placeholder: Words.search, "aria-label": Words.search, spellcheck: "false" });
  readonly #scope = h("select", { class: "ql-in", "aria-label": Words.show },
    ...Object.entries(scopes).map(([value, label]) => h("option", { value }, label)));
  readonly #host = h("select", { class: "ql-in", "aria-label": Words.host });
  readonly #count = h("small", { role: "status" });
  readonly element = h("div", { class: "event-filter" }, this.#search, this.#scope, this.#host, this.#count);
  pattern: RegExp | undefined;
  #key = "";
  #events: readonly number[] = [];

  constructor(changed: () => void) {
    this.element.addEventListener("input", changed);
  }

  /** Whether it selects the causes of the highlighted event. */
  get causesOnly(): boolean {
    return this.#scope.value === "causes";
  }

  /** Clears the controls for another run. */
  reset({ nodes }: View): void {
    fill(this.#host, h("option", { value: "" }, Words.allHosts), ...[...nodes].map((id) => h("option", { value: id }, id)));
    [this.#search.value, this.#scope.selectedIndex] = ["", 0];
  }

  /** The selected events, in order. It is the same array until the run or the controls change. */
  select(view: View): readonly number[] {
    const { run } = view, scope = this.#scope.value, host = this.#host.value;
    const key = JSON.stringify([run.version, this.#search.value, scope, host, this.causesOnly && view.lit]);
    if (key === this.#key) return this.#events;
    const pattern = (this.pattern = patternOf(this.#search.value)), events: number[] = [];
    const wanted = ({ kind, verb, name = "", text = "" }: Line): boolean => {
      if (scope === "logs" && kind !== "log" && kind !== "failure") return false;
      if (scope === "program" && kind === "transport") return false;
      return !pattern || pattern.test(`${verb} ${name} ${text}`);
    };
    for (let k = 1; k <= run.count; k++) {
      if ((host && run.event(k)?.n !== host) || (scope === "causes" && !view.causes.has(k))) continue;
      if (linesOf(k, run).some(wanted)) events.push(k);
    }
    setText(this.#count, pattern || host || scope !== "all" ? Say.count(number(events.length)) : "");
    [this.#key, this.#events] = [key, events];
    return events;
  }
}
