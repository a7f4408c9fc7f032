// The design's text, with line numbers and its error.

import { h, setAttr } from "../dom/dom";
import * as Say from "../words/design";
import type { Problem } from "./description";
import { button, part, patch } from "./dom";

/** The pause in typing after which the design runs, in ms. */
const typingDelayMs = 600;

export class Source {
  readonly #area = part("text") as HTMLTextAreaElement;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #problem: Problem | undefined;
  #marked: readonly number[] = [];

  constructor(private readonly changed: (text: string) => void) {
    const commit = (): void => this.#commit();
    this.#area.addEventListener("input", () => {
      clearTimeout(this.#timer);
      this.#timer = setTimeout(commit, typingDelayMs);
      this.#number();
    });
    this.#area.addEventListener("blur", commit);
  }

  #commit(): void {
    const { typed } = this;
    clearTimeout(this.#timer);
    this.#timer = undefined;
    if (typed !== undefined) this.changed(typed);
  }

  /** The text that the page came with. */
  get initial(): string {
    return this.#area.defaultValue;
  }

  /** The text, if the reader has typed something that the design doesn't have yet. */
  get typed(): string | undefined {
    return this.#timer === undefined ? undefined : this.#area.value;
  }

  /** Shows the design's text, unless the reader has typed on since. */
  setText(text: string): void {
    const area = this.#area, { value, selectionStart } = area;
    if (this.#timer !== undefined || value === text) return;
    area.value = text;
    if (document.activeElement !== area) return;
    // The cursor stays with the text that follows it, or else at its offset.
    const cursor = text.endsWith(value.slice(selectionStart)) ? selectionStart + text.length - value.length : selectionStart;
    area.setSelectionRange(cursor, cursor);
  }

  /** marked: the lines of the selected box. */
  annotate(problem: Problem | undefined, marked: readonly number[]): void {
    [this.#problem, this.#marked] = [problem, marked];
    setAttr(this.#area, "aria-invalid", problem && "true");
    patch(part("problem"), problem && button(Say.onLine(problem.line, problem.text), { class: "refusal", "data-do": "error" }));
    this.#number();
  }

  /** Selects the line with the error. */
  goToProblem(): void {
    const lines = this.#area.value.split("\n"), at = Math.max((this.#problem?.line ?? 0) - 1, 0);
    const start = lines.slice(0, at).reduce((sum, line) => sum + line.length + 1, 0);
    this.#area.focus({ preventScroll: true });
    this.#area.setSelectionRange(start, start + (lines[at]?.length ?? 0));
    (part("lines").children[at] ?? this.#area).scrollIntoView({ block: "center" });
  }

  #number(): void {
    const lines = this.#area.value.split("\n");
    this.#area.rows = lines.length;
    patch(part("lines"), ...lines.map((_, i) => h("div", { class: i + 1 === this.#problem?.line ? "wrong" : this.#marked.includes(i + 1) && "marked" }, String(i + 1))));
  }
}
