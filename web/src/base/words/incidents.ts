// Text for a lesson's incidents.

import type { Put } from "./put";

export enum Words {
  next = "Next incident",
  fromTheFirst = "Start over",
  enough = "You’re ready to go on call.",
}

export const incident = (n: Put, of: Put): string => `Incident ${n} of ${of}.`;
export const named = (right: Put, of: Put): string => `You diagnosed ${right} of ${of} correctly.`;
export const tooFew = (enough: Put): string => `You need ${enough} to go on call.`;
export const counted = (right: number, of: number): string => `Your best answer to each incident counts: ${right} of ${of} correct.`;
