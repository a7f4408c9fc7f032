// Computes a burst of 3,000 bulk events on a slow engine. Like the real one, it repeats the unfinished interval in each response. Prints
// how many events it had to send.

import { Session } from "../../src/model/engine/session";

const burst = 3000;
let count = 0, sent = 0;

function answer(request: string): unknown {
  if (request.startsWith("frame")) return { frame: { event: 1 } };
  count = Math.min(burst, count + Number(/events=(\d+)/.exec(request)?.[1]));
  sent += count;
  const decl = request.startsWith("open") ? { decl: { masses: true, statuses: [] } } : {};
  return { ...decl, branch: "main", keep: 0, count, events: [{ t: 0, k: "many", n: "", e: count }], now: 0, hash: "", more: count < burst, took: 500 };
}

const session = new Session({ ask: <T>(_: string, request: string) => Promise.resolve(answer(request) as T) }, "", () => undefined, () => undefined);
void session.open("").then(() => session.reachScriptEnd()).then(() => console.log(sent));
