// The card of a released grade: the score, the teacher's comment, the parts, the failing run and the graded submission.

import { own } from "../assignments/api";
import type { GradePart, OwnHomework, ReleasedGrade } from "../../clients/class-client/model";
import { fill, h } from "../../base/dom/dom";
import { icon } from "../../drawing/draw/icons";
import { sha256 } from "../grading/sha256";
import type { Refusal } from "../../clients/room-client/model";
import { showDialog } from "../../assembly/room/title-row";
import { when } from "../../base/words/hand-in";
import * as Say from "../../base/words/student";
import { Words } from "../../base/words/student";
import { handInStatus, isHandedIn, wordsFor } from "./homework";

export type Graded = OwnHomework & { readonly grade: ReleasedGrade };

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
function partList({ work, grade }: Graded): HTMLElement | false {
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

async function showSubmission({ id, work, grade, gradedAttempt }: Graded, key: string): Promise<void> {
  const body = h("div", {}, h("p", { role: "status" }, Words.loading));
  showDialog(wordsFor(work).submission, body).classList.add("ql-student-dialog", "ql-own-submission");
  try {
    const { text = "" } = await own({ id, key }, gradedAttempt);
    fill(body, sha256(text) === grade.sha256 ? h("pre", { class: "ql-code", tabindex: 0 }, text) : h("p", {}, Words.superseded));
  } catch (e) {
    fill(body, h("p", { class: "fault", role: "alert" }, (e as Refusal).say));
  }
}

function buttons(homework: Graded, key: string): HTMLElement {
  const { id, work, grade, gradedAttempt } = homework;
  const { submission } = wordsFor(work);
  // A lesson's answers can be read only beside its questions.
  const isLesson = work.startsWith("lesson/");
  const hasText = gradedAttempt !== undefined && !isLesson;
  return h("div", { class: "buttons" },
    grade.replay && replayLink(grade.replay),
    hasText && h("button", { type: "button", class: "ql-b", click: () => void showSubmission(homework, key) }, submission),
    h("a", { class: "ql-b", href: `/assignments/${id}` }, isLesson ? submission : Words.openHomework));
}

export function gradeCard(homework: Graded, key: string, now: number, isNew: boolean): HTMLDetailsElement {
  const { title, due, grade, gradedAttempt } = homework;
  const superseded = isHandedIn(homework) && gradedAttempt === undefined;
  return h("details", { class: "ql-grade", open: isNew },
    h("summary", {},
      h("h3", { dir: "auto" }, title),
      isNew && h("span", { class: "new" }, Words.new),
      h("span", { class: "points faint" }, h("b", {}, String(grade.points)), Say.outOf(grade.of)),
      icon("right")),
    h("div", {},
      h("p", { class: "faint" }, handInStatus(homework, now)),
      superseded && h("p", { class: "doubt" }, Words.superseded),
      grade.comment && h("blockquote", {}, h("p", { dir: "auto" }, grade.comment), h("p", { class: "faint" }, Words.teacher)),
      grade.note && h("p", { class: "dim" }, grade.note),
      partList(homework),
      grade.withheld && h("p", { class: "dim" }, Say.withheld(when(due, now))),
      buttons(homework, key)));
}
