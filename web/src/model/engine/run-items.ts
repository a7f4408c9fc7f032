// What the model of a run derives from its events: messages, operations, marks and stretches of time.

import type { Intent } from "../../base/bridge/schema";

export type FlyingState = "flying" | "held" | "dropped" | "lost" | "delayed" | "waiting" | "duplicated";

/** A message to be seen on its link at the moment shown. */
export interface Flying {
  id: string;
  from: string;
  to: string;
  kind: string;
  arg: string;
  intent: Intent;
  /** 0: of no epoch. */
  epoch: number;
  /** The part of the way it has come: 0 at the sender, 1 at the receiver. */
  progress: number;
  state: FlyingState;
  chosen: boolean;
  /** One or two words for the state, such as "+22 ms"; without it the state's own word stands beside the message. */
  note?: string;
}

/** The bulk traffic between two nodes, per second. */
export interface Stream {
  from: string;
  to: string;
  requests: number;
  failures: number;
}

/** A stretch of a node's life with one status, epoch and set of flags. */
export interface Segment {
  from: number;
  /** Infinity while it lasts. */
  to: number;
  status: string;
  epoch: number;
  flags: readonly string[];
}

export interface Track {
  node: string;
  /** In order of time, none overlapping. */
  segments: readonly Segment[];
}

/** What a client asked for, from the call to the answer. */
export interface Operation {
  op: number;
  node: string;
  from: number;
  /** Infinity while it has no answer. */
  to: number;
  call: string;
  answer?: string | undefined;
  /** Asked of a node of the cluster, whose line has more to tell. */
  light: boolean;
}

/** A stretch of time in which messages could not pass. */
export interface Cut {
  from: number;
  /** Infinity while it lasts. */
  to: number;
  /** Who was cut from whom: n1 | n2 n3. */
  label: string;
}

/** What a node believes of itself for a while, as its engine declares it. */
export interface SpanBar {
  node: string;
  name: string;
  epoch: number;
  from: number;
  /** Infinity while it lasts. */
  to: number;
  /** Until when the node knew that it would hold; 0: it does not know. */
  until: number;
  /** Stretches in which it went on to believe it past that. */
  late: readonly (readonly [number, number])[];
}

/** An event worth a mark on its node's line. */
export interface Mark {
  /** The event's number: 1 is the first. */
  event: number;
  t: number;
  node: string;
  kind: MarkKind;
  /** A few words beside the mark, where they fit. */
  label?: string | undefined;
}

/** status: a change worth a word; point: an event with no sign of its own, drawn only when it is chosen or a cause. */
export type MarkKind = "status" | "timer" | "crash" | "restart" | "pause" | "commit" | "command" | "bad" | "point";

/** flying: still on its way when what is computed ends. */
export type Fate = "landed" | "flying" | "held" | "lost" | "cut" | "crashed" | "dropped" | "delayed" | "waiting" | "unsynced";

/** A message as the space-time diagram has it: from its leaving to its landing, or to where it was lost. */
export interface Arrow {
  m: string;
  from: string;
  to: string;
  leaves: number;
  lands: number;
  fate: Fate;
  kind: string;
  arg?: string | undefined;
  intent: Intent;
  epoch: number;
  /** The event that sent it. */
  sent: number;
  /** The event at which it was received. */
  got?: number | undefined;
  /** From when to when it was held; "to" is Infinity while it is. */
  hold?: { from: number; to: number } | undefined;
}

/** Who was in charge, from when to when. */
export interface Reign {
  from: number;
  to: number;
  node: string;
  status: string;
  epoch: number;
}
