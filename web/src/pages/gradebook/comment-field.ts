// The field for the teacher's comment on one student's homework, which saves itself.

import { commentMax } from "../../base/bridge/coursework-limits";
import { h, newId, setText } from "../../base/dom/dom";
import * as Say from "../../base/words/gradebook";
import { Words } from "../../base/words/gradebook";
import type { HomeworkRecord } from "./homework-record";

export class CommentField {
  readonly #text = h("textarea", { id: newId(), class: "ql-in", rows: 3, maxlength: commentMax, dir: "auto" });
  readonly #label = h("label", { for: this.#text.id });
  readonly #status = h("small", { role: "status" }, Words.sentWithGrade);
  readonly element = h("div", { class: "ql-comment" }, this.#label, this.#status, this.#text);
  #edited = false;

  constructor(private readonly record: HomeworkRecord, readonly student: string) {
    this.#text.addEventListener("input", () => {
      this.#edited = true;
      record.drafts.type(student, this.#text.value);
      this.#showStatus();
    });
    this.#text.addEventListener("blur", () => void record.drafts.flush());
  }

  update(name: string): void {
    setText(this.#label, Say.commentFor(name));
    if (document.activeElement !== this.#text) this.#text.value = this.record.comment(this.student);
    this.#showStatus();
  }

  #showStatus(): void {
    const { unsaved, problem } = this.record.drafts;
    if (unsaved.has(this.student)) setText(this.#status, problem ?? Words.saving);
    else if (this.#edited) setText(this.#status, Words.saved);
  }
}
