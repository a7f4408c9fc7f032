// The line under a challenge's goal: how much time is left, and a button that lets some of it pass.

import type { Challenge } from "../../base/bridge/schema";
import { h, setText } from "../../base/dom/dom";
import { time } from "../../base/words/numbers";
import { say } from "./words-on-demand";

/** The largest round duration (1, 2 or 5 times a power of ten, and at least 1 ms) that fits ten times into a span, in microseconds. */
function roundTenth(span: number): number {
  const tenth = Math.max(span / 10, 1000), power = 10 ** Math.floor(Math.log10(tenth));
  return power * ([5, 2].find((n) => n * power <= tenth) ?? 1);
}

export class Deadline {
  readonly #left = h("span");
  readonly #wait = h("button", { type: "button", class: "ql-link", click: () => this.go(`${Math.floor(this.#next)}us`) });
  readonly element = h("p", { class: "ql-deadline num" }, this.#left, " ", this.#wait);
  /** The time that the button moves to. */
  #next = 0;
  /** When the reader takes over: the earliest time shown from the challenge's first event on. */
  #start = Infinity;

  constructor(private readonly go: (at: string) => void) {}

  /** event and t: where the playhead is. */
  show({ from, until }: Challenge, event: number, t: number): void {
    if (event < from && this.#start === Infinity) return;
    if (event >= from) this.#start = Math.min(this.#start, t);
    const step = roundTenth(until - this.#start);
    this.#next = Math.min(t + step, until);
    setText(this.#left, say("deadline", { at: time(until), left: time(Math.max(0, until - t)) }));
    setText(this.#wait, say("wait", { time: time(step) }));
  }
}
