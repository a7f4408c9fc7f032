// What the columns of polls, challenges and played rounds have in common.

import { Words } from "../../../base/words/room-results";
import type { Column } from "../model";
import type { Occasion } from "./history";

/** The participant number of each student, by name. */
export type Students = ReadonlyMap<string, number>;

export interface RoomColumn extends Column {
  /** The log entry at which it began, which orders the columns. */
  readonly n: number;
  /** Whether it has right answers by name, and so counts toward a meeting's total. */
  readonly counts: boolean;
  /** What it shows for a student who was there and has no cell. */
  readonly blank: string;
  /** Only for an anonymous poll: how many chose each of the teacher's options. */
  readonly tally?: readonly (readonly [option: string, votes: number])[];
}

/** The columns of one kind. */
export interface Section {
  readonly columns: readonly RoomColumn[];
  readonly headline?: string | undefined;
  /** The poll that the headline is about. */
  readonly about?: Occasion | undefined;
  readonly incomplete?: string | undefined;
}

/** What to show for a student who handed in nothing: whether they were there at all. */
export const missing = ({ present }: Occasion, p: number | undefined, ifPresent: string): string => (present.has(p ?? 0) ? ifPresent : Words.absent);
