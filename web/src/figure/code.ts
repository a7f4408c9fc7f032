// The text of a figure's run: its scenario, after its Python program if it has one. It follows the reader's settings and incidents.

import { fill, h } from "../base/dom/dom";
import { cutProgram } from "../model/engine/program";
import { Words } from "../base/words/embed";
import { excerptOf, isLong } from "./excerpt";
import { highlight } from "./highlight";
import type { Part, View } from "../model/view/view";

export class Code implements Part {
  readonly #title = h("summary", {}, Words.scenario);
  readonly #text = h("pre", { class: "ql-code", tabindex: 0, role: "region", "aria-label": Words.code });
  readonly element: HTMLElement;
  #shown: string | undefined;

  constructor(open: boolean) {
    this.element = h("details", { class: "code", open }, this.#title, this.#text);
  }

  update({ session }: View): void {
    // The engine prints a run without the author's comments.
    const text = session.edits ? session.text : session.opened;
    if (text === this.#shown) return;
    this.#shown = text;
    fill(this.#title, cutProgram(text)[0] ? Words.program : Words.scenario);
    fill(this.#text, ...highlight(isLong(text) ? `${excerptOf(text).text}\n…` : text.trim()));
  }
}
