// How much of a recording the diagram shows at first.

import type { OutcomeStep } from "../bridge/schema";
import type { View } from "../view/view";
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

/** A window of citations is at most this many flights of their slowest message long, so that arrows keep a slope and a label. */
const flightsMax = 30;
/** Beside cited messages, the others can do without a label. */
const pxPerCitedMessage = 20;
/** The shortest window that the figure shows, in µs. */
const lengthMin = 2000;

/** A window with the message of one citation, and of as many neighboring citations as stay legible in these rows. */
export function windowOfCitation({ run }: View, citations: readonly OutcomeStep[], index: number, rows: readonly string[], width: number): Window {
  const spans = citations.map((step) => {
    const a = run.arrows(step.t - 1, step.t).find((a) => cites(step, a));
    // A message that has waited, as for a paused host, would stretch the window without end.
    const reach = flightsMax * run.usualFlight;
    return { start: Math.max(a?.leaves ?? step.t, step.t - reach), end: Math.min(a?.lands ?? step.t, step.t + reach) };
  });
  const flight = Math.max(run.usualFlight, ...spans.map((s) => s.end - s.start));
  const legible = (start: number, end: number): boolean => end - start <= flightsMax * flight
    && run.arrows(start, end).filter((a) => rows.includes(a.from) && rows.includes(a.to)).length <= width / pxPerCitedMessage;
  let { start, end } = spans[index] ?? { start: 0, end: 0 };
  for (const neighbors of [spans.slice(index + 1), spans.slice(0, index).reverse()]) {
    for (const next of neighbors) {
      const wider = [Math.min(start, next.start), Math.max(end, next.end)] as const;
      if (!legible(...wider)) break;
      [start, end] = wider;
    }
  }
  const length = Math.max((end - start) / (1 - 2 * marginAfter), 5 * flight, lengthMin);
  return { from: (start + end - length) / 2, length };
}
