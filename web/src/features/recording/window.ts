// How much of a recording the diagram shows at first.

import type { OutcomeStep } from "../../base/bridge/schema";
import type { View } from "../../model/view/view";
import { cites } from "./citations";

/** In µs. */
interface Window {
  from: number;
  length: number;
}

/** The width that one message needs for its label, in px. Labels in different rows share it. */
const pxPerMessage = 40;
/** The window has at least this many messages, if there are that many. */
const leastMessages = 4;
/** The shares of the window before its first event, and after its last. A phone needs twice the latter for its labels. */
const marginBefore = 0.1, marginAfter = 0.18;

/**
 * A window that ends just after event k. It reaches back to as many of that event's causes, and of the verdict's steps, as a diagram
 * of this width can label.
 */
export function windowAt({ run, story }: View, k: number, width: number): Window {
  const steps = (story?.outcome?.steps ?? []).map((step) => step.event).filter((event) => run.event(event)?.k !== "action");
  const causes = new Set([...run.causes(k), ...steps]), end = run.timeOf(k);
  let start = end, messages = 0;
  for (let i = k; i > 0 && messages <= width / pxPerMessage; i--) {
    if (causes.has(i) || messages < leastMessages) start = run.timeOf(i);
    messages += run.event(i)?.sends?.filter((send) => send.intent !== "beat").length ?? 0;
  }
  const after = width < 520 ? 2 * marginAfter : marginAfter;
  const length = Math.max(end - start, 8 * run.usualFlight) / (1 - marginBefore - after);
  return { from: end - (1 - after) * length, length };
}

/** A window of citations is at most this many times as long as their slowest flight, or as the shortest time between two of them. */
const resolution = 30;
/** A longer time between two citations doesn't count, because all that happens around each would merge into one line. In µs. */
const gapMax = 70_000;
/** Beside cited messages, the others can do without a label. */
const pxPerCitedMessage = 20;
/** The shortest window that the figure shows, in µs. */
const lengthMin = 2000;

/** A window with the message of one citation, and of as many neighboring citations as stay legible in these rows. */
export function windowOfCitation({ run }: View, citations: readonly OutcomeStep[], index: number, rows: readonly string[], width: number): Window {
  // A message that has waited, as for a paused host, would stretch the window without end.
  const reach = resolution * run.usualFlight;
  const spans = citations.map((step) => {
    const { t } = step, a = run.arrows(t - 1, t).find((a) => cites(step, a));
    return { t, start: Math.max(a?.leaves ?? t, t - reach), end: Math.min(a?.lands ?? t, t + reach) };
  });
  const flight = Math.max(...spans.map((s) => s.end - s.start)) || run.usualFlight;
  const extent = (some: typeof spans): [number, number] => [Math.min(...some.map((s) => s.start)), Math.max(...some.map((s) => s.end))];
  const legible = (some: typeof spans): boolean => {
    const [start, end] = extent(some), gap = Math.min(...some.slice(1).map((s, i) => Math.abs(s.t - (some[i]?.t ?? 0))));
    return end - start <= resolution * Math.max(flight, Math.min(gap, gapMax))
      && run.arrows(start, end).filter((a) => rows.includes(a.from) && rows.includes(a.to)).length <= width / pxPerCitedMessage;
  };
  // Groups are formed from the first citation on, so that the window stays still while the reader moves within one.
  let first = 0, after = 0;
  while (after <= index) {
    [first, after] = [after, after + 1];
    while (after < spans.length && legible(spans.slice(first, after + 1))) after++;
  }
  const [start, end] = extent(spans.slice(first, after));
  const length = Math.max((end - start) / (1 - 2 * marginAfter), 5 * flight, lengthMin);
  return { from: (start + end - length) / 2, length };
}
