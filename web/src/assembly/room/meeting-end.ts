// Ends a class's meeting, once the teacher has confirmed it. It needs no saving first: the gradebook does that.

import { ClassDialog } from "../class-ui/class-dialog";
import { h } from "../../base/dom/dom";
import { Words } from "../../base/words/meeting";
import type { Step } from "./places";

/** The drawer's link, and the step that follows a plan's last. Both ask the same question. */
export function endingMeeting(end: () => void): { readonly element: HTMLElement; readonly step: Step } {
  const ask = (): void => {
    const dialog = new ClassDialog();
    const buttons = [dialog.cancel, h("button", { class: "ql-b danger" }, Words.endIt)];
    dialog.show(Words.endQuestion, [h("p", {}, Words.endText)], buttons, () => {
      dialog.close();
      end();
    });
  };
  const link = h("button", { type: "button", class: "ql-b danger", click: ask }, Words.end);
  return { element: h("div", { class: "ql-ends meeting" }, link), step: { label: Words.end, run: ask } };
}
