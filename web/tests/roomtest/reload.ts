// What a reloaded page does with the entries and the plan that the previous page left. Prints one line of JSON.

import type { FromClient } from "../../src/clients/room-client/frames";
import { Outbox } from "../../src/clients/room-client/outbox";
import { PlanSync } from "../../src/clients/room-client/plan-sync";
import { handOn, readyFor } from "../../src/clients/room-client/ready";
import { Stored } from "../../src/clients/room-client/stored";

let now = 1e12;
Date.now = () => now;

/** Presses Play offline, reloads `later` ms afterwards, and returns what the new page does. */
function playThenReload(later: number, logged = false): string {
  const stored = new Stored<never>("ana", "outbox"), did: string[] = [], nothing = (): void => undefined;
  const before = new Outbox(() => false, () => 500, nothing, nothing);
  before.restore(stored);
  void before.add({ is: "play" }, 3);
  const k = before.sent[0]?.k ?? 0;
  now += later;
  const after = new Outbox(() => did.push("sent") > 0, () => 0, nothing, () => did.push("reported"));
  after.restore(stored);
  if (logged) after.landed(k, 1, undefined);
  after.again(logged ? k : 0);
  return did.join();
}

/** Goes to part 1 offline, then finds that the room went to part 2 `later` ms after that. Returns the part, and whether it uploads. */
function planThenReconnect(code: string, later: number): string {
  const frames: FromClient[] = [], sync = new PlanSync({ code }, (frame) => frames.push(frame) > 0, () => undefined);
  handOn(code, { plan: [], part: 1 });
  sync.turn(true);
  sync.told(JSON.stringify({ at: now + later, ready: { plan: [], part: 2 } }));
  return `part ${readyFor(code).part}${frames.some((f) => "text" in f) ? ", uploaded" : ""}`;
}

console.log(JSON.stringify({
  "Play, soon": playThenReload(2000),
  "Play, a minute later": playThenReload(60_000),
  "Play, clock set back": playThenReload(-60_000),
  "Play, already in the log": playThenReload(60_000, true),
  "plan, newer here": planThenReconnect("A", -1000),
  "plan, newer in the room": planThenReconnect("B", 1000),
}));
