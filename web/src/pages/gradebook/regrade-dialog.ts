// The dialog that lists the released grades that a regrade would change, and releases those that the teacher selects.

import { changeList } from "../assignments/teacher/changes";
import { ClassDialog } from "../../assembly/class-ui/class-dialog";
import { h, setText } from "../../base/dom/dom";
import * as Assign from "../../base/words/assign";
import * as Say from "../../base/words/gradebook";
import { Words } from "../../base/words/gradebook";
import type { HomeworkRecord, Regrade } from "./homework-record";
import { previewCard } from "./release-dialog";

export function showRegrades(record: HomeworkRecord, namesHidden: boolean, release: (chosen: readonly Regrade[]) => void): void {
  const dialog = new ClassDialog(), { title } = record.homework;
  if (namesHidden) {
    dialog.show(title, [h("p", {}, Words.showNamesToReview)], [dialog.cancel], () => dialog.close());
    return;
  }
  const { changed, pending } = record.regrades(), chosen = new Set(changed);
  const submit = h("button", { class: "ql-b main" }, Say.releaseNew(chosen.size));
  const row = (regrade: Regrade): HTMLElement => {
    const { student, released, grade } = regrade;
    const toggle = (): void => {
      if (!chosen.delete(regrade)) chosen.add(regrade);
      setText(submit, Say.releaseNew(chosen.size));
      submit.toggleAttribute("disabled", chosen.size === 0);
    };
    const label = Say.regraded(record.label(student), Assign.score(released.points, released.of), Assign.score(grade.points, grade.of));
    return h("li", {}, h("label", {}, h("input", { type: "checkbox", checked: true, change: toggle }), label),
      changeList(released, grade), previewCard(record, regrade, false));
  };
  const body = [
    h("p", {}, Words.regradeAbout),
    ...(pending > 0 ? [h("p", {}, Say.stillRegrading(pending))] : []),
    h("ul", { class: "ql-releases" }, ...changed.map(row)),
  ];
  setText(dialog.cancel, Words.keepReleased);
  dialog.show(title, body, [dialog.cancel, submit], () => {
    dialog.close();
    release([...chosen]);
  });
  record.markRegradesSeen();
}
