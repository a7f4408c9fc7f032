// What becomes of entries that were asked for without a connection. Prints one line of JSON: what was sent, and how each ended.

import type { Entry } from "../../src/clients/room-client/frames";
import { Outbox } from "../../src/clients/room-client/outbox";

let connected = true, now = 0;
const sent: string[] = [], ended: string[] = [];
const box = new Outbox((e: Entry) => {
  if (connected) sent.push(e.is === "act" ? (e.do ?? "") : e.is);
  return connected;
}, () => now, () => undefined, () => undefined);
const add = (what: string, knew: number): void => void box.add({ is: "act", do: what }, knew).then((why) => ended.push(`${what}: ${why ?? "done"}`));

add("first", 5);
add("second", 5);
connected = false;
box.cut();
add("third", 5);
now = 5000;
add("fourth", 5);
const [first] = box.sent;
// The log has the first, and was at that when the connection came back; somebody else had only played.
box.landed(first?.k ?? 0, 1, undefined);
box.seen({ is: "play", by: 1 }, 7, 2);
connected = true;
now = 12_000;
box.again(first?.k ?? 0);
// A cut later somebody has turned the room to another branch.
connected = false;
box.cut();
add("fifth", 7);
box.seen({ is: "branch", by: 1 }, 8, 2);
connected = true;
box.again(first?.k ?? 0);
// The host has pressed Play on one page, and given the room another run from the next.
connected = false;
box.cut();
add("sixth", 8);
box.seen({ is: "scenario" }, 9, 2);
connected = true;
box.again(first?.k ?? 0);
await Promise.resolve();
console.log(JSON.stringify({ sent, ended, left: box.sent.map((s) => `${s.what} ${s.is}`) }));
