// Picks the steps that a debrief leads with. The page does this, so that it also works for a room that runs an older build's engine.

import type { Debrief, DebriefStep } from "../../base/bridge/schema";

const keyStepsMax = 5;

type Account = Pick<Debrief, "verdict" | "steps" | "lessons">;

/** The choices that explain the verdict, starting with the one that the headline or the first lesson is about. */
function decisiveChoices({ verdict, steps, lessons }: Account, seat: number): DebriefStep[] {
  const ofKind = (kind: DebriefStep["kind"]): DebriefStep[] => steps.filter((s) => s.kind === kind);
  const ownFirst = (some: DebriefStep[]): DebriefStep[] => [...some.filter((s) => seat >= 0 && s.seat === seat).slice(0, 1), ...some];
  if (verdict === "violated") return ownFirst(ofKind("blamed").reverse());
  if (verdict === "lucky") return ownFirst(ofKind("lucky"));
  // Such a lesson cites its step by number.
  const cited = /\bstep (\d+)/.exec(lessons.find((l) => l.kind === "avoided")?.lead ?? "");
  const tempting = cited && steps[Number(cited[1]) - 1];
  return tempting ? [tempting] : ownFirst(ofKind("safe").reverse()).slice(0, 1);
}

/** Returns at most five of a debrief's steps, in their order. seat is the reader's, or -1. */
export function keySteps(account: Account, seat: number): readonly DebriefStep[] {
  if (account.steps.length <= keyStepsMax) return account.steps;
  // The step of a violation only repeats the debrief's label.
  const steps = account.steps.filter((s) => s.kind !== "violation");
  const faults = steps.filter((s) => s.kind === "fault");
  const actions = steps.filter((s) => s.kind !== "fault");
  const choices = decisiveChoices(account, seat);
  const outcome = actions.at(-1);
  // A violation usually contradicts what a client was told.
  const response = actions.findLast((s) => s.responds && s !== outcome);
  const decisive = choices[0] ?? outcome;
  const position = decisive ? steps.indexOf(decisive) : 0;
  const distance = (s: DebriefStep): number => Math.abs(steps.indexOf(s) - position);
  const nearest = [...actions].sort((a, b) => distance(a) - distance(b));
  const ranked = [decisive, outcome, ...choices, response, faults[0], ...nearest, ...faults].filter((s) => s !== undefined);
  const key = [...new Set(ranked)].slice(0, keyStepsMax);
  return steps.filter((s) => key.includes(s));
}
