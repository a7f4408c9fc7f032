// The rate of bulk traffic between nodes, from the totals of the last second.

import type { Stream } from "./run-items";
import { interval, type Sums } from "./bulk-traffic";

const intervalsPerSecond = 1_000_000 / interval;

export class Rates {
  #key = "";
  #streams: readonly Stream[] = [];

  constructor(private readonly totals: Sums) {}

  /** The streams at time t. version is the run's; while it and the interval stay the same, so does the returned array. */
  at(t: number, version: number): readonly Stream[] {
    const now = Math.floor(t / interval), key = `${now} ${version}`, all = new Map<string, Stream>();
    if (key === this.#key) return this.#streams;
    for (let i = now - intervalsPerSecond; i < now; i++) {
      for (const { from, to, is, many } of this.totals.sentIn(i)) {
        const stream = all.get(`${from} ${to}`) ?? { from, to, requests: 0, failures: 0 };
        if (is !== "yes") all.set(`${from} ${to}`, stream);
        if (is === "asked") stream.requests += many;
        if (is === "no") stream.failures += many;
      }
    }
    this.#key = key;
    if (all.size || this.#streams.length) this.#streams = [...all.values()];
    return this.#streams;
  }
}
