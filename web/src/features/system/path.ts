// One request's path: its outcome, and a list of steps that each go to their moment.

import type { PathStep, RequestPath } from "../../base/bridge/schema";
import { h, setAttr } from "../../base/dom/dom";
import { icon } from "../../drawing/draw/index";
import { richText } from "../../figure/narration";
import { number } from "../../base/words/numbers";
import * as Say from "../../base/words/system";
import { Words } from "../../base/words/system";
import { idButton } from "./counts";

export interface PathHost {
  follow(id: string): void;
  go(step: PathStep): void;
}

/** Steps are often less than a millisecond apart. */
const time = (us: number): string => `${(Math.floor(us / 100) / 10_000).toFixed(4)}\u00a0s`;

/** The outcome, in which each other request's ID is a button. */
function outcome({ id, outcome: text, harmed }: RequestPath, host: PathHost): HTMLElement {
  const pieces = text.split(/\b(o[1-9]\d*)\b/).map((piece, i) => (i % 2 && piece !== id ? idButton(piece, (other) => host.follow(other)) : piece));
  return h("p", { class: harmed ? "outcome harmed" : "outcome" }, harmed && icon("warn"), ...pieces);
}

export function pathElements(path: RequestPath, machines: ReadonlySet<string>, host: PathHost): HTMLElement[] {
  const list = h("ol", { class: "path", "aria-label": Words.steps });
  path.steps.forEach((step, i) => {
    const go = (): void => {
      for (const other of list.querySelectorAll("button")) setAttr(other, "aria-current", other === button ? "step" : undefined);
      host.go(step);
    };
    const button = h("button", { type: "button", class: step.tone || undefined, click: go }, h("span", { class: "at" }, time(step.t)), h("span", {}, richText(step.text, machines)));
    if (path.omitted && i === path.steps.length / 2) list.append(h("li", { class: "omitted" }, Say.omitted(number(path.omitted))));
    list.append(h("li", {}, button));
  });
  return [outcome(path, host), list];
}
