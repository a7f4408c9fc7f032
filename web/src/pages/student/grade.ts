// The card of all that is released for one homework: the score, the comments, the parts, the failing run and the submissions.

import { own } from "../assignments/api";
import type { Comment, GradePart, OwnHomework, ReleasedGrade, Submission } from "../../clients/class-client/model";
import { fill, h } from "../../base/dom/dom";
import { icon } from "../../drawing/draw/icons";
import { sha256 } from "../grading/sha256";
import type { Refusal } from "../../clients/room-client/model";
import { showDialog } from "../../assembly/room/title-row";
import { when } from "../../base/words/hand-in";
import * as Say from "../../base/words/student";
import { Words } from "../../base/words/student";
import { feedbackOf, type Feedback } from "./feedback";
import { submissionLines, wordsFor } from "./homework";

/** The link is text from the teacher's browser, so it is offered only if it leads to this site. */
function replayLink(replay: string): HTMLElement | false {
  const link = h("a", { class: "ql-b", href: replay }, icon("play"), Words.watch);
  return link.href.startsWith(`${location.origin}/`) && link;
}

/** A part's line, which opens if there is more to read. */
function partRow({ title, passed, points, of, text }: GradePart, ...inner: HTMLElement[]): HTMLElement {
  const opens = Boolean(text) || inner.length > 0;
  const line = h(opens ? "summary" : "p", { class: passed ? "part" : "part fault" },
    icon(passed ? "ok" : "no"),
    h("span", {}, h("span", { class: "ql-vh" }, passed ? Words.passed : Words.failed), title),
    h("span", { class: "points num" }, of > 0 && `${points}/${of}`),
    opens && icon("right"));
  return h(opens ? "details" : "div", {}, line, text && h("p", { class: "dim", dir: "auto" }, text), ...inner);
}

/** Each failed part, and then one line for all that passed. */
function partList(work: string, grade: ReleasedGrade): HTMLElement | false {
  // A lesson's predictions and written answers have no points, and are neither right nor wrong.
  const parts = (grade.parts ?? []).filter((p) => p.of > 0 || !work.startsWith("lesson/"));
  const failed = parts.filter((p) => !p.passed);
  const passed = parts.filter((p) => p.passed);
  const sum = (field: "points" | "of"): number => passed.reduce((total, p) => total + p[field], 0);
  const title = failed.length > 0 ? wordsFor(work).otherParts : wordsFor(work).allParts;
  const rest: GradePart = { title, passed: true, points: sum("points"), of: sum("of"), text: "" };
  return parts.length > 0 &&
    h("div", {}, ...failed.map((p) => partRow(p)), passed.length > 0 && partRow(rest, ...passed.map((p) => partRow(p))));
}

async function showSubmission({ id, work }: OwnHomework, graded: Submission, key: string): Promise<void> {
  const body = h("div", {}, h("p", { role: "status" }, Words.loading));
  showDialog(wordsFor(work).submission, body).classList.add("ql-student-dialog", "ql-own-submission");
  try {
    const { text = "" } = await own({ id, key }, graded.attempt);
    fill(body, sha256(text) === graded.sha256 ? h("pre", { class: "ql-code", tabindex: 0 }, text) : h("p", {}, Words.replaced));
  } catch (e) {
    fill(body, h("p", { class: "fault", role: "alert" }, (e as Refusal).say));
  }
}

/** Without a key, they are only for looking at. */
function buttons(homework: OwnHomework, { grade, graded }: Feedback, key: string | undefined): HTMLElement {
  const { id, work } = homework, { submission } = wordsFor(work);
  // A lesson's answers can be read only beside its questions.
  const isLesson = work.startsWith("lesson/");
  return h("div", { class: "buttons", inert: key === undefined },
    grade?.replay && replayLink(grade.replay),
    graded && !isLesson &&
      h("button", { type: "button", class: "ql-b", click: () => key && void showSubmission(homework, graded, key) }, submission),
    h("a", { class: "ql-b", href: `/assignments/${id}` }, isLesson && grade ? submission : Words.openHomework));
}

const quote = (text: string, source: string): HTMLElement => h("blockquote", {}, h("p", { dir: "auto" }, text), h("p", { class: "faint" }, source));

function otherComment({ sha256, attempt, handedIn, text }: Comment, { submissions }: Feedback, now: number): HTMLElement {
  const { attempt: number, at } = submissions.find((s) => s.sha256 === sha256) ?? { attempt, at: handedIn };
  if (number && at) return quote(text, Say.onVersion(number, when(at, now)));
  return quote(text, sha256 ? Words.onEarlier : Words.teacher);
}

/** Comments on replaced versions are apart from the grade, and folded if the student got them before it. */
function otherComments(feedback: Feedback, now: number): (HTMLElement | false)[] {
  const { otherComments: all, submissions, grade } = feedback;
  const earlier = all.filter(({ sha256 }) => sha256 && !submissions.some((s) => s.sha256 === sha256));
  const current = all.filter((c) => !earlier.includes(c)), open = earlier.some(({ at = 0 }) => at >= (grade?.at ?? 0));
  const quotes = (comments: readonly Comment[]): HTMLElement[] => comments.map((c) => otherComment(c, feedback, now));
  return [
    current.length > 0 && h("div", { class: "other-comments" }, ...quotes(current)),
    earlier.length > 0 && h("details", { class: "other-comments", open }, h("summary", {}, Words.earlierComments, icon("right")), ...quotes(earlier)),
  ];
}

function score({ grade, graded }: Feedback): HTMLElement {
  if (!grade) return h("span", { class: "points faint" }, Words.commentOnly);
  return h("span", { class: "points faint" }, h("b", {}, String(grade.points)), Say.outOf(grade.of), graded?.late && `, ${Words.lateScore}`);
}

/** The gradebook draws its previews with this too, without the student's key. */
export function gradeCard(homework: OwnHomework, now: number, key?: string, isNew = false): HTMLDetailsElement {
  const { title, work, due } = homework, feedback = feedbackOf(homework), { grade, comment } = feedback;
  const lines = submissionLines(homework, now);
  return h("details", { class: "ql-grade", open: isNew },
    h("summary", {}, h("h3", { dir: "auto" }, title), isNew && h("span", { class: "new" }, Words.new), score(feedback), icon("right")),
    h("div", {},
      ...(lines.length > 0 ? lines : [Words.notHandedIn]).map((line) => h("p", { class: "faint" }, line)),
      feedback.superseded && h("p", { class: "doubt" }, Words.superseded),
      comment && quote(comment, Words.teacher),
      grade?.note && h("p", { class: "dim" }, grade.note),
      grade && partList(work, grade),
      grade?.withheld && h("p", { class: "dim" }, Say.withheld(when(due, now))),
      ...otherComments(feedback, now),
      buttons(homework, feedback, key)));
}
