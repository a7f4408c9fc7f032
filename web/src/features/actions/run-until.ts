// The "Run until" split button: one half runs to the last chosen goal, and the other opens the goal menu.

import { h, setAttr, setText } from "../../base/dom/dom";
import { icon } from "../../drawing/draw/index";
import type { KeyHands } from "./keys";
import { button } from "../../figure/play-buttons";
import type { Part, View } from "../../model/view/view";
import { Words } from "../../base/words/player";
import * as Say from "../../base/words/player";

export class Until implements Part {
  readonly element = h("div", { class: "ql-seg until", role: "group", "aria-label": Words.runUntil });
  readonly #name = h("b");

  constructor(hands: KeyHands) {
    const go = button(Words.runUntil, { class: "ql-b go", click: () => hands.untilLast() }, icon("until"), h("span", { class: "wide" }, Words.runUntilThe, this.#name));
    go.removeAttribute("aria-label");
    const more = button(Words.chooseGoal, { click: () => hands.sheet("until", more) }, h("span", { class: "narrow-only" }, icon("until")), icon("down"));
    this.element.append(go, more);
  }

  update({ decl, goal }: View): void {
    const text = Say.goal(decl, goal);
    setText(this.#name, text);
    // A narrow row truncates the text.
    setAttr(this.#name, "title", text);
  }
}
