// Tests a page that has searched for the room's goal up to some time, then learns that the room stopped later than that.
// Prints one line of JSON: the times that it displays, in µs.

import type { Figure } from "../../src/figure/figure";
import { Clock } from "../../src/clients/room-client/clock";
import { Display, type Rooms } from "../../src/assembly/room/display";
import type { Driver } from "../../src/assembly/room/driver";
import { nowhere } from "../../src/clients/room-client/state";

Object.assign(globalThis, { requestAnimationFrame: (f: () => void) => setTimeout(f) });

const shown: number[] = [], until = { n: 1, cond: "inbox", again: true, from: [0], limit: [900_000], found: false };
const state = { ...nowhere, n: 1, running: true, branches: [{ of: -1, at: [0] }], at: [100_000], until };
const run = { branch: "main", keep: 0, events: [], count: 0, now: 9_000_000, hash: "" };
const answers: Record<string, unknown> = { join: { ...run, decl: { statuses: [] } }, frame: { frame: { event: 1 } }, goal: { goal: { of: 1, clear: 60_000, more: false } } };
const engine = { ask: (_: string, request: string): Promise<unknown> => Promise.resolve(answers[request.split(" ")[0] ?? ""] ?? run) };
const player = { follow: (_: number, t: number): void => void shown.push(t) };
const figure = {
  engine, redraw: (): void => undefined, element: { classList: { contains: () => true, toggle: () => false }, getRootNode: () => undefined },
  opener: {
    board: async (make: (changed: () => void, failed: (e: Error) => void) => unknown, join: () => Promise<number>): Promise<unknown> => {
      make(() => undefined, (e) => { throw e; });
      await join();
      return player;
    },
  },
};
const room = {
  id: 1, log: [], module: "core", lead: undefined, state, pulse: new Clock(), request: () => Promise.resolve({ b: 0, at: state.at }),
  reached: (): void => undefined, claim: (): void => undefined, changed: (): void => undefined, failed: (e: Error): void => { throw e; },
};
const wait = (): Promise<void> => new Promise((then) => setTimeout(then, 50));

const display = new Display(room as unknown as Rooms, figure as unknown as Figure, true);
await display.board({} as Driver);
await wait();
Object.assign(state, { running: false, at: [90_000], until: { ...until, found: true } });
display.wake();
await wait();
console.log(JSON.stringify([...new Set(shown)]));
