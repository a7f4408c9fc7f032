// What the server stores about students beside a room's log. Only teachers can read or delete it, also after the room has ended.
// Each request rejects with a Refusal.

import type { Pass } from "../../clients/room-client/model";
import { ask } from "../../clients/room-client/passes";
import type { Reported } from "../../clients/room-client/reported-attempts";

export interface RoomResults {
  /** The number of entries in the log. */
  readonly n: number;
  readonly ended?: boolean;
  /** Everyone who has joined, except students whose data was deleted. */
  readonly people: readonly { readonly p: number; readonly name: string; readonly teaches?: boolean; readonly removed?: boolean }[];
  /** Every poll of the room, in order. */
  readonly polls: readonly PollResults[];
  /** Ordered by challenge, then by participant. */
  readonly attempts: readonly AttemptResult[];
}

export interface PollResults {
  readonly q: number;
  readonly named?: boolean;
  /** Only for a named poll: the answers that were counted or, while it is open, the answers so far. x is an option or a written answer. */
  readonly answers?: readonly { readonly p: number; readonly x: string }[];
  /** The written answers of a counted poll that holds them for review, in alphabetical order and without authors. */
  readonly written?: readonly WrittenAnswer[];
}

export interface WrittenAnswer {
  readonly text: string;
  readonly count: number;
}

/** A student's attempts at challenge c. */
export interface AttemptResult extends Reported {
  readonly c: number;
  readonly tries: number;
}

export const roomResults = (pass: Pass): Promise<RoomResults> => ask("/rooms/results", pass);

/** Returns the actions, one per line, of the attempt with a digest, or else of the latest. */
export const attemptText = async (pass: Pass, c: number, p: number, digest = ""): Promise<string> =>
  (await ask<{ text: string }>("/rooms/attempt", { ...pass, c, p, digest })).text;

/** Removes a student for good, deletes their poll answers and attempts, and replaces their name. It is safe to repeat. */
export const deleteStudent = (pass: Pass, p: number): Promise<unknown> => ask("/rooms/forget", { ...pass, p });
