// Joins a room that stands at a moment with 1,000 bulk events, more than one slice computes. Prints how many events it counts there.

import { Mirror } from "../../src/clients/room-client/mirror";

const all = 1000, t = 10_000;
let count = 0;

function answer(request: string): unknown {
  if (request.startsWith("frame")) return { frame: { event: 1 } };
  if (request.startsWith("count")) return { count };
  count = Math.min(all, count + 300);
  const decl = request.startsWith("join") ? { decl: { masses: true, statuses: [] } } : {};
  return { ...decl, branch: "main", keep: 0, count, events: [{ t, k: "many", n: "", e: count }], now: t, hash: "" };
}

const mirror = new Mirror({ ask: <T>(_: string, request: string) => Promise.resolve(answer(request) as T) }, "", () => undefined, () => undefined);
void mirror.join(1, 0, 0, [t]).then(() => mirror.countAt({ t, place: undefined })).then((k) => console.log(k));
