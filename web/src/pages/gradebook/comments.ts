// Decides which submission a comment is about, and which comments a cell has.

import type { Comment } from "../../clients/class-client/model";
import type { Receipt, Student } from "../assignments/api";
import * as Assign from "../../base/words/assign";

/** What a comment is about: a submission or, if sha256 is "", none. */
export type Subject = Pick<Comment, "sha256" | "attempt" | "handedIn">;

const subjectOf = ({ sha256, attempt, at }: Receipt): Subject => ({ sha256, attempt, handedIn: at });

/** The subject of a new comment: the submission that counts, if there is one. */
export function countedSubject({ onTime, late }: Student): Subject {
  const counted = onTime ?? late;
  return counted ? subjectOf(counted) : { sha256: "" };
}

/** All that the teacher can comment on: the current submissions, whatever has a comment, and the subject that is open. */
export function subjectsOf(student: Student, comments: readonly Comment[], open: Subject): Subject[] {
  const all = [countedSubject(student), ...(student.late ? [subjectOf(student.late)] : []), ...comments, open];
  return all.filter(({ sha256 }, i) => all.findIndex((first) => first.sha256 === sha256) === i);
}

export const textOn = (comments: readonly Comment[], sha256: string): string => comments.find((c) => c.sha256 === sha256)?.text ?? "";

/** Returns the comments with another text on one subject. */
export function withText(comments: readonly Comment[], { sha256, attempt, handedIn }: Subject, text: string): Comment[] {
  if (comments.some((c) => c.sha256 === sha256)) return comments.map((c) => (c.sha256 === sha256 ? { ...c, text } : c));
  return [...comments, { sha256, text, ...(attempt && { attempt }), ...(handedIn && { handedIn }) }];
}

export const isUnreleased = ({ text, released = "" }: Comment): boolean => text.trim() !== released.trim();

/** The CSV file has the comments beside the grades that they are about, so it leaves out those on replaced submissions. */
export function commentsInFile(student: Student, comments: readonly Comment[]): string {
  const counted = countedSubject(student).sha256, { late } = student;
  const onLate = late && late.sha256 !== counted && textOn(comments, late.sha256);
  return [counted && textOn(comments, counted), onLate && Assign.lateVersion(onLate), textOn(comments, "")].filter(Boolean).join("\n");
}
