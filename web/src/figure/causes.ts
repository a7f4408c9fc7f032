// The highlighted event, with its causes and consequences.

import type { RunModel } from "../model/engine/run";

export class Causes {
  /** The highlighted event, if any. */
  event: number | undefined;
  causes: ReadonlySet<number> = new Set();
  consequences: ReadonlySet<number> = new Set();
  /** The run's length when the sets were computed. */
  #runLength = -1;

  /** Highlights an event. Passing the same event again, or none, clears the highlight. */
  turn(event: number | undefined): void {
    this.event = event === this.event || event === 0 ? undefined : event;
    this.#runLength = -1;
    if (this.event === undefined) this.causes = this.consequences = new Set();
  }

  /** Invalidates the sets after the run has changed. */
  again(): void {
    this.#runLength = -1;
  }

  update(run: RunModel): void {
    if (this.event === undefined || this.#runLength === run.count) return;
    this.#runLength = run.count;
    if (this.event > run.count) {
      this.turn(undefined);
      return;
    }
    this.causes = run.causes(this.event);
    this.consequences = run.consequences(this.event);
  }
}
