// The fields for written answers. Each saves to its draft, follows changes from elsewhere, and has its Earlier versions.

import { h } from "../../base/dom/dom";
import { versionsButton } from "../../base/drafts/versions-button";
import type { LessonAnswers } from "./answers";

export function serveWritten(field: HTMLTextAreaElement, id: string, answers: LessonAnswers): void {
  const show = (): void => {
    const text = answers.written(id);
    if (field.value !== text) field.value = text;
  };
  // The reader may have begun to type before this script loaded.
  if (field.value) answers.rewrite(id, field.value);
  // Otherwise a reload could put back a text that has been replaced since.
  field.autocomplete = "off";
  show();
  answers.onChange(show);
  field.addEventListener("input", () => answers.write(id, field.value));
  const versions = versionsButton({ draft: () => answers.draft(id), restore: (text) => answers.rewrite(id, text) }, "ql-link");
  (field.closest("label") ?? field).after(h("p", { class: "ql-field-versions" }, versions));
}
