// Finds a class's next step among the buttons that its plan lists for the current part.

import { Words } from "../../base/words/class";
import type { Question } from "../../clients/room-client/model";
import type { Part } from "../../clients/room-client/ready";

const opening: readonly string[] = [Words.ask, Words.askAgain];
const answering: readonly string[] = [Words.closeAndRun, Words.lift];
/** Stored plans and sites' own plans may have earlier labels. The button says "play the answer" by itself where there is one. */
const renamed: ReadonlyMap<string, string> = new Map([
  [Words.formerCloseAndShow, Words.closeAndShow], [Words.formerHandOut, Words.handOut], [Words.closeAndAnswer, Words.closeAndRun],
]);

/** Reports whether a step starts a poll. */
export const opensPoll = (step: string): boolean => opening.includes(step);

/** Reports whether a step ends a poll or reveals its answer. */
export const closesPoll = (step: string): boolean => step === (Words.closeAndShow as string) || answering.includes(step);

/** Returns the part's presses that are in `known`. A question always gets a poll, even if the plan names no button for it. */
export function stepsOf({ presses = [], text, run }: Part, known: (label: string) => boolean): string[] {
  const steps = presses.map((label) => renamed.get(label) ?? label).filter(known);
  return !text || steps.some(opensPoll) ? steps : [Words.ask, run ? Words.closeAndRun : Words.closeAndShow, ...steps];
}

/**
 * Returns the index of the next step, or steps.length when the part is finished.
 *
 * Poll steps are read from `polls`, the part's polls so far, so that it doesn't matter which control or device the teacher used.
 * Other steps leave no such trace: `taken` is the index after the last one pressed. `graded` says whether the plan has an answer.
 */
export function nextStep(steps: readonly string[], taken: number, polls: readonly Question[], graded: boolean): number {
  const answered = polls.some((q) => q.right !== undefined);
  let asked = 0, next = taken;
  steps.forEach((step, i) => {
    if (opensPoll(step)) asked++;
    else if (!closesPoll(step)) return;
    const poll = polls[asked - 1], awaitsAnswer = graded && answering.includes(step);
    if (answered || (poll && (opensPoll(step) || (poll.is !== "open" && !awaitsAnswer)))) next = Math.max(next, i + 1);
  });
  return next;
}
