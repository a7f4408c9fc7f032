// Switches to a branch at once, on an engine that needs five requests to run its script. Like the real one, it has no branches until
// then. Prints the session's branch.

import { Session } from "../../src/model/engine/session";

let slices = 0, branch = "main";

function answer(request: string): unknown {
  if (request.startsWith("frame")) return { frame: { event: 1 } };
  if (request.startsWith("switch")) branch = slices < 5 ? "refused" : "crash";
  else slices++;
  const decl = request.startsWith("open") ? { decl: { statuses: [] } } : {};
  return { ...decl, branch, keep: 0, count: 1, events: [{ t: 0, k: "timer", n: "" }], now: 0, hash: "", more: slices < 5, took: 1 };
}

const session = new Session({ ask: <T>(_: string, request: string) => Promise.resolve(answer(request) as T) }, "", () => undefined, () => undefined);
void session.open("").then(() => session.switchTo("crash")).then(() => console.log(session.branch));
