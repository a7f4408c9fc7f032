// Decides which grades a release sends, and fits them into the server's limits.

import { scoresMax } from "../../base/bridge/coursework-limits";
import type { Student } from "../assignments/api";
import type { Comment, ReleasedGrade, Review, Score } from "../../clients/class-client/model";
import type { Grade } from "../grading/model";
import { isUnreleased } from "./comments";

/** The sizes are in bytes. A grade is stored with the student's comments, and a batch leaves room for the rest of the request. */
const gradeSizeMax = 100_000, reviewSizeMax = 120_000, batchSizeMax = 480_000;

/** The server's JSON takes six bytes for each of these characters. */
const sizeOf = (value: Score | readonly Comment[]): number =>
  new TextEncoder().encode(JSON.stringify(value).replace(/[<>&\u2028\u2029]/g, "......")).length;

/** The hash of the submission that counts, or "" if there is none. */
export const countedHash = ({ onTime, late }: Student): string => (onTime ?? late)?.sha256 ?? "";

/** The released grade, unless another submission counts by now. */
export const currentRelease = (student: Student, review: Review | undefined): ReleasedGrade | undefined =>
  review?.released?.sha256 === countedHash(student) ? review.released : undefined;

/** Without a grade, the score is for no submission. A grade that is too large loses its replay, and then the ends of its texts. */
export function scoreOf({ student, grade, comments }: Standing): Score {
  if (!grade) return { sha256: "", points: 0, of: 0 };
  const sha256 = countedHash(student), sizeMax = Math.min(gradeSizeMax, reviewSizeMax - 2 * sizeOf(comments));
  const shortened = (length: number): Score => ({
    sha256, points: grade.points, of: grade.of, note: grade.note.slice(0, length),
    ...(grade.gradedWith && { gradedWith: grade.gradedWith }),
    parts: grade.parts.map(({ title, passed, points, of, text }) => ({ title, passed, points, of, text: text.slice(0, length) })),
  });
  const replay = grade.parts.find((part) => !part.passed && part.replay)?.replay;
  let score: Score = { ...shortened(Infinity), ...(replay && { replay }) };
  for (let length = gradeSizeMax; length >= 1 && sizeOf(score) > sizeMax; length /= 2) score = shortened(length);
  return score;
}

export interface Standing {
  readonly student: Student;
  /** Of the submission that counts. */
  readonly grade: Grade | undefined;
  /** With the texts that are not saved yet. */
  readonly comments: readonly Comment[];
  readonly review: Review | undefined;
}

/** Ungraded work is never released. A student without a submission gets a release only to deliver a comment. */
export function needsRelease({ student, grade, comments, review }: Standing): boolean {
  const newComment = comments.some(isUnreleased);
  if (!countedHash(student)) return newComment;
  return grade !== undefined && (newComment || !currentRelease(student, review));
}

/** The scores of each request, by student ID. */
export function batchesOf(sent: readonly Standing[]): Record<string, Score>[] {
  const batches: { size: number; readonly scores: [string, Score][] }[] = [];
  for (const standing of sent) {
    const score = scoreOf(standing);
    const size = sizeOf(score);
    let batch = batches.at(-1);
    if (!batch || batch.scores.length === scoresMax || batch.size + size > batchSizeMax) {
      batch = { size: 0, scores: [] };
      batches.push(batch);
    }
    batch.size += size;
    batch.scores.push([standing.student.student, score]);
  }
  return batches.map(({ scores }) => Object.fromEntries(scores));
}
