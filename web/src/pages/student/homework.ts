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

export const isHandedIn = ({ onTime, late }: OwnHomework): boolean => Boolean(onTime ?? late);

export function handInStatus({ onTime, late }: OwnHomework, now: number): string {
  const at = onTime ?? late;
  return at ? Say.handedIn(when(at, now), !onTime) : Words.notHandedIn;
}

export function homeworkCard(homework: OwnHomework, now: number): HTMLElement {
  const { id, title, work, due, drafted } = homework;
  const done = isHandedIn(homework);
  const overdue = !done && now > due;
  const draftTime = drafted ? when(drafted, now) : "";
  const progress = draftTime && !done ? Say.drafted(draftTime) : handInStatus(homework, now);
  const nextStep = draftTime ? Words.continue : Words.start;
  return h("article", { class: "ql-homework" },
    h("h3", { id, dir: "auto" }, title),
    h("p", { class: overdue ? "doubt" : "faint" }, Say.due(wordsFor(work).kind, when(due, now), now > due)),
    done && draftTime && h("p", { class: "doubt" }, Say.changedSince(draftTime)),
    h("p", { class: "row" }, h("span", { class: "faint" }, progress),
      h("a", { class: done ? "ql-b" : "ql-b main", href: `/assignments/${id}`, "aria-describedby": id },
        done ? Words.open : nextStep)));
}
