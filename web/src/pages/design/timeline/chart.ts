// The bars that show what became of the requests, by when they were sent.

import { effect, type ReadonlySignal } from "@preact/signals-core";
import { h } from "../../../base/dom/dom";
import * as Say from "../../../base/words/design-run";
import { Words } from "../../../base/words/design-run";
import type { Workspace } from "../workspace";
import type { Axis } from "./axis";
import { shownChart } from "./shown";

/** From the bottom of a bar to its top. */
export const outcomes = ["ok", "slow", "refused", "failed", "harmed"] as const;

const svgElement = (tag: string): SVGElement => document.createElementNS("http://www.w3.org/2000/svg", tag);

export function chartOf(workspace: Workspace, axis: ReadonlySignal<Axis>): HTMLElement {
  const { analysis, playback } = workspace;
  const svg = svgElement("svg"), element = h("div", { class: "chart", "aria-hidden": "true" }, svg);
  svg.setAttribute("viewBox", "0 0 1000 100");
  svg.setAttribute("preserveAspectRatio", "none");
  const paths = outcomes.map((name) => {
    const path = svg.appendChild(svgElement("path"));
    path.classList.add(name);
    return path;
  });
  effect(() => void element.classList.toggle("stale", analysis.running.value));
  effect(() => {
    const { bars = [], width = 0 } = shownChart(workspace) ?? {}, scale = axis.value;
    const tallest = Math.max(1, ...bars.map((b) => b.ok + b.slow + (b.refused ?? 0) + b.failed + b.harmed)), shapes = outcomes.map(() => "");
    for (const [i, bar] of bars.entries()) {
      const x = scale.share(i * width) * 1000, w = (scale.share((i + 1) * width) * 1000 - x) * 0.84;
      let y = 100;
      for (const [j, name] of outcomes.entries()) {
        const count = bar[name];
        if (!count) continue;
        // A single bad request must be visible.
        const height = Math.max(j ? 7 : 0, (count / tallest) * 88);
        shapes[j] += `M${x.toFixed(1)} ${y.toFixed(1)}h${w.toFixed(1)}v${(-height).toFixed(1)}h${(-w).toFixed(1)}z`;
        y -= height;
      }
    }
    for (const [j, path] of paths.entries()) path.setAttribute("d", shapes[j] ?? "");
  });
  const at = (e: MouseEvent) => {
    const box = element.getBoundingClientRect(), t = axis.peek().time((e.clientX - box.left) / box.width);
    const chart = shownChart(workspace);
    return { t, bar: chart?.bars[Math.floor(t / chart.width)] };
  };
  element.addEventListener("pointermove", (e) => {
    const { t, bar } = at(e);
    element.title = bar?.first ? Say.barSummary(t, outcomes.filter((name) => bar[name]).map((name) => [bar[name] ?? 0, Words[name]])) : "";
  });
  element.addEventListener("click", (e) => {
    const { t, bar } = at(e);
    playback.seek(t);
    if (bar?.first) analysis.follow(bar.first);
  });
  return element;
}
