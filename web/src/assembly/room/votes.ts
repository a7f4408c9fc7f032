// How the room has answered: a bar an option, as long as its part of all answers.

import { h } from "../../base/dom/dom";
import { glyph, icon, shapeOf } from "../../drawing/draw/index";
import { hasFlag, nodeFrame, type View } from "../../model/view/view";
import * as Say from "../../base/words/faces";
import { Words } from "../../base/words/faces";
import type { Question } from "../../clients/room-client/model";
import { named } from "./person";

/** An option's sign: how the node looks that it names, now; of nobody, who does not count. */
export function sign(option: string, view: View | undefined, r: number): SVGSVGElement | null {
  if (option === Words.nobody) return glyph("dashed", { r });
  const n = view && nodeFrame(view, option);
  if (!n) return null;
  const epoch = view.decl.epoch ? n.epoch : undefined;
  return glyph(shapeOf(view.decl, n.status, n.role), { r, crashed: hasFlag(n, "crashed"), ...(epoch ? { epoch } : {}) });
}

/** Bars of what was answered; of what is open, where they will be. If an option has more characters than wide, each bar gets a line. */
export function bars({ is, options, counts = [], mine, right, review }: Question, view?: View, wide = 16): HTMLElement {
  const held = review?.held ?? 0, all = counts.reduce((sum, n) => sum + n, held), most = Math.max(...counts, 0);
  const row = (label: HTMLElement, text: string, n: number, look?: string): HTMLElement => {
    const bar = h("span", { class: is === "shown" ? "bar" : "bar hid" });
    if (all) bar.style.setProperty("--v", `${Math.round((100 * n) / all)}%`);
    return h("li", { class: look }, label, bar, is === "shown" ? h("span", { class: "num" }, h("span", { class: "ql-vh" }, Say.votes(text, n)), h("span", { "aria-hidden": "true" }, String(n))) : h("span", { class: "faint" }, "?"));
  };
  const heldLabel = options.length ? Words.otherAnswers : Words.writtenAnswers;
  const long = options.some((option) => option.length + (option === right ? Words.right.length : 0) > wide);
  return h("ul", { class: long ? "ql-votes long" : "ql-votes" }, ...options.map((option, i) => {
    const n = counts[i] ?? 0;
    const label = h("span", { class: (right === undefined ? most > 0 && n === most : right === option) ? "most" : undefined }, is === "shown" ? null : sign(option, view, 6), named(option), mine === option ? h("small", {}, Words.youAre) : null, right === option ? h("b", { class: "good" }, icon("ok"), Words.right) : null);
    return row(label, option, n, right === option ? "right" : undefined);
  }), held ? row(h("span", { class: "dim" }, heldLabel), heldLabel, held) : null);
}

/** Another text when they look different. */
export const barsKey = ({ q, is, counts, mine, right }: Question): string => JSON.stringify([q, is, counts, mine, right]);
