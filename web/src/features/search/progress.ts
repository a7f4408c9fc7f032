// A search's progress: a status sentence that screen readers announce, and a separate line of fast-changing numbers.

import { h, setText } from "../../base/dom/dom";
import * as Say from "../../base/words/search";
import { Words } from "../../base/words/search";
import type { Search } from "./search";
import { statusOf } from "./status";

/** The time between updates of the numbers, in ms. */
const updateMs = 500;

export class SearchProgress {
  readonly says = h("p", { class: "says", role: "status" });
  readonly numbers = h("p", { class: "small dim num" });
  #timer: ReturnType<typeof setTimeout> | undefined;

  /** draw: asks the owner to render the search again. */
  constructor(private readonly draw: () => void) {}

  /** Schedules a redraw: throttled while the search is running, and immediate otherwise. */
  soon({ state }: Search): void {
    if (state === "searching" || state === "drawing") this.#schedule(updateMs);
    else this.draw();
  }

  #schedule(ms: number): void {
    this.#timer ??= setTimeout(this.draw, ms);
  }

  /** Sets the status and the numbers, and cancels any pending redraw. */
  say(sentence: string, numbers = ""): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    setText(this.says, sentence);
    setText(this.numbers, numbers);
  }

  /** Shows the progress of a search that has no result yet. goal: it looks for a custom goal rather than a violation. */
  tell(search: Search, goal: boolean): void {
    const { state, coming } = search;
    if (state !== "loading") return this.say(...statusOf(search, goal));
    this.say(coming === undefined ? Words.preparing : Say.fetching(coming));
    this.#schedule(updateMs / 2);
  }
}

/** Capitalizes an invariant's message and ends it with a period. A leading node ID stays in lower case. */
export const asSentence = (text: string): string => `${text.replace(/^[a-z](?!\d)/, (first) => first.toUpperCase())}${/[.!?]$/.test(text) ? "" : "."}`;
