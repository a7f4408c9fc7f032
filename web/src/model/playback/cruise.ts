// Pacing for a run whose end is not known, such as a sandbox before its first incident. It plays at one speed, and skips stillness.
// Virtual times are in µs, and playing times in real ms.

import { isQuiet, type RunModel } from "../engine/run";
import { flightMs, waitMs } from "./pacing";

/** Stillness is skipped if something happens within this many ms of playback at the cruising speed. Otherwise the run is idle. */
const lookaheadMs = 120_000;

/** cruisingSpeed returns the protocol's normal speed, raised if a message would otherwise take longer to arrive than around a key event. */
export const cruisingSpeed = (run: RunModel, normal: number): number => Math.max(normal, run.usualFlight / flightMs / 1000);

/** Whether event k shows on the stage. An event without a node stands for bulk traffic. */
export function shows(run: RunModel, k: number): boolean {
  const e = run.event(k);
  return e !== undefined && (!e.n || !isQuiet(e));
}

/**
 * cruise returns the time that playback reaches from time t after another ms, at a cruising speed. computed: how far the run is known.
 * wanted is how far it should be computed, to find the end of a still period.
 */
export function cruise(run: RunModel, computed: number, t: number, ms: number, speed: number): { t: number; wanted: number } {
  const virtual = (real: number): number => real * 1000 * speed, normal = t + virtual(ms);
  let last = run.countAt(t), next = last + 1;
  while (last > 0 && !shows(run, last)) last--;
  while (next <= run.count && !shows(run, next)) next++;
  // What has just happened stays in view for a moment.
  const still = run.timeOf(last) + virtual(flightMs);
  if (next > run.count) return { t: normal, wanted: Math.min(t + virtual(lookaheadMs), t + 2 * (computed - t) + virtual(waitMs)) };
  const until = run.timeOf(next);
  return { t: t < still ? normal : Math.max(normal, Math.min(until, t + ((until - still) * ms) / waitMs)), wanted: 0 };
}
