// A small modal dialog with one form. It leaves the page when it closes.

import css from "../../../styles/class-dialog.css";
import { fill, h, newId } from "../../base/dom/dom";
import { LazyStyles } from "../../base/dom/lazy-styles";
import { Words } from "../../base/words/new-class";

const styles = new LazyStyles(css);

export function field(label: string, input: HTMLInputElement, help: string): HTMLElement {
  const note = h("small", { id: newId() }, help);
  input.id = newId();
  input.setAttribute("aria-describedby", note.id);
  return h("div", { class: "ql-field" }, h("label", { for: input.id }, label), input, note);
}

export class ClassDialog {
  readonly #headingId = newId();
  // A figure's shortcuts must not act on a run that the dialog covers.
  readonly #element = h("dialog", { class: "ql-class-dialog", "aria-labelledby": this.#headingId, keydown: (e) => e.stopPropagation() });
  readonly cancel = h("button", { type: "button", class: "ql-b quiet", click: () => this.close() }, Words.cancel);
  readonly closed = new Promise<void>((resolve) => {
    this.#element.addEventListener("close", () => {
      this.#element.remove();
      resolve();
    });
  });

  /** Opens the dialog. Call it once. */
  show(title: string, body: readonly Node[], buttons: readonly Node[], submitted: () => void): void {
    const submit = (e: Event): void => {
      e.preventDefault();
      submitted();
    };
    const heading = h("h2", { id: this.#headingId }, title);
    fill(this.#element, h("form", { submit }, heading, ...body, h("div", { class: "buttons" }, ...buttons)));
    document.body.append(this.#element);
    styles.on(this.#element);
    this.#element.showModal();
  }

  close(): void {
    this.#element.close();
  }
}
