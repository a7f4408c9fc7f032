// A grade's results, by target and by run.

import type { ExerciseFigure, ExerciseResult, ExerciseTarget } from "../../base/bridge/schema";
import { h } from "../../base/dom/dom";
import * as Say from "../../base/words/exercise";
import { Words } from "../../base/words/exercise";
import type { Grade } from "../grading/exercise";

type State = "met" | "missed" | "pending";

const signs = { met: "✓", missed: "✕", pending: "·" };

const mark = (state: State): HTMLElement => h("span", { class: "sign", role: "img", "aria-label": Words[state] }, signs[state]);

const bound = (t: ExerciseTarget): string => t.bound.replace("<= ", "≤\u00a0").replace(">= ", "≥\u00a0").replace("= ", "");

/** A figure without its reason, if it was not measured. */
const brief = (f: ExerciseFigure): string => f.got.split(":")[0] ?? "";

/** A paragraph or list item in which `backticks` mark code. */
export const prose = (tag: "p" | "li", text: string): HTMLElement => h(tag, {}, ...text.split("`").map((s, i) => (i % 2 ? h("code", {}, s) : s)));

/** Each target with its worst figure. It counts as met only when every run has finished. */
export function targetRows(targets: readonly ExerciseTarget[], grade: Grade | undefined): HTMLElement[] {
  const figures = grade?.runs.flatMap((r) => r.result?.figures ?? []) ?? [], complete = grade?.runs.every((r) => r.result && !r.result.stopped);
  return targets.map((target, i) => {
    const own = figures.filter((f) => f.target === i), worst = own.find((f) => own.every((other) => f.margin <= other.margin));
    const state = own.some((f) => !f.met) ? "missed" : worst && complete ? "met" : "pending";
    return h("tr", { class: state },
      h("th", { scope: "row" }, h("div", {}, mark(state), target.title)),
      h("td", {}, bound(target)),
      h("td", {}, worst ? brief(worst) : complete ? Words.notApplicable : ""),
    );
  });
}

export function runItem(title: string, result: ExerciseResult | undefined, targets: readonly ExerciseTarget[], open: (text: string) => void): HTMLElement {
  const state = !result ? "pending" : result.passed ? "met" : "missed";
  const line = (f: ExerciseFigure): HTMLElement => h("li", { class: f.met ? undefined : "fault" }, Say.figure(targets[f.target]?.title ?? "", f.got));
  return h("li", { class: state }, h("details", { open: state === "missed" },
    h("summary", {}, mark(state), title),
    result?.stopped && h("p", { class: "fault" }, Say.stopped(result.stopped)),
    result && h("ul", {}, ...result.figures.map(line)),
    result?.causes[0] && h("p", { class: "cause" }, result.causes.join(" ")),
    result && h("button", { type: "button", class: "ql-b", "aria-label": Say.openRun(title), click: () => open(result.text) }, Words.open),
  ));
}
