// An assignment in the gradebook: its ordinary column, with comments and the state of each release.

import type { Roster } from "../assignments/api";
import { changesOf, columnOf, damagedCount, handedIn, headlineOf, type HandedIn } from "../assignments/teacher/column";
import { dateValue } from "../assignments/teacher/deadline";
import { kindOf } from "../assignments/teacher/kinds";
import { submissionDetail } from "../assignments/teacher/submission";
import { detail, part } from "../results/detail";
import type { Cell, Column } from "../results/model";
import * as Assign from "../../base/words/assign";
import * as Say from "../../base/words/gradebook";
import { Words } from "../../base/words/gradebook";
import { CommentField } from "./comment-field";
import { commentsInFile } from "./comments";
import type { HomeworkRecord } from "./homework-record";
import { countedHash, currentRelease, needsRelease, type Standing } from "./release";
import { previewCard } from "./release-dialog";

export interface HomeworkSummary {
  readonly column: Column;
  /** What a release would send. */
  readonly releasable: readonly Standing[];
  /** How many released grades would be different now. */
  readonly regraded: number;
  readonly headline?: string | undefined;
  readonly incomplete?: string | undefined;
  readonly problem?: string | undefined;
}

function progressOf(students: number, submitted: number, graded: number, past: boolean): string {
  if (graded < submitted) return Say.graded(graded, submitted);
  if (!past) return Assign.handedInCount(submitted, students);
  return graded < students ? Say.gradedAndMissing(graded, students - graded) : Say.graded(graded, students);
}

export class HomeworkColumn {
  #field: CommentField | undefined;
  #cached: { readonly version: string; readonly summary: HomeworkSummary } | undefined;

  constructor(private readonly record: HomeworkRecord) {}

  /** past: the deadline has passed. The result is cached, so that grading one assignment doesn't recompute the whole term. */
  summary(past: boolean): HomeworkSummary {
    const version = `${this.record.version} ${past}`;
    if (this.#cached?.version !== version) this.#cached = { version, summary: this.#summarize(past) };
    return this.#cached.summary;
  }

  #summarize(past: boolean): HomeworkSummary {
    const { record } = this, { roster, homework: { id, title, work, due } } = record;
    const heading = { id, title, kind: Say.due(kindOf(work).name, due, past), share: 0 };
    if (!roster) {
      const column = { ...heading, summary: Words.loading, headings: [], cell: () => Words.loading };
      return { column, releasable: [], regraded: 0, incomplete: Say.stillLoading(title), problem: record.problem };
    }
    const standings = record.standings(), byId = new Map(standings.map((s) => [s.student.student, s]));
    const submitted = handedIn(roster, (sha256, student) => record.status(sha256, student));
    const versions = submitted.flatMap(({ onTime, late }) => [onTime ?? [], late ?? []].flat());
    const ungraded = versions.filter(({ grade }) => !grade).length, damaged = damagedCount(roster);
    const [failure] = versions.flatMap(({ status }) => (status.state === "failed" ? [status.reason] : []));
    // The same work can be assigned twice, so the file's headings have the date.
    const dated = `${dateValue(due)} ${title}`;
    const plain = columnOf({ ...roster, title: dated }, submitted, (own, name) => this.#detail(roster, own, byId.get(own.student.student), name));
    const cells = new Map(standings.map((standing) => {
      const cell = this.#cell(plain, standing, past);
      return [standing.student.student, { plain: cell, withComments: this.#withComments(cell, standing, past) }];
    }));
    const column: Column = {
      ...heading,
      summary: progressOf(standings.length, submitted.length, standings.filter(({ grade }) => grade).length, past),
      headings: [...plain.headings, Assign.heading(dated, Words.comment)],
      cell(student, projected) {
        const cell = cells.get(student);
        // A comment may name the student.
        return (projected ? cell?.plain : cell?.withComments) ?? Words.loading;
      },
    };
    const regraded = record.regrades().changed.length;
    const changes = regraded > 0 && !record.regradesSeen() ? Say.regradesFound(regraded) : changesOf(submitted);
    const { lostStudents = 0 } = roster;
    const losses = [damaged > 0 && Assign.damaged(damaged), lostStudents > 0 && Say.lostReceipts(lostStudents)].filter(Boolean).join(" ");
    return {
      column,
      regraded,
      releasable: standings.filter(needsRelease),
      headline: ungraded ? undefined : headlineOf(submitted),
      incomplete: ungraded ? Assign.incomplete(ungraded, title) : undefined,
      problem: record.problem ?? (losses || failure) ?? changes,
    };
  }

  #cell(plain: Pick<Column, "headings" | "cell">, standing: Standing, past: boolean): Cell {
    const { student: { student }, comments, grade } = standing;
    const found = plain.cell(student), cell = typeof found === "string" ? this.#emptyCell(past) : found;
    return {
      ...cell,
      ...(grade && grade.points < grade.of / 2 && { tone: "low" }),
      commented: comments.some(({ text }) => text !== ""),
      values: plain.headings.map((_, i) => cell.values[i]),
      revision: [cell.revision, this.#releaseNote(standing)].join(),
    };
  }

  /** Adds the comments, their field, and the card that the student gets. */
  #withComments(cell: Cell, standing: Standing, past: boolean): Cell {
    const { student, grade, comments } = standing;
    const hasCard = grade !== undefined || (!countedHash(student) && comments.some(({ text }) => text.trim()));
    return {
      ...cell,
      values: [...cell.values, commentsInFile(student, comments)],
      revision: JSON.stringify([cell.revision, comments, past]),
      detail: (name) => {
        const panel = cell.detail(name), title = needsRelease(standing) ? Words.studentWillSee : Words.studentSees;
        if (hasCard) panel.append(part(title, "", previewCard(this.record, standing, true)));
        return panel;
      },
      editor: () => {
        if (!this.#field?.isOpenFor(student)) this.#field = new CommentField(this.record, student);
        this.#field.update(student);
        return this.#field.element;
      },
    };
  }

  #emptyCell(past: boolean): Cell {
    const { work, title } = this.record.homework, { notHandedIn } = Assign.Words;
    return {
      verdict: "none", text: past ? notHandedIn : Words.notYet, tone: past ? "missing" : "pending", values: [],
      detail: (name) => detail(Assign.context(kindOf(work).name, title), Say.about(name, notHandedIn), []),
    };
  }

  #releaseNote(standing: Standing): string {
    const released = currentRelease(standing.student, standing.review);
    if (!released) return Words.unreleased;
    const note = needsRelease(standing) ? Words.commentUnreleased : `${Say.released(released.at)}.`;
    return this.record.lacksReplays(standing) ? `${note} ${Words.findingReplay}` : note;
  }

  #detail(roster: Roster, work: HandedIn, standing: Standing | undefined, name: string): HTMLElement {
    if (standing && this.record.lacksReplays(standing)) this.record.findReplays(work.student);
    return submissionDetail(this.record.key, roster, work, name, standing && this.#releaseNote(standing));
  }
}
