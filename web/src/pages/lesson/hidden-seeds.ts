// The UI for checking a challenge on hidden seeds: progress, a Stop button, and a link to the first failing run.

import type { Conductor } from "../../assembly/element/conductor";
import type { OnSeeds } from "../../model/engine/hidden-seeds";
import { fill, h } from "../../base/dom/dom";
import { attend } from "./figures";
import { runFigure } from "./run-figure";
import { Words } from "../../base/words/hidden-seeds";
import * as Say from "../../base/words/hidden-seeds";

/**
 * Checks the attempt, showing progress and any hidden-seed failure in place, which it also passes to missed. Returns the verdict if the
 * caller still has to report it.
 */
export async function judged(conductor: Conductor, place: HTMLElement, below: Element, missed: (verdict: OnSeeds) => void): Promise<OnSeeds | undefined> {
  // The counter is visual only. Screen readers announce just the result.
  const controller = new AbortController(), count = h("span", { "aria-hidden": "true" });
  const showFailure = (...content: (Node | string)[]): undefined => {
    fill(place, ...content);
    place.classList.add("missed");
    attend(place);
  };
  place.append(" ", count);
  try {
    const verdict = await conductor.judge({
      signal: controller.signal,
      progress: (n, of) => {
        if (!count.nextSibling) count.after(" ", h("button", { type: "button", class: "ql-b", click: () => controller.abort() }, Words.stop));
        count.textContent = Say.progress(n, of);
      },
    });
    const { scenario, passed = 0, of = 0 } = verdict ?? {};
    if (!verdict || scenario === undefined) return verdict && (of ? { ...verdict, says: Say.holds(of) } : verdict);
    missed(verdict);
    const title = Say.missed(passed + 1, of);
    return showFailure(h("b", {}, title), ` ${verdict.says ?? verdict.text} `, h("button", { type: "button", class: "ql-link", click: () => runFigure(below, scenario, title) }, Words.see));
  } catch (e) {
    return showFailure(controller.signal.aborted ? Words.stopped : (e as Error).message);
  }
}
