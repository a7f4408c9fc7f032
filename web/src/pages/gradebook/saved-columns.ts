// Turns a room's columns into data that outlives the room, and adds up a student's total.

import type { SavedCell, SavedColumn } from "../../clients/class-client/model";
import type { RoomColumn } from "../results/room/columns";
import * as Say from "../../base/words/gradebook";
import { Words } from "../../base/words/gradebook";

/** An anonymous poll keeps only its totals. A cell's text is fit for a projector: an unshown written answer is only in its values. */
export function savedColumn(column: RoomColumn, participants: readonly string[]): SavedColumn {
  const { kind, title, summary, headings, counts, blank, tally } = column;
  const share = column.share || 0;
  if (tally) {
    const totals = [summary, ...tally.map(([option, votes]) => Say.about(option, String(votes)))].join(" · ");
    return { kind, title, summary: totals, share, headings: [], counts, blank: Words.anonymous, cells: {} };
  }
  const cells: Record<string, SavedCell> = {};
  for (const p of participants) {
    const cell = column.cell(p, true);
    if (typeof cell === "string") continue;
    const { verdict, text, aside, values } = cell;
    cells[p] = { verdict, text, ...(aside && { aside }), values: headings.map((_, i) => values[i] ?? null) };
  }
  return { kind, title, summary, share, headings, counts, blank, cells };
}

/** Replaces participant numbers with student IDs. Of a merged student's answers, that of the lowest number counts. */
export function byStudent(column: SavedColumn, students: Readonly<Record<string, string>>): SavedColumn {
  const cells: Record<string, SavedCell> = {};
  for (const [p, cell] of Object.entries(column.cells)) {
    const student = students[p];
    if (student) cells[student] ??= cell;
  }
  return { ...column, cells };
}

export interface Total {
  readonly right: number;
  readonly of: number;
  /** Some of the student's work isn't judged yet, so right may be too low. */
  readonly unchecked: boolean;
}

/** For a student who came. Giving no answer counts against them. A written answer or an unfinished round is left out. */
export function totalOf(columns: readonly SavedColumn[], student: string): Total {
  const verdicts = columns.filter((column) => column.counts).map((column) => column.cells[student]?.verdict);
  return {
    right: verdicts.filter((verdict) => verdict === "right").length,
    of: verdicts.filter((verdict) => verdict !== "none").length,
    unchecked: verdicts.includes("unknown"),
  };
}
