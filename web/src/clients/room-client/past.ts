// How things stood at a moment that a page knows nothing before: it begins its run with that, since it has joined late.

import type { Frame, RunEvent, WireMessage } from "../../base/bridge/schema";
import { RunModel } from "../../model/engine/run";
import { Words } from "../../base/words/room";

/** A run whose events up to the given one are unknown. frame: the state after that event, if the engine sent it. */
export function runSince(frame: Frame | undefined, event: number): RunModel {
  // Early in a run there are fewer events than nodes. The remaining nodes start in the events that follow.
  const run = new RunModel(), events = frame ? stood(frame).slice(0, event) : [];
  run.fold(event - events.length, events);
  return run;
}

/** How things stood, as events that could have led there: one a node, which has sent all that is on its way from it or waits somewhere. */
function stood({ t, nodes, wire = [] }: Frame): RunEvent[] {
  const waits = nodes.flatMap(({ id, inbox = [] }) => inbox.map((m): WireMessage => ({ ...m, to: id, intent: "tell", leaves: t, lands: t })));
  return nodes.map(({ id, status, epoch = 0, tally = "", flags = [] }, i) => ({
    t,
    k: "start",
    n: id,
    s: { status, epoch, tally },
    f: flags.filter((f) => f !== "unsynced").join(" "),
    ...(i ? {} : { notes: [Words.pastComes] }),
    sends: [...wire, ...waits].filter((m) => m.from === id).map(({ state, ...send }) => ({ ...send, ...(state ? { fate: "held" } : {}) })),
  }));
}
