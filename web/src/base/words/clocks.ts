// Text for logical clocks on a space-time diagram.

import type { Put } from "./put";

export enum Words {
  choose = "Select two events to see whether one happened before the other.",
  another = "Select a second event to compare.",
  byKeys = "With the keyboard: step to an event and press w, then do the same for another.",
  noClock = "This event did not happen at a node, so it has no timestamp.",
  letGo = "Clear selection",
}

/** Lists the node that each vector entry belongs to. */
export const numbersOf = (nodes: readonly Put[]): string => `Vector entries, in order: ${nodes.join(", ")}.`;
export const eventWith = (node: Put, at: Put, clock: Put): string => `${node} at ${at} (${clock})`;
export const now = (event: Put): string => `Now: ${event}.`;
export const chosen = (event: Put): string => `${event}.`;
export const before = (a: Put, b: Put): string => `${a} happened before ${b}.`;
export const concurrent = (a: Put, b: Put): string => `${a} and ${b} are concurrent: neither happened before the other.`;
/** Explains how the timestamps show the relation, or that they can't. */
export const because = (vector: boolean, ordered: boolean): string =>
  vector
    ? ordered ? "No entry in the first vector is greater than in the second." : "Each vector is ahead of the other in at least one entry."
    : ordered ? "A causal chain leads from the first to the second." : "Lamport timestamps can’t show this.";
