// Turns a room's columns into data that outlives the room, scores that by student, and adds up a student's total.

import type { Meeting, SavedCell, SavedColumn } from "../../clients/class-client/model";
import type { RoomColumn } from "../results/room/columns";
import { countedCells, headlineOf, sheetOf, summaryOf, type Headline, type Sheet } from "../results/room/scores";
import * as Say from "../../base/words/gradebook";
import { Words } from "../../base/words/gradebook";

/** An anonymous poll keeps only its totals. A cell's text is fit for a projector: an unshown written answer is only in its values. */
export function savedColumn(column: RoomColumn, participants: readonly string[]): SavedColumn {
  const { kind, title, summary, share, headings, counts, blank, sheet: { scoring } } = column;
  if (scoring.anonymous) {
    const totals = (scoring.votes ?? []).filter(({ option }) => option).map(({ option, count }) => Say.about(option, String(count)));
    return { kind, title, summary: [summary, ...totals].join(" · "), share, headings: [], counts, blank: Words.anonymous, cells: {}, scoring };
  }
  const cells: Record<string, SavedCell> = {};
  for (const p of participants) {
    const cell = column.cell(p, true);
    if (typeof cell === "string") continue;
    const { verdict, text, aside, values, actions, round } = cell;
    cells[p] = { verdict, text, ...(aside && { aside }), values: headings.map((_, i) => values[i] ?? null), ...(actions && { actions }), ...(round && { round }) };
  }
  return { kind, title, summary, share, headings, counts, blank, cells, scoring };
}

/** Replaces participant numbers with student IDs, as the server does once the column is saved. */
export function byStudent(column: SavedColumn, students: Readonly<Record<string, string>>): SavedColumn {
  const cells: Record<string, SavedCell> = {}, later: Record<string, SavedCell[]> = {};
  for (const [p, cell] of Object.entries(column.cells)) {
    const student = students[p];
    if (student && cells[student]) (later[student] ??= []).push(cell);
    else if (student) cells[student] = cell;
  }
  return { ...column, cells, later };
}

export interface Scores {
  /** Each has the cell that counts for each student. */
  readonly columns: readonly SavedColumn[];
  readonly headline: Headline | undefined;
}

/** Scores columns by student for those who came. A meeting that was saved without scoring keeps its summaries and its headline. */
export function scoresOf(saved: readonly SavedColumn[], { present, headline }: Pick<Meeting, "present" | "headline">): Scores {
  // During a meeting, an answer can arrive before the attendance does.
  const students = new Set([...present, ...saved.flatMap(({ cells }) => Object.keys(cells))]).size, sheets: Sheet[] = [];
  const columns = saved.map((column): SavedColumn => {
    const { scoring, title, cells, later } = column;
    if (!scoring) return column;
    const sheet = sheetOf(scoring, title, students, Object.entries(cells).map(([student, first]) => [student, [first, ...(later?.[student] ?? [])]] as const));
    const { summary, share } = summaryOf(sheet);
    sheets.push(sheet);
    // An anonymous poll's summary counts votes, which the roster doesn't change.
    return { ...column, cells: Object.fromEntries(countedCells(sheet)), share, ...(!scoring.anonymous && { summary }) };
  });
  return { columns, headline: sheets.length > 0 ? headlineOf(sheets) : headline ? { text: headline } : undefined };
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
