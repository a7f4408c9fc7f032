// What the columns of polls, challenges and played rounds have in common.

import { Words } from "../../../base/words/room-results";
import type { Scoring } from "../../../clients/class-client/model";
import type { Cell, Column } from "../model";
import type { Occasion } from "./history";
import { sheetOf, summaryOf, type Mark, type Sheet, type Summary } from "./scores";

/** The participant number of each student, by name. */
export type Students = ReadonlyMap<string, number>;

export type RoomCell = Cell & Mark;

export interface RoomColumn extends Column {
  /** The log entry at which it began, which orders the columns. */
  readonly n: number;
  /** Whether it has right answers by name, and so counts toward a meeting's total. */
  readonly counts: boolean;
  /** What it shows for a student who was there and has no cell. */
  readonly blank: string;
  readonly sheet: Sheet;
  /** among: the names whose answers a poll's panel totals, if not all. */
  cell(name: string, projected?: boolean, among?: readonly string[]): RoomCell | string;
}

/** The columns of one kind. */
export interface Section {
  readonly columns: readonly RoomColumn[];
  readonly incomplete?: string | undefined;
}

/** Reads a column's cells into its record, and adds the summary of that. */
export function scored(column: Omit<RoomColumn, "sheet" | keyof Summary>, scoring: Scoring, students: Students): RoomColumn {
  const cells = [...students.keys()].flatMap((name) => {
    const cell = column.cell(name, true);
    return typeof cell === "string" ? [] : [[name, [cell]] as const];
  });
  const sheet = sheetOf(scoring, column.title, students.size, cells);
  return { ...column, sheet, ...summaryOf(sheet) };
}

/** What to show for a student who handed in nothing: whether they were there at all. */
export const missing = ({ present }: Occasion, p: number | undefined, ifPresent: string): string => (present.has(p ?? 0) ? ifPresent : Words.absent);
