// Text that a student sees before handing in a lesson.

export enum Words {
  solveAgain = " (solve it again: your earlier solution wasn’t saved)",
  onlyWatched = " (the sample solution doesn’t count: solve it yourself)",
}

export function answered(n: number, of: number): string {
  if (of === 0) return "This lesson has nothing to answer. Hand it in to tell your teacher that you have read it.";
  return n === of ? "You have answered everything." : `You have answered ${n} of ${of}. An option counts once you press the button below it. Still to do:`;
}

const rules = {
  prediction: "A prediction earns a point for any answer.",
  question: "A question earns a point if any answer that you checked is correct.",
  challenge: "A challenge earns a point if your own solution reaches the goal, or if you correctly say that it can’t be done.",
  written: "Your teacher can read written answers, but they earn no points.",
};

/** The rules for the kinds of item that a lesson has. */
export const scoring = (kinds: ReadonlySet<string>): string => Object.entries(rules).flatMap(([kind, rule]) => (kinds.has(kind) ? rule : [])).join(" ");
