// What is left of a budget: a square each, filled while it is there.

import { h } from "../../base/dom/dom";
import { make } from "../../drawing/draw/svg";
import * as Say from "../../base/words/faces";

/** From here on a number says it better. */
const most = 12;

export function pips(left: number, of: number): HTMLElement {
  const says = of > left ? Say.leftOf(left, of) : Say.left(left);
  if (of > most) return h("span", { class: "ql-pips num" }, says);
  const svg = make("svg", "", { width: of * 16, height: 14, "aria-hidden": "true" });
  for (let i = 0; i < of; i++) svg.append(make("rect", i < left ? "left" : "", { x: i * 16 + 1, y: 2, width: 11, height: 10 }));
  return h("span", { class: "ql-pips" }, svg, h("small", {}, says));
}

/** A budget is known by what is left of it. The most that was seen is what it was. */
export class Budget {
  #of = 0;

  draw(left: number): HTMLElement {
    this.#of = Math.max(this.#of, left);
    return pips(left, this.#of);
  }

  /** Another has been given. */
  forget(): void {
    this.#of = 0;
  }
}
