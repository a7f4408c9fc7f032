// Whether an answer to a poll is right. The student's page, the results and the gradebook all ask here.

import type { Outcome } from "../../base/attempts";
import type { Question } from "./model";

type Poll = Pick<Question, "options" | "offered" | "right">;

/** The teacher's own options. */
export const offeredBy = ({ offered, options }: Poll): readonly string[] => offered ?? options;

/** The correct option, if the teacher has revealed one. */
export const rightOf = (poll: Poll): string | undefined => [...offeredBy(poll), ...poll.options].find((option) => option === poll.right);

/** The option that an answer counts as, or else the answer. As on the server, case doesn't matter. */
export function asOption(poll: Poll, answer: string): string {
  const options = [...offeredBy(poll), ...poll.options];
  return options.includes(answer) ? answer : (options.find((option) => option.toLowerCase() === answer.toLowerCase()) ?? answer);
}

/** Only the teacher can tell whether a written answer is correct, so it is never wrong. */
export function outcomeOf(poll: Poll, answer: string): Exclude<Outcome, "unknown"> {
  const right = rightOf(poll), option = asOption(poll, answer);
  return option === right ? "right" : right !== undefined && offeredBy(poll).includes(option) ? "wrong" : "none";
}
