// The field in which the reader types. It is a text area, because a text input would drop the line breaks of pasted text.

import { h } from "../../base/dom/dom";
import { Words } from "../../base/words/console";

export class Input {
  readonly element = h("textarea", {
    rows: 1, wrap: "off", placeholder: Words.placeholder, enterkeyhint: "send", autocomplete: "off", autocorrect: "off", autocapitalize: "off", spellcheck: "false",
    keydown: (e) => this.#onKey(e as KeyboardEvent),
  });
  /** Earlier inputs, oldest first. */
  readonly #history: string[] = [];
  /** How many entries back the field shows; 0 for the draft. */
  #back = 0;
  #draft = "";

  /** run: runs a text, and resolves to whether it was accepted. */
  constructor(private readonly run: (text: string) => Promise<boolean>) {}

  /** Replaces the text, and focuses the field. */
  offer(text: string): void {
    this.#set(text);
    this.element.focus({ preventScroll: true });
  }

  /** Runs the text. If it is refused, it comes back for editing, unless the reader has typed something else by then. */
  async submit(): Promise<void> {
    const { element } = this, text = element.value.trim();
    if (!text) return;
    if (text !== this.#history.at(-1)) this.#history.push(text);
    this.#back = 0;
    this.#set("");
    if (!(await this.run(text)) && !element.value) this.#set(text);
  }

  #set(text: string): void {
    this.element.value = text;
    this.element.setSelectionRange(text.length, text.length);
  }

  #onKey(e: KeyboardEvent): void {
    const { value, selectionStart, selectionEnd } = this.element;
    if (e.isComposing || e.shiftKey || e.altKey) return;
    if (e.key === "Enter") void this.submit();
    else if (e.key === "ArrowUp" && !value.slice(0, selectionStart).includes("\n")) this.#recall(this.#back + 1);
    else if (e.key === "ArrowDown" && !value.slice(selectionEnd).includes("\n")) this.#recall(this.#back - 1);
    else return;
    e.preventDefault();
  }

  #recall(back: number): void {
    if (back < 0 || back > this.#history.length) return;
    if (!this.#back) this.#draft = this.element.value;
    this.#back = back;
    this.#set(back ? (this.#history.at(-back) ?? "") : this.#draft);
  }
}
