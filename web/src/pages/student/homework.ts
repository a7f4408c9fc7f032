// The card of homework that has no grade yet.

import type { OwnHomework } from "../../clients/class-client/model";
import { h } from "../../base/dom/dom";
import { when } from "../../base/words/hand-in";
import * as Say from "../../base/words/student";
import { Words } from "../../base/words/student";

/** The words that differ between labs, lessons and design exercises. */
export function wordsFor(work: string): Readonly<Record<"kind" | "submission" | "allParts" | "otherParts", string>> {
  if (work.startsWith("lesson/")) {
    return { kind: Words.lesson, submission: Words.yourAnswers, allParts: Words.allAnswers, otherParts: Words.otherAnswers };
  }
  const checks = { allParts: Words.allChecks, otherParts: Words.otherChecks };
  if (work.startsWith("design/")) return { kind: Words.design, submission: Words.yourDesign, ...checks };
  return { kind: Words.lab, submission: Words.yourCode, ...checks };
}

export const isHandedIn = ({ submissions = [] }: OwnHomework): boolean => submissions.length > 0;

/** A line for each submission, which says whether it counts wherever that isn't obvious. */
export function submissionLines({ submissions = [] }: OwnHomework, now: number): string[] {
  const [onTimeNote, lateNote] = submissions.length > 1 ? [Words.counts, Words.doesNotCount] : ["", Words.onlyLate];
  return submissions.map(({ at, late, attempt }) => `${Say.handedIn(when(at, now), late, attempt)} ${late ? lateNote : onTimeNote}`.trim());
}

export function homeworkCard(homework: OwnHomework, now: number): HTMLElement {
  const { id, title, work, due, drafted } = homework;
  const done = isHandedIn(homework);
  const overdue = !done && now > due;
  const draftTime = drafted ? when(drafted, now) : "";
  const progress = done ? submissionLines(homework, now) : [draftTime ? Say.drafted(draftTime) : Words.notHandedIn];
  const nextStep = draftTime ? Words.continue : Words.start;
  return h("article", { class: "ql-homework" },
    h("h3", { id, dir: "auto" }, title),
    h("p", { class: overdue ? "doubt" : "faint" }, Say.due(wordsFor(work).kind, when(due, now), now > due)),
    done && draftTime && h("p", { class: "doubt" }, Say.changedSince(draftTime)),
    h("div", { class: "row" }, h("div", { class: "faint" }, ...progress.map((line) => h("p", {}, line))),
      h("a", { class: done ? "ql-b" : "ql-b main", href: `/assignments/${id}`, "aria-describedby": id },
        done ? Words.open : nextStep)));
}
