// What differs between labs, lessons and design exercises in the teacher's results.

import type { GradedPart } from "../../grading/model";
import { Words } from "../../../base/words/assign";

export interface WorkKind {
  readonly name: string;
  /** The heading of its parts, and the label of the button that opens the submission. */
  readonly parts: string;
  readonly open: string;
  /** Whether a part's text is the student's answer, which is of interest even if it is right. */
  readonly answers: boolean;
  /** A part's value in the CSV file, or undefined if it gets no column. */
  value(part: GradedPart): string | number | undefined;
}

const lab: WorkKind = { name: Words.lab, parts: Words.tests, open: Words.openCode, answers: false, value: (p) => p.points };
const lesson: WorkKind = { name: Words.lesson, parts: Words.answers, open: Words.openAnswers, answers: true, value: (p) => (p.of ? p.points : p.text) };
// Each design has different runs, so they can't be columns.
const design: WorkKind = { name: Words.design, parts: Words.runs, open: Words.openDesign, answers: false, value: (p) => (p.of ? p.points : undefined) };

export const kindOf = (work: string): WorkKind => (work.startsWith("lesson/") ? lesson : work.startsWith("design/") ? design : lab);
