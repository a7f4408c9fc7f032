// Decides which grades a release sends, and fits them into the server's limits.

import { scoresMax } from "../../base/bridge/coursework-limits";
import type { Student } from "../assignments/api";
import type { ReleasedGrade, Review, Score } from "../../clients/class-client/model";
import type { Grade } from "../grading/model";

/** The sizes are in bytes. They leave room for the comment, and for the rest of the request. */
const gradeSizeMax = 100_000, batchSizeMax = 480_000;

/** The server's JSON takes six bytes for each of these characters. */
const sizeOf = (score: Score): number => new TextEncoder().encode(JSON.stringify(score).replace(/[<>&\u2028\u2029]/g, "......")).length;

/** The hash of the submission that counts, or "" if there is none. */
export const countedHash = ({ onTime, late }: Student): string => (onTime ?? late)?.sha256 ?? "";

/** The released grade, unless another submission counts by now. */
export const currentRelease = (student: Student, review: Review | undefined): ReleasedGrade | undefined =>
  review?.released?.sha256 === countedHash(student) ? review.released : undefined;

/** A grade that is too large loses its replay, and then the ends of its texts. */
function scoreOf(sha256: string, grade: Grade): Score {
  const shortened = (length: number): Score => ({
    sha256, points: grade.points, of: grade.of, note: grade.note.slice(0, length),
    ...(grade.gradedWith && { gradedWith: grade.gradedWith }),
    parts: grade.parts.map(({ title, passed, points, of, text }) => ({ title, passed, points, of, text: text.slice(0, length) })),
  });
  const replay = grade.parts.find((part) => !part.passed && part.replay)?.replay;
  let score: Score = { ...shortened(Infinity), ...(replay && { replay }) };
  for (let length = gradeSizeMax; length >= 1 && sizeOf(score) > gradeSizeMax; length /= 2) score = shortened(length);
  return score;
}

export interface Standing {
  readonly student: Student;
  /** Of the submission that counts. */
  readonly grade: Grade | undefined;
  readonly comment: string;
  readonly review: Review | undefined;
}

/** Ungraded work is never released. A student without a submission gets a release only to deliver a comment. */
export function needsRelease({ student, grade, comment, review }: Standing): boolean {
  const newComment = comment.trim() !== (review?.released?.comment ?? "").trim();
  if (!countedHash(student)) return newComment;
  return grade !== undefined && (newComment || !currentRelease(student, review));
}

/** The scores of each request, by student ID. */
export const releaseBatches = (all: readonly Standing[]): Record<string, Score>[] =>
  batchesOf(all.filter(needsRelease), all.find(({ grade }) => grade)?.grade?.of ?? 0);

/** of is the maximum for a student without a grade. */
export function batchesOf(sent: readonly Pick<Standing, "student" | "grade">[], of = 0): Record<string, Score>[] {
  const batches: { size: number; readonly scores: [string, Score][] }[] = [];
  for (const { student, grade } of sent) {
    const score = grade ? scoreOf(countedHash(student), grade) : { sha256: "", points: 0, of };
    const size = sizeOf(score);
    let batch = batches.at(-1);
    if (!batch || batch.scores.length === scoresMax || batch.size + size > batchSizeMax) {
      batch = { size: 0, scores: [] };
      batches.push(batch);
    }
    batch.size += size;
    batch.scores.push([student.student, score]);
  }
  return batches.map(({ scores }) => Object.fromEntries(scores));
}
