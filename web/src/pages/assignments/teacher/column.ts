// An assignment's column in the results grid, and its values in the CSV file. The on-time version is the grade.

import type { Grade } from "../../grading/model";
import type { Status } from "../../grading/queue";
import type { Cell, Column } from "../../results/model";
import * as Say from "../../../base/words/assign";
import { Words } from "../../../base/words/assign";
import type { Receipt, Roster, Student } from "../api";
import { localTime } from "./deadline";
import { kindOf, type WorkKind } from "./kinds";

/** One of a student's two submissions. */
export interface Version {
  readonly receipt: Receipt;
  readonly status: Status;
  readonly grade: Grade | undefined;
}

export interface HandedIn {
  readonly student: Student;
  readonly onTime: Version | undefined;
  readonly late: Version | undefined;
}

/** How many submissions the server has lost. */
export const damagedCount = ({ students }: Roster): number => students.flatMap((s) => [s.onTime, s.late]).filter((r) => r?.damaged).length;

/** The students who have handed in, with their grades so far. */
export function handedIn(roster: Roster, statusOf: (sha256: string, student: string) => Status): HandedIn[] {
  const version = ({ student }: Student, receipt: Receipt | undefined): Version | undefined => {
    if (!receipt) return undefined;
    const status = statusOf(receipt.sha256, student);
    return { receipt, status, grade: status.state === "graded" ? status.grade : undefined };
  };
  return roster.students.filter((s) => s.onTime ?? s.late).map((student) => ({ student, onTime: version(student, student.onTime), late: version(student, student.late) }));
}

export function outcome({ grade, status, receipt }: Version): string {
  if (grade) return Say.score(grade.points, grade.of);
  if (receipt.damaged) return Words.damaged;
  return status.state === "failed" ? Words.ungraded : Words.waiting;
}

/** Why a version has no grade, or what the grader has to say about it. A grade from before the text was damaged still stands. */
export function noteOf({ grade, status, receipt }: Version): string {
  if (receipt.damaged) return Words.damagedNote;
  return grade?.note ?? (status.state === "failed" ? status.reason : Words.waitingNote);
}

/** A grade's values by heading. Parts with the same title are numbered. */
function partValues(kind: WorkKind, grade: Grade | undefined): Map<string, string | number> {
  const values = new Map<string, string | number>();
  for (const part of grade?.parts ?? []) {
    const value = kind.value(part);
    let title = part.title;
    for (let n = 2; values.has(title); n++) title = Say.repeated(part.title, n);
    if (value !== undefined) values.set(title, value);
  }
  return values;
}

function asideOf({ onTime, late }: HandedIn): string | undefined {
  const shown = onTime ?? late;
  if (shown?.receipt.damaged && shown.grade) return Words.damaged;
  const earlier = shown?.grade?.earlier;
  return [earlier && Say.was(earlier.points), onTime && late && lateAside(late)].filter(Boolean).join(", ") || undefined;
}

function lateAside(late: Version): string {
  if (late.receipt.damaged) return Words.lateDamaged;
  return late.grade ? Say.latePoints(late.grade.points) : Words.lateWaiting;
}

function look(work: HandedIn): Pick<Cell, "verdict" | "text" | "aside" | "score"> {
  const { onTime, late } = work, remark = asideOf(work), aside = remark ? { aside: remark } : {};
  if (!onTime) return { verdict: "none", text: late ? Say.lateOnly(outcome(late)) : "", ...aside };
  const { grade } = onTime;
  return { text: outcome(onTime), ...aside, ...(grade ? { verdict: "none", score: { points: grade.points, of: grade.of } } : { verdict: "unknown" }) };
}

const when = (v: Version | undefined): string | undefined => v && Say.timestamp(localTime(v.receipt.at).replace("T", " "), v.receipt.at);

/** A row of zeros needs a reason, such as a syntax error. */
const whyNoPoints = (kind: WorkKind, grade: Grade | undefined): string | undefined =>
  grade?.points === 0 && !kind.answers ? grade.parts.find((p) => !p.passed)?.text : undefined;

function notes(kind: WorkKind, { onTime, late }: HandedIn): string | undefined {
  const lateNote = late && noteOf(late);
  return [onTime ? noteOf(onTime) || whyNoPoints(kind, onTime.grade) : Words.lateOnlyNote, lateNote && Say.lateVersion(lateNote)].filter(Boolean).join(" ") || undefined;
}

/** Its cells are found by student ID. */
export function columnOf(roster: Roster, all: readonly HandedIn[], detail: (work: HandedIn, shownName: string) => HTMLElement): Pick<Column, "headings" | "cell"> {
  const kind = kindOf(roster.work);
  const rows = new Map(all.map((work) => [work.student.student, { work, parts: partValues(kind, work.onTime?.grade) }]));
  const titles = [...new Set([...rows.values()].flatMap(({ parts }) => [...parts.keys()]))];
  return {
    headings: [Words.points, Words.outOf, Words.handedInAt, Words.latePoints, Words.lateAt, ...titles, Words.notes].map((h) => Say.heading(roster.title, h)),
    cell(student) {
      const row = rows.get(student);
      if (!row) return Words.notHandedIn;
      const { work, parts } = row, { onTime, late } = work;
      return {
        ...look(work),
        values: [onTime?.grade?.points, (onTime?.grade ?? late?.grade)?.of, when(onTime), late?.grade?.points, when(late), ...titles.map((t) => parts.get(t)), notes(kind, work)],
        revision: [onTime?.receipt.sha256, late?.receipt.sha256].join(),
        detail: (shownName) => detail(work, shownName),
      };
    },
  };
}

/** Says how many grades differ from those that this browser gave before, if any do. */
export function changesOf(all: readonly HandedIn[]): string | undefined {
  const changed = all.filter(({ onTime, late }) => (onTime ?? late)?.grade?.earlier).length;
  return changed > 0 ? Say.changedGrades(changed) : undefined;
}

/** Summarizes the on-time grades. */
export function headlineOf(all: readonly HandedIn[]): string | undefined {
  const grades = all.flatMap((work) => work.onTime?.grade ?? []), of = Math.max(0, ...grades.map((g) => g.of));
  if (!of) return undefined;
  const mean = grades.reduce((sum, g) => sum + g.points, 0) / grades.length;
  return Say.average(Math.round(10 * mean) / 10, of, grades.filter((g) => g.points === of).length, grades.length);
}
