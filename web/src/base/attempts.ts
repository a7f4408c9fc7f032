// The record of attempts at challenges and questions, and the one rule for which of them counts. Lessons, practice, meetings and homework
// store their attempts in different places, and read them into this form. Every score, review, headline and CSV file is computed from it.

/** "none" is for an answer that can't be right or wrong, and "unknown" for one that isn't checked yet. */
export type Outcome = "right" | "wrong" | "none" | "unknown";

export interface Attempt {
  /** False for a sample, a reference or someone else's run, even if the student went on from it. */
  readonly own: boolean;
  readonly outcome: Outcome;
  /** How many actions it took, if fewer are better. */
  readonly actions?: number | undefined;
}

/** The attempts at one challenge or question, oldest first, by the student who made them. */
export type Attempts<A extends Attempt = Attempt> = ReadonlyMap<string, readonly A[]>;

/** An unchecked attempt may yet be right, so it comes before a wrong one. */
const ranks: Readonly<Record<Outcome, number>> = { right: 3, unknown: 2, none: 1, wrong: 0 };

const isBetter = (a: Attempt, b: Attempt): boolean =>
  a.outcome === "right" && b.outcome === "right" ? (a.actions ?? 0) < (b.actions ?? 0) : ranks[a.outcome] >= ranks[b.outcome];

/** The attempt that counts, among a student's from oldest to newest: their first shortest success or, without one, their latest. */
export const best = <A extends Attempt>(attempts: readonly A[]): A | undefined =>
  attempts.reduce<A | undefined>((found, a) => (a.own && (!found || isBetter(a, found)) ? a : found), undefined);
