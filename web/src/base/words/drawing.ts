// What pictures say in words of their own.

import type { Put } from "./put";

export enum Words {
  account = "account",
  amount = "amount",
  undecided = "in doubt",
  empty = "empty",
  total = "total",
  nothingYet = "Nothing yet.",
  cut = "cut",
  crashed = "crashed",
  paused = "paused",
  notToScale = "not to scale",
}

export const isLost = (region: Put): string => `${region} is down`;
export const to = (region: Put, trip: Put): string => `${trip} to ${region}`;
export const curve = (name: Put, n: Put, first: Put, last: Put): string => `${name}: ${n} values, from ${first} to ${last}`;
export const copied = (nodes: Put): string => `, replicas: ${nodes}`;
export const causeBefore = (at: Put, which: Put): string => `‹ from ${at}${which}`;
/** What has become of a message, beside it. */
export const states = {
  held: "held", dropped: "dropped", lost: "lost", delayed: "delayed", waiting: "queued", duplicated: "×2",
};
