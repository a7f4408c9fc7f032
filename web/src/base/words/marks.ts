// Default legend text, for symbols that the protocol doesn't describe itself.

import type { Put } from "./put";

export enum Words {
  title = "Legend",
  now = "symbols currently shown",
  timer = "The ring is a timer counting down. It fires when the ring is empty.",
  line = "Each line is a node, with time running left to right. Each arrow is a message.",
}

export const colour = (epoch: Put): string => `Each ${epoch} has its own color.`;

export const thick = (status: Put): string => `A thick line marks the ${status}.`;

/** Messages with the same intent share a symbol. */
export const intents = {
  ask: "is a request",
  order: "is a command",
  data: "carries data",
  beat: "is a heartbeat",
  tell: "is a notification",
  yes: "is a successful response",
  no: "is a rejection",
  ack: "is an acknowledgment",
};

/** The meaning of each node flag. */
export const flags: Readonly<Record<string, string>> = {
  crashed: "does nothing until it is started again",
  paused: "is frozen; incoming messages queue up",
  skewed: "has a clock that drifts or is offset",
  unsynced: "has writes that are not yet synced to disk",
  manual: "handles messages and timers only when you say so",
  locked: "is off limits in this challenge",
};

export const cells = {
  "": "A pale square is an uncommitted entry. It may still change.",
  committed: "A filled square is a committed entry.",
  doubt: "A dashed square is in doubt: the node doesn’t know the outcome.",
  undone: "A red square was rolled back.",
  locked: "A square with a thick border is locked.",
  copy: "This is a replica of another node’s data.",
  lost: "A solid red square was acknowledged and then lost.",
};

export const links = {
  cut: "This link is cut: no messages get through.",
  lossy: "This link drops some messages.",
  slow: "This link has extra latency.",
};
