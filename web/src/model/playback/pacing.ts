// Pacing: how fast each part of a run plays. Virtual times are in µs, and playing times in real ms.

import type { Stretch } from "../view/paced";

/** How long a message is visible around a key event. */
export const flightMs = 400;
/** How long playback lingers after a key event, so that its caption can be read. */
export const holdMs = 2000;
/** How long the rest of a chapter plays: lineMs per noteworthy moment, within these limits. */
const restMinMs = 3000, restMaxMs = 6000, lineMs = 400;
/** How long a skipped wait plays. */
export const waitMs = 500;

/**
 * plan divides a run into stretches. starts: the times of the chapters' key events. flight: the usual message latency. moments: the
 * sorted times at which something of note happens, or undefined if the run is never idle.
 */
export function plan(starts: readonly number[], end: number, flight: number, moments: readonly number[] | undefined): Stretch[] {
  return starts.flatMap((start, chapter) => {
    const next = starts[chapter + 1] ?? end, slow = (us: number): number => (us / flight) * flightMs;
    // Slow motion covers the key event's consequences, and the message that leads to the next key event.
    const from = Math.min(next, start + (flight * holdMs) / flightMs), to = Math.max(from, next - flight);
    const inside = moments?.filter((t) => t > from && t < to), cuts = [from];
    if (inside) {
      [...inside, to].forEach((t, i) => {
        const last = inside[i - 1] ?? from;
        if (t - last > Math.max((to - from) / 4, 20 * flight)) cuts.push(i ? last + 2 * flight : last, t < to ? t - flight : t);
      });
    }
    cuts.push(to);
    // The periods between the cuts are alternately busy and idle.
    const rest = cuts.slice(1).map((t, i) => ({ chapter, from: cuts[i] ?? t, to: t, wait: i % 2 === 1 }));
    const busy = rest.reduce((sum, s) => (s.wait ? sum : sum + s.to - s.from), 0);
    const busyMs = Math.min(slow(busy), restMaxMs, Math.max(restMinMs, lineMs * (inside?.length ?? 0)));
    return [
      { chapter, from: start, to: from, ms: holdMs, wait: false },
      ...rest.map((s) => ({ ...s, ms: s.wait ? waitMs : (busyMs * (s.to - s.from)) / busy })),
      { chapter, from: to, to: next, ms: slow(next - to), wait: false },
    ].filter((s) => s.to > s.from);
  });
}

/** speedAt returns the speed at time t, or undefined past the end. */
export function speedAt(stretches: readonly Stretch[], t: number): number | undefined {
  const s = stretches.find((x) => t < x.to);
  return s && (s.to - s.from) / s.ms / 1000;
}

/** playingTime returns how long the stretches play until they reach time t. */
export const playingTime = (stretches: readonly Stretch[], t: number): number =>
  stretches.reduce((sum, s) => sum + s.ms * Math.min(1, Math.max(0, (t - s.from) / (s.to - s.from))), 0);

/** timeAfter returns the time that the stretches reach after playing for ms. It is the inverse of playingTime. */
export function timeAfter(stretches: readonly Stretch[], ms: number): number {
  let left = ms;
  for (const s of stretches) {
    if (left < s.ms) return s.from + ((s.to - s.from) * left) / s.ms;
    left -= s.ms;
  }
  return stretches.at(-1)?.to ?? 0;
}
