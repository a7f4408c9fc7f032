// The controls for a lesson's answers as a whole: clearing them, their Earlier versions, and deleting everything. It also says when the
// browser can't store them.

import { h } from "../../base/dom/dom";
import { versionsButton } from "../../base/drafts/versions-button";
import { Words as Drafts } from "../../base/words/drafts";
import { readable, Words } from "../../base/words/lesson-answers";
import type { LessonAnswers } from "./answers";
import { parseSubmission } from "./submission";

/** How a submission reads in a list of versions. */
export function showSubmission(text: string): string {
  const { answers } = parseSubmission(text) ?? {};
  return answers ? readable(answers) : text;
}

export function serveSavedAnswers(article: HTMLElement, answers: LessonAnswers): void {
  // Without the place in the address, so that it begins at its beginning.
  const reopen = (): void => location.replace(location.pathname + location.search);
  const anew = article.querySelector("button[data-anew]");
  anew?.addEventListener("click", () => {
    if (!answers.clear()) return;
    answers.record.notes.forget();
    reopen();
  });
  const erase = (): void => {
    if (!confirm(Words.eraseQuestion)) return;
    answers.erase();
    reopen();
  };
  anew?.after(" ", versionsButton({ draft: () => answers.main, text: () => answers.text(), restore: (text) => answers.load(text), show: showSubmission }),
    " ", h("button", { type: "button", class: "ql-b", click: erase }, Words.erase));

  const alert = h("p", { class: "ql-unsaved", role: "alert" }, Drafts.notSaved);
  const warn = (): void => {
    if (answers.saved) alert.remove();
    else if (!alert.isConnected) article.before(alert);
  };
  answers.onChange(warn);
  warn();
}
