// Paces a few runs and prints one line of JSON: each run's stretches, and the largest error of timeAfter as the inverse of playingTime.

import { plan, playingTime, timeAfter } from "../../src/model/playback/pacing";

const ms = 1000, s = 1_000_000, flight = 5 * ms;
const every = (step: number, count: number): number[] => Array.from({ length: count }, (_, i) => (i + 1) * step);

const runs = {
  // Three key events within 25 ms, and then nothing until an election.
  burst: plan([0, 10 * ms, 25 * ms, 9 * s], 9100 * ms, flight, [12 * ms, 20 * ms, 9 * s]),
  quiet: plan([0], 5 * s, flight, every(s, 4)),
  talkative: plan([0], 5 * s, flight, every(50 * ms, 99)),
  neverIdle: plan([0], 60 * s, flight, undefined),
  simultaneous: plan([0, 0, s], s, flight, []),
};

console.log(JSON.stringify(Object.fromEntries(Object.entries(runs).map(([name, stretches]) => {
  const errors = every((stretches.at(-1)?.to ?? 0) / 997, 997).map((t) => Math.abs(timeAfter(stretches, playingTime(stretches, t)) - t));
  return [name, { stretches, error: Math.max(...errors) }];
}))));
