// Text for the panel of consistency models.

import type { Put } from "./put";

export enum Words {
  title = "Consistency models",
  hint = "So far",
  close = "Close the consistency models",
  chain = "Each implies the next",
  sessions = "Session guarantees, all implied by causal",
  strongest = "holds, strongest",
  holds = "holds",
  violated = "violated",
  notChecked = "not checked",
  notYet = "not yet",
  checking = "Checking the history…",
  failed = "The history could not be checked.",
  witness = "Operations that show it",
}

/** Each model's display name and what it requires, by goal name. */
export const models: Readonly<Record<string, readonly [string, string]>> = {
  "linearizable": ["Linearizable", "One order that respects real time"],
  "sequential": ["Sequential", "One order that keeps each client’s order"],
  "causal+": ["Causal+", "Conflicting writes have one order too"],
  "causal": ["Causal", "No effect is seen without its causes"],
  "read-your-writes": ["Read-your-writes", "A client sees its own writes"],
  "monotonic-reads": ["Monotonic reads", "A client’s reads never go back"],
  "monotonic-writes": ["Monotonic writes", "A client’s writes are seen in order"],
  "writes-follow-reads": ["Writes-follow-reads", "A write follows what its client read"],
  "reads-converged": ["Reads converged", "The clients’ latest reads agree, although they may all be stale"],
};

export const asOf = (time: Put): string => `As of ${time}`;
