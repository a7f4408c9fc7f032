// Shows the teacher what a release will show each student, with the card of the student's own page.

import { ClassDialog } from "../../assembly/class-ui/class-dialog";
import { h } from "../../base/dom/dom";
import * as Say from "../../base/words/gradebook";
import { Words } from "../../base/words/gradebook";
import { feedbackOf } from "../student/feedback";
import { gradeCard } from "../student/grade";
import { isUnreleased } from "./comments";
import type { HomeworkRecord } from "./homework-record";
import { afterRelease } from "./preview";
import { needsRelease, type Standing } from "./release";

export function previewCard({ homework, now }: HomeworkRecord, standing: Standing, open: boolean): HTMLElement {
  const own = afterRelease(homework, standing, now);
  if (!feedbackOf(own).releasedAt) return h("p", { class: "dim" }, Words.commentWithdrawn);
  const card = gradeCard(own, now);
  card.open = open;
  return card;
}

/** The button's label. A student without a submission gets only a comment. */
export function releaseLabel(sent: readonly Standing[]): string {
  const grades = sent.filter(({ grade }) => grade).length;
  return Say.release(grades, sent.length - grades);
}

/** release gets exactly those that were shown, even if more have been graded meanwhile. */
export function showRelease(record: HomeworkRecord, namesHidden: boolean, release: (shown: readonly Standing[]) => void): void {
  const dialog = new ClassDialog(), { homework: { title, due }, now } = record;
  if (namesHidden) {
    dialog.show(title, [h("p", {}, Words.showNamesToRelease)], [dialog.cancel], () => dialog.close());
    return;
  }
  const sent = record.standings().filter(needsRelease).sort((a, b) => a.student.name.localeCompare(b.student.name));
  const row = (standing: Standing, i: number): HTMLElement =>
    h("li", {}, h("b", { dir: "auto" }, record.label(standing.student)), previewCard(record, standing, i === 0 || standing.comments.some(isUnreleased)));
  const body = [h("p", {}, now <= due ? Words.earlyRelease : Words.releaseAbout), h("ul", { class: "ql-releases" }, ...sent.map(row))];
  dialog.show(title, body, [dialog.cancel, h("button", { class: "ql-b main" }, releaseLabel(sent))], () => {
    dialog.close();
    release(sent);
  });
}
