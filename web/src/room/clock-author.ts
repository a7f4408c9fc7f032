// Finds who last paused or resumed a room.

import type { Entry } from "./frames";
import type { RoomState } from "./state";

/** The kinds of entry that start or stop the clock, or move it elsewhere. */
const clockEntries: ReadonlySet<string> = new Set(["play", "pause", "until", "stop", "seek", "show", "branch", "scenario", "incident", "revise"]);

/** Returns the number and author of the play or pause entry that explains the clock's state. Undefined if something else does. */
export function lastPlayOrPause(log: readonly Entry[], { n, running }: Pick<RoomState, "n" | "running">): { n: number; by: number } | undefined {
  while (n > 0 && !clockEntries.has(log[n - 1]?.is ?? "")) n--;
  const { is, by } = log[n - 1] ?? {};
  return by && is === (running ? "play" : "pause") ? { n, by } : undefined;
}
