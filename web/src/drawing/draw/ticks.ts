// Time on an axis: steps of one, two or five, in the unit that suits the stretch shown.

import { hms, minute, time } from "../../base/words/numbers";

export interface Tick {
  t: number;
  text: string;
}

/** With thousands marked. */
export const group = (n: string): string => n.replace(/\B(?=(\d{3})+$)/g, ",");

/** A number with thousands marked, and no zeros that tell nothing. */
function plain(x: number, decimals: number): string {
  const [whole = "0", rest = ""] = Math.abs(x).toFixed(decimals).split(".");
  const tail = rest.replace(/0+$/, "");
  return `${x < 0 ? "−" : ""}${group(whole)}${tail ? `.${tail}` : ""}`;
}

/** The unit of an axis that ends at a time: its name and its microseconds. */
function unitOf(step: number, to: number): [string, number] {
  return to >= 1_000_000 ? ["s", 1_000_000] : step >= 500 ? ["ms", 1000] : ["µs", 1];
}

/** The smallest step of 1, 2 or 5 that leaves at most so many ticks. */
export function stepFor(span: number, most: number): number {
  const least = Math.max(1, span / Math.max(1, most)), ten = 10 ** Math.floor(Math.log10(least));
  for (const k of [1, 2, 5, 10]) if (ten * k >= least) return Math.max(1, Math.round(ten * k));
  return ten * 10;
}

/** clockStep is like stepFor, but returns a round number of seconds, minutes or hours. */
function clockStep(span: number, most: number): number {
  const step = stepFor(span, most), hour = 60 * minute;
  if (step <= 10_000_000) return step;
  return [0.25, 0.5, 1, 2, 5, 10, 15, 30].map((m) => m * minute).find((s) => s * most >= span) ?? stepFor(span / hour, most) * hour;
}

/** Ticks of a stretch of time; the first one names the unit. Past the first minute each uses h, min and s, so there are fewer. */
export function ticks(from: number, to: number, most: number): Tick[] {
  const long = to > minute, step = long ? clockStep(to - from, Math.max(2, 0.6 * most)) : stepFor(to - from, most), [unit, size] = unitOf(step, to), out: Tick[] = [];
  const first = Math.max(0, Math.ceil(from / step)) * step;
  for (let t = first; t <= to; t += step) {
    const text = plain(t / size, 6);
    out.push({ t, text: long ? hms(t, 6) : out.length === 0 ? `${text} ${unit}` : text });
  }
  return out;
}

/** A moment as the playhead tells it. A window of less than 100 ms needs more digits than the clock has. */
export function momentText(t: number, span: number): string {
  if (span >= 100_000) return time(t, span < minute);
  return t < 1_000_000 ? `${plain(t / 1000, span < 20_000 ? 2 : 1)} ms` : hms(t, span < 20_000 ? 5 : 3);
}
