// What the projector says about a table. It has outcomes and counts, and nothing about a round's events.

import type { Deal, Debrief, RoundView, Table } from "../../../base/bridge/schema";
import { isStalled } from "./patience";

export interface Outcome {
  readonly deal: Deal;
  readonly verdict: Debrief["verdict"];
}

export interface Progress {
  readonly state: "playing" | "stalled" | "offline" | "finished";
  /** For each round, the outcomes to show, oldest first. */
  readonly rounds: readonly (readonly Outcome[])[];
}

/** A rewind must not hide the mistake before it, so a round shows its worst earlier outcome beside its last. */
function outcomesToShow(all: readonly Outcome[]): Outcome[] {
  const earlier = all.slice(0, -1), worst = earlier.find((o) => o.verdict === "violated") ?? earlier.find((o) => o.verdict === "lucky") ?? earlier[0];
  return [...(worst && worst.verdict !== all.at(-1)?.verdict ? [worst] : []), ...all.slice(-1)];
}

/** Returns undefined until the current deal's view is ready. here: whether any member is connected. */
export function progressOf(table: Table, rounds: number, viewOf: (deal: Deal) => RoundView | undefined, waited: number, here: boolean): Progress | undefined {
  const live = viewOf(table.deal), outcomes = [...table.played, table.deal].flatMap((deal): Outcome[] => {
    const verdict = viewOf(deal)?.debrief?.verdict;
    return verdict ? [{ deal, verdict }] : [];
  });
  return live && {
    state: live.debrief ? "finished" : !isStalled(waited) ? "playing" : here ? "stalled" : "offline",
    rounds: Array.from({ length: rounds }, (_, round) => outcomesToShow(outcomes.filter((o) => o.deal.round === round))),
  };
}
