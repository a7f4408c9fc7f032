// The charts that a lesson's figure lists, where it has no space-time diagram to draw them under. They span the whole run.

import { h } from "../base/dom/dom";
import { Width } from "../base/dom/width";
import { Curves } from "./curves";
import type { Part, View } from "../model/view/view";

/** The width of a chart's scale, and the margin at its right, in px. */
const scaleWidth = 44, margin = 8;

export class LessonCharts implements Part {
  readonly element = h("div");
  readonly #curves: Curves;
  readonly #width: Width;

  /** listed: the figure's view. */
  constructor(private readonly figure: HTMLElement, private readonly listed: readonly string[], redraw: () => void) {
    this.#curves = new Curves(redraw, listed);
    this.#width = new Width(this.element, redraw);
    this.element.append(this.#curves.element);
  }

  update(view: View): void {
    if (!view.decl.panels?.some((p) => p.every && this.listed.includes(p.name))) return this.element.remove();
    if (!this.element.parentNode) this.figure.querySelector(".under > .panels")?.before(this.element);
    this.#curves.update({ ...view, from: 0, to: Math.max(view.wanted, view.t, 1) }, { left: scaleWidth, wide: this.#width.told - scaleWidth - margin }, false);
  }
}
