// The text of a room's challenges.

import { atMost } from "./faces";
import { time } from "./numbers";

export const enum Words {
  task = "Task and rules",
  solved = "Solved. A replay of your attempt reaches the goal.",
  checking = "Checking these settings…",
  attempts = "Attempts",
  nextEvent = "Next event",
  timeIsUp = "Time is up. Start over, and act sooner.",
  replaySolution = "Replay your solution",
  toEnd = "Run to the end",
  startOver = "Start over",
  noChallenge = "This part of the plan has no challenge.",
}

export const youSolved = ({ saved }: { readonly saved: boolean }): string =>
  (saved ? "You solved it. Your solution is saved, whatever you try next." : "You solved it, but your solution isn’t sent yet.");
export const budget = (label: string, left: number): string => `${label}: ${left || "none"} left`;
export const wait = (duration: number): string => `Wait ${time(duration)}`;
export const notSolved = (why: string): string => `Not solved yet. ${why}`;

/** What a challenge allows: in its plan's words, or else as the teacher typed it. */
export function limitsOf({ limits, allow, limit }: { limits: readonly string[]; allow: string; limit: number }): string {
  return limits.join(" ") || [allow, limit ? atMost(limit) : ""].filter(Boolean).join(" · ");
}
