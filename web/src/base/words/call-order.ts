// Text for the operation history and its linearization order.

import { plural, type Put } from "./put";

export enum Words {
  calls = "History",
  callsHelp = "Client operations and their results, checked for linearizability",
  models = "Consistency",
  modelsHelp = "The strongest consistency model that the run meets so far",
  outcomes = "Outcomes",
  outcomesHelp = "Which values can still be decided, now and after each pending message or timer",
  title = "Operation history",
  hint = "Drag each pin to the operation’s linearization point, where it took effect",
  close = "Close the history",
  find = "Find a valid order",
  none = "No operations yet.",
  masses = "There are too many operations to show individually.",
  unanswered = "No operation has returned yet.",
  noPlace = "has not taken effect",
  judging = "Checking linearizability…",
}

/** An operation and its result, as labeled in the diagram. */
export const callOf = (client: Put, call: Put, answer: Put | undefined): string => `${client}: ${call}${answer === undefined ? "" : ` → ${answer}`}`;
export const place = (rank: number, of: number, at: Put): string => `${rank} of ${of}, at ${at}`;
export const explained = (answers: number): string => plural(answers, "This order explains the result.", `This order explains all ${answers} results.`);
export const wrong = (client: Put, call: Put, told: Put, would: Put | undefined): string =>
  would === undefined ? `This order does not explain why ${client}’s ${call} returned ${told}.` : `In this order, ${client}’s ${call} would return ${would}, not ${told}.`;
export const impossible = (together: readonly Put[]): string => `Not linearizable. No order explains ${plural(together.length, "this result", "these results together")}: ${together.join("; ")}.`;
