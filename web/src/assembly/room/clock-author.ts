// Finds who last paused or resumed a room, or moved its playhead.

import type { Entry, EntryKind } from "../../clients/room-client/frames";
import type { RoomState } from "../../clients/room-client/state";

/** The kinds of entry that start or stop the clock, or move it elsewhere. */
const clockEntries: ReadonlySet<EntryKind | undefined> = new Set(["play", "pause", "until", "stop", "seek", "show", "branch", "scenario", "incident", "revise"]);

/** In µs. */
const resumeWithin = 300_000;

/**
 * Returns the number and author of the entry that explains the clock's state, and whether they moved the playhead. Undefined if something
 * other than a play, a pause or a seek does.
 */
export function lastPlayOrPause(log: readonly Entry[], { n, running }: Pick<RoomState, "n" | "running">): { n: number; by: number; moved: boolean } | undefined {
  while (n > 0 && !clockEntries.has(log[n - 1]?.is)) n--;
  const { is, by } = log[n - 1] ?? {}, before = log[n - 2];
  // A seek during playback is followed at once by a play.
  const moved = is === "seek" || (is === "play" && before?.is === "seek" && before.by === by && (log[n - 1]?.t ?? 0) - (before.t ?? -Infinity) < resumeWithin);
  return by && (running ? is === "play" : is === "pause" || is === "seek") ? { n, by, moved } : undefined;
}
