// What a student's key can read: all of their own feedback, and nothing of anyone else's.

import * as classes from "../../../src/clients/class-client/api";
import type { OwnHomework } from "../../../src/clients/class-client/model";
import * as assignments from "../../../src/pages/assignments/api";
import { sha256 } from "../../../src/pages/grading/sha256";
import { feedbackOf } from "../../../src/pages/student/feedback";
import { expect } from "../harness/device";
import { required } from "../walk/classroom";
import type { Homework, Ledger, Row } from "./ledger";

const hashOf = (text: string): string => text && sha256(text);

/** What a card says, without times. */
export function cardOf(homework: OwnHomework): unknown {
  const { grade, superseded, submissions, comment, otherComments } = feedbackOf(homework);
  return {
    grade: grade && [grade.sha256, grade.points, grade.of, grade.withheld ?? false, (grade.parts ?? []).map(({ title, points, text }) => [title, points, text])],
    superseded, comment, submissions: submissions.map((s) => [s.sha256, s.late]), others: otherComments.map((c) => `${c.sha256} ${c.text}`).sort(),
  };
}

export async function ownHomework(course: string, row: Row, { id }: Homework): Promise<OwnHomework> {
  return required("the student's homework", (await classes.home({ id: course, key: row.key })).homework.find((h) => h.id === id));
}

export async function checkStudentPage(course: string, ledger: Ledger, row: Row): Promise<void> {
  const { student } = row, home = await classes.home({ id: course, key: row.key });
  for (const homework of ledger.homework) {
    const own = required("the student's homework", home.homework.find(({ id }) => id === homework.id)), { grade, submissions, comment } = feedbackOf(own);
    const current = homework.current(student), released = homework.lastReleased(student);
    expect("the submissions on the student's page", submissions.map((s) => [s.sha256, s.late]), current.map((s) => [sha256(s.text), s.late]));
    expect("whether the student has a score", grade !== undefined, released !== undefined);
    // Two rows can have got their grades in the same release.
    const graded = homework.released.find(({ row, text }) => row.student === student && sha256(text) === grade?.sha256);
    expect("the student's score", grade?.points, graded?.points);

    const comments = ledger.commentsOf(student, homework).filter((c) => c.released), shown = own.comments ?? [];
    expect("what the student's comments are about", shown.map((c) => c.sha256).sort(), [...new Set(comments.map((c) => hashOf(c.about)))].sort());
    // Merged rows can each have a comment on the same text. Until the next release, the student sees one of them.
    const latest = comments.filter((c) => c === comments.findLast(({ about, row }) => about === c.about && row === c.row));
    expect("comments that aren't the student's latest", shown.filter((c) => !latest.some(({ about, text }) => hashOf(about) === c.sha256 && text === c.text)), []);
    expect("the comment beside the score", comment, shown.find((c) => c.sha256 === grade?.sha256)?.text);
  }
  const others = ledger.students.filter((other) => other !== student);
  expect("others' IDs on the student's page", others.filter(({ id }) => JSON.stringify(home).includes(id)), []);
}

/** Asks with the student's key for whatever the teacher and another student can get. */
export async function checkPrivacy(course: string, ledger: Ledger, row: Row, homework: Homework, other: Row): Promise<void> {
  const mine = ledger.rowsOf(row.student), asStudent = { id: homework.id, key: row.key }, inClass = { id: course, key: row.key };
  const refusal = (request: Promise<unknown>): Promise<unknown> => request.then(() => "answered", (why: { code: string }) => why.code);
  const teachers = [assignments.roster(asStudent), assignments.read(asStudent, other.id, false), classes.reviews(inClass, homework.id), classes.overview(inClass)];
  expect("a student's requests for the teacher's data", await Promise.all(teachers.map(refusal)), teachers.map(() => "pass"));
  for (const attempt of [undefined, homework.of(other.student).length]) {
    const { text } = await assignments.own({ ...asStudent, student: other.id }, attempt).catch(() => ({ text: undefined }));
    if (text) expect(`whether the student sent the text that they can read (${text})`, mine.some(({ sent }) => sent.has(text)), true);
  }
}
