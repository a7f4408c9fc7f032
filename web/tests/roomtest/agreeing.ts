// Two screens look every two seconds, at other moments than each other, while a run races. Prints one line of JSON: the events at which
// each compares, for several speeds.

import { common } from "../../src/assembly/room/agreeing";

const looks = (from: number, pace: number): number[] => {
  const events: number[] = [];
  for (let t = from, since = 0; t < 120; t += 2) {
    const k = Math.floor(t * pace);
    events.push(common(since, k));
    since = k;
  }
  return events;
};
console.log(JSON.stringify([300, 3000, 30_000, 300_000].map((pace) => [looks(0.3, pace), looks(1.4, pace)])));
