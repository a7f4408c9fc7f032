// The timeline's geometry: its scale, the lanes of incidents, and where a dragged incident lands. Times are in µs.

/** The most that the drain takes of the axis. */
const drainShare = 0.16;
export const shortest = 100_000;

/** Maps times to shares of the width. It is linear up to busy, and squeezes the rest if that is long. */
export class Axis {
  readonly #split: number;

  constructor(readonly busy: number, readonly end: number) {
    this.#split = Math.max(busy / end, 1 - drainShare);
  }

  share(t: number): number {
    if (t >= this.end) return 1;
    return t <= this.busy ? (Math.max(0, t) / this.busy) * this.#split : this.#split + ((t - this.busy) / (this.end - this.busy)) * (1 - this.#split);
  }

  time(share: number): number {
    if (share >= 1) return this.end;
    return share <= this.#split ? (Math.max(0, share) / this.#split) * this.busy : this.busy + ((share - this.#split) / (1 - this.#split)) * (this.end - this.busy);
  }

  /** Round times in the linear part, at most about count of them. */
  ticks(count: number): number[] {
    const step = 1e6 * ([1, 2, 5, 10, 20, 30, 60, 120, 300, 600].find((s) => s * 1e6 * count >= this.busy) ?? Math.ceil(this.busy / count / 1e6));
    return Array.from({ length: Math.floor(this.busy / step) + 1 }, (_, i) => i * step);
  }
}

/** The times to label on a ruler of this width, and their distances from its left end. The last is the end of the run. */
export function labelsOf(axis: Axis, width: number, room: number): [t: number, x: number][] {
  const ticks = axis.ticks(Math.max(1, Math.min(7, (axis.share(axis.busy) * width) / room))).map((t): [number, number] => [t, axis.share(t) * width]);
  return [...ticks.filter(([, x]) => x <= width - room), [Math.round(axis.end / 1e6) * 1e6, width]];
}

/** Gives each span the first lane in which it overlaps no other. */
export function lanesOf(spans: readonly (readonly [from: number, to: number])[]): number[] {
  const lanes: number[] = [], ends: number[] = [];
  for (const [i, [from, to]] of [...spans.entries()].sort((a, b) => a[1][0] - b[1][0])) {
    const free = ends.findIndex((end) => end <= from), lane = free < 0 ? ends.length : free;
    [lanes[i], ends[lane]] = [lane, to];
  }
  return lanes;
}

export type Grip = "start" | "end" | "whole";

/** A period after one of its grips has moved. It stays between 0 and limit, and its grip lands on a multiple of step. */
export function dragged(start: number, end: number, grip: Grip, by: number, step: number, limit: number): [start: number, end: number] {
  const snap = (t: number, least: number, most: number): number => Math.max(least, Math.min(most, Math.round(t / step) * step));
  if (grip === "start") return [snap(start + by, 0, end - shortest), end];
  if (grip === "end") return [start, snap(end + by, start + shortest, limit)];
  const from = snap(start + by, 0, limit - (end - start));
  return [from, from + end - start];
}
