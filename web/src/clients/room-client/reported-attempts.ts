// Reads what the server has of a student's attempts at a challenge into the record of attempts, for the teacher's list and the results.
// A solution is only the student's claim until the teacher's browser has replayed it.

import type { Attempt } from "../../base/attempts";

/** A student's latest attempt, and their earlier ones that are said to reach the goal. */
export interface Reported {
  readonly p: number;
  readonly acts?: number;
  readonly goal?: boolean;
  /** Starts at 1. A new try begins when the student takes actions back and then acts again. */
  readonly tries?: number;
  /** Identifies the text. Absent if an earlier release stored the attempt. */
  readonly digest?: string;
  readonly solutions?: readonly { readonly acts?: number; readonly try: number; readonly digest: string }[];
}

export interface ReportedAttempt extends Attempt {
  readonly actions: number;
  readonly try: number;
  /** The student's browser says that it reaches the goal. */
  readonly claimed: boolean;
  /** With it, the server returns this attempt's text. "" stands for the latest attempt, which may have changed since. */
  readonly digest: string;
}

/** Oldest first. holds says whether a claim is true, or undefined if it isn't checked yet. */
export function attemptsOf({ acts = 0, goal, tries = 1, digest = "", solutions = [] }: Reported, holds: (digest: string) => boolean | undefined): ReportedAttempt[] {
  const claim = (solution: (typeof solutions)[number]): ReportedAttempt => {
    const reached = holds(solution.digest), outcome = reached === undefined ? "unknown" : reached ? "right" : "wrong";
    return { own: true, outcome, actions: solution.acts ?? 0, try: solution.try, claimed: true, digest: solution.digest };
  };
  const latest: ReportedAttempt = goal ? claim({ acts, try: tries, digest }) : { own: true, outcome: "wrong", actions: acts, try: tries, claimed: false, digest: "" };
  return [...solutions.map(claim), latest];
}

/** The unchecked claims that could still be the one that counts, shortest first. */
export function worthChecking(attempts: readonly ReportedAttempt[]): ReportedAttempt[] {
  const open = attempts.filter(({ outcome }) => outcome !== "wrong").sort((a, b) => a.actions - b.actions);
  const solved = open.findIndex(({ outcome }) => outcome === "right");
  return solved < 0 ? open : open.slice(0, solved);
}
