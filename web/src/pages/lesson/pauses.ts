// Where Play pauses in a challenge, and the line that says why. The engine derives the pauses from the run alone. Once the reader has
// opened the last hint, Play also pauses where the sample solution acts, which covers challenges that need a moment of no other note.

import { h, setText } from "../../base/dom/dom";
import type { Conductor } from "../../assembly/element/conductor";
import { parseMoment } from "../../model/engine/time";
import { say } from "./words-on-demand";

export class Pauses {
  readonly element = h("p", { class: "ql-paused", slot: "acts", role: "status" });
  readonly #solution: string;
  #conductor: Conductor | undefined;
  /** The time of the pause that the line explains. */
  #at: number | undefined;

  constructor(private readonly form: HTMLFormElement) {
    this.#solution = form.querySelector("[data-solve] pre")?.textContent ?? "";
    // Settings apply to the whole run, so there is no moment to wait for.
    this.element.hidden = !form.dataset["tools"]?.split(" ").some((verb) => verb && verb !== "set");
  }

  /** Prepares a new attempt. */
  begin(conductor: Conductor): void {
    [this.#conductor, this.#at] = [conductor, undefined];
    setText(this.element, say("pausesAhead"));
    if (!this.element.hidden) conductor.pauseAt((derived) => [...derived, ...this.#hinted]);
  }

  /** Plays without pauses until the next attempt. */
  skip(): void {
    this.#conductor?.pauseAt();
    setText(this.element, "");
  }

  /** Explains the pause that playback has reached. */
  stopped(): void {
    const reason = this.#conductor?.pauseReason;
    this.#at = this.#conductor?.time;
    setText(this.element, reason ? say("paused", { reason: this.#conductor?.named(reason) ?? reason }) : say("pausedForHint"));
  }

  /** Called after each render. over: the run can't go on. */
  moved(over: boolean): void {
    if (this.#conductor?.time === this.#at) return;
    if (over || this.#at !== undefined) setText(this.element, over ? say("timeUp") : "");
    this.#at = over ? this.#conductor?.time : undefined;
  }

  get #hinted(): number[] {
    if (![...this.form.querySelectorAll<HTMLDetailsElement>("details[data-hint]")].at(-1)?.open) return [];
    return [...this.#solution.matchAll(/^at\s+(\S+)/gm)].map(([, at = ""]) => parseMoment(at)?.t ?? 0);
  }
}
