// Starts the challenge of a class plan's part. It needs no figure.

import type { RoomClient } from "../../clients/room-client/room-client";
import { Words } from "../../base/words/challenge";
import { ofKind } from "../../clients/room-client/frames";
import type { Done } from "../../clients/room-client/model";
import type { Part } from "../../clients/room-client/ready";
import { partsOf, runEntry } from "../../clients/room-client/state";

/** What students may do in a part that has only a goal. */
const defaultBudget = "crash=1";

/** Reports whether the part's challenge was started after entry `since`. A teacher's own challenges have no text. */
export function hasStartedChallenge({ state, log }: Pick<RoomClient, "state" | "log">, { challenge, goal }: Part, since: number): boolean {
  const entries = state.challenges.filter(({ n }) => n > since).flatMap(({ n }) => ofKind(log[n - 1], "challenge") ?? []);
  return entries.some((entry) => (challenge ? entry.text === challenge.text : entry.goal === goal));
}

/** The room must show the part's run. Attempts start where the part opened, whatever has been played or changed since. */
export async function startChallenge(room: Pick<RoomClient, "do" | "state" | "log">, { challenge, goal }: Part): Done {
  const { state, log } = room;
  const run = partsOf(state, log).find(({ shown }) => shown);
  if (!run || !(challenge?.rules ?? goal)) return Words.noChallenge;
  const { at = [0], scenario } = runEntry(log[run.since - 1]) ?? {};
  const start = { ...challenge, from: run.branch, at, upto: run.since };
  if (challenge?.rules) return room.do("challenge", start);
  const revised = state.branches.some(({ n, replaced }) => replaced && n === run.since);
  if (!revised) return room.do("challenge", { ...start, goal, allow: defaultBudget });
  // The branch no longer has the part's scenario, so the challenge brings it along.
  const rules = Object.entries({ goal, budget: defaultBudget, from: `${at[0] + 1}us` }).map((rule) => rule.join(" "));
  return room.do("challenge", { ...start, scenario, rules });
}
