// Joins a room of 8 nodes late, so that the engine skips the first events and sends them later. In some cases an action rewinds the run
// before they have all arrived. Prints what the page has in the end, for each case.

import { Mirror } from "../../src/clients/room-client/mirror";

/** skipped: the events left out at first. keep: the events that a rewind leaves, after so many animation frames. */
interface Case { skipped: number; keep?: number; frames?: number }

const nodes = Array.from({ length: 8 }, (_, i) => ({ id: `n${i + 1}`, status: "follower" }));
const sent = 500, t = 10_000;
Object.assign(globalThis, { requestAnimationFrame: (go: () => void) => setTimeout(go) });

async function join({ skipped, keep, frames = 0 }: Case): Promise<unknown> {
  let events = Array.from({ length: skipped + sent }, (_, i) => (i < nodes.length ? { t: 0, k: "start", n: `n${i + 1}` } : { t: i, k: "timer", n: "n1" }));
  function answer([verb, , k]: string[]): unknown {
    const from = Number(k), run = { branch: "main", now: t };
    if (verb === "frame") return { frame: { event: Math.max(from, nodes.length), hash: events[from - 1]?.k } };
    if (verb === "join") return { ...run, decl: { statuses: [] }, keep: 0, events: [], now: 0 };
    if (verb === "extend") return { ...run, since: { t: 0, nodes }, keep: skipped, events: events.slice(skipped) };
    if (verb === "past") return from > events.length ? Promise.reject(new Error(`no event ${from}`)) : { events: events.slice(from, from + sent) };
    events = [...events.slice(0, keep), { t: keep ?? 0, k: "action", n: "n2" }];
    return { ...run, keep, events: events.slice(keep) };
  }
  const mirror = new Mirror({ ask: <T>(_: string, request: string) => Promise.resolve(answer(request.split(/\s/)) as T) }, "", () => undefined, (why) => { throw why; });
  const shown = await mirror.join(1, 0, 0, [t]);
  if (keep !== undefined) {
    await mirror.frame(keep + 1);
    for (let i = 0; i < frames; i++) await new Promise(requestAnimationFrame);
    await mirror.sync();
  }
  await mirror.whole;
  const last = await mirror.frame(events.length);
  return { shown, whole: JSON.stringify(mirror.run.events) === JSON.stringify(events), last: last.hash, edits: mirror.edits };
}

void Promise.all((JSON.parse(process.argv[2] ?? "") as Case[]).map(join)).then((results) => console.log(JSON.stringify(results)));
