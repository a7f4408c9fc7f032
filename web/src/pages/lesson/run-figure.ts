// Shows one example run in a new figure, below the element that it came from.

import { h } from "../../base/dom/dom";
import { alive, revealFigure, type Lab } from "./figures";
import { Words } from "../../base/words/experiment";

const shown = new WeakMap<Element, HTMLElement>();

/** Opens a scenario below an element, replacing any previous one, and scrolls to it. */
export function runFigure(below: Element, text: string, title: string): void {
  const lab = openRun(below, text, title);
  // Its final height is known only once it is live.
  void alive(lab).then(() => revealFigure(lab, "center"));
}

/** Like runFigure, but without scrolling. */
export function openRun(below: Element, text: string, title: string): Lab {
  shown.get(below)?.remove();
  const lab = h("quorum-lab" as "div", { controls: "lesson", view: "cluster narration spacetime", speed: "1/20", tools: "", more: __PLAY_URL__ }) as HTMLElement as Lab;
  lab.append(h("pre", { slot: "text" }, text));
  const figure = h("figure", { class: "ql-figure ql-breakout wide" }, h("figcaption", {}, h("b", {}, Words.oneRun), title), lab);
  below.after(figure);
  shown.set(below, figure);
  return lab;
}
