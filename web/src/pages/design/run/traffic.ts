// Counts the requests between boxes, for the rates on the diagram's arrows.

import type { RunEvent } from "../../../base/bridge/schema";
import { interval } from "../../../model/engine/bulk-traffic";

/** Traffic is averaged over this time, in µs. */
export const trafficWindow = 2_000_000;

const responses: ReadonlySet<string> = new Set(["yes", "no", "ack"]);

/** Requests a second by "FROM TO", from the events of one window. A busy interval reports most of its messages only as totals. */
export function trafficOf(events: readonly (RunEvent | undefined)[], boxOf: ReadonlyMap<string, string>): Map<string, number> {
  const counts = new Map<string, number>(), totalled = new Set<string>();
  const keyOf = (t: number, kind: string): string => `${Math.floor(t / interval)} ${kind}`;
  const count = (from: string, to: string, intent: string, many: number): void => {
    const a = boxOf.get(from), b = boxOf.get(to), key = `${a} ${b}`;
    if (a && b && a !== b && !responses.has(intent)) counts.set(key, (counts.get(key) ?? 0) + many);
  };
  for (const e of events) {
    if (!e?.flows) continue;
    for (const [from, to, kind, intent, many] of e.flows) {
      totalled.add(keyOf(e.t, kind));
      count(from, to, intent, many);
    }
  }
  for (const e of events) {
    if (!e?.sends) continue;
    for (const { to, kind, intent } of e.sends) if (!totalled.has(keyOf(e.t, kind))) count(e.n, to, intent, 1);
  }
  return new Map([...counts].map(([key, n]) => [key, Math.round((n * 1e6) / trafficWindow)]));
}
