// The steps of a found run: a clickable list, and a chart under the space-time diagram of the chance of a violation from each step.

import type { CounterexampleStep, Future } from "../../base/bridge/schema";
import { LazyStyles } from "../../base/dom/lazy-styles";
import { fill, h, setText } from "../../base/dom/dom";
import { placeOn } from "../../base/dom/coordinates";
import { ViolationChartView, type ViolationChart, type Odds } from "../../drawing/draw/violation-chart";
import { wellOf } from "../../drawing/draw/spacetime";
import type { RunModel } from "../../model/engine/run";
import { prose, sentence } from "../../model/engine/sentences";
import { moment } from "../../model/engine/time";
import type { Hands, View } from "../../model/view/view";
import * as Say from "../../base/words/search";
import { Words } from "../../base/words/search";
import type { Search } from "./search";
import css from "../../../styles/likely.css";

export const chartStyles = new LazyStyles(css);
/** The number of random continuations sampled per step, and for the two steps around the turning point. */
const coarseSamples = 25, fineSamples = 200;
/** The fraction of the window to leave free before the first step and after the last. */
const margin = 0.08;

/** What the step list needs from the figure. */
export interface StepListHost extends Pick<Hands, "zoom" | "pan"> {
  readonly diagram: { readonly element: HTMLElement };
  redraw(): void;
  shown(): View | undefined;
}

export class StepList {
  readonly #legend = h("p", { class: "small dim" }, Words.legendGoal);
  readonly #list = h("ol", { "aria-label": Words.story });
  readonly element = h("div", { class: "story" }, this.#legend, this.#list);
  readonly #svg = document.createElementNS("http://www.w3.org/2000/svg", "svg");
  readonly #drawing = new ViolationChartView(this.#svg, Say.percent);
  readonly #sampleNote = h("small");
  readonly #chart = h("section", { class: "likely", role: "group", "aria-label": Words.likely }, h("div", { class: "ql-h" }, h("span", {}, Words.likely), this.#sampleNote), h("figure", { role: "none" }, this.#svg));
  readonly #odds: Odds[] = [];
  /** For each step, the seeds of a passing and a failing continuation. */
  readonly #seeds: { good: number; broken: number }[] = [];
  #turningPoint: ViolationChart["lost"];
  /** The chart's time axis as last drawn. */
  #scale: ViolationChart | undefined;
  #fitted = false;
  #closed = false;

  /** go: jumps to an event. beside: returns an extra element to show with a step. */
  constructor(private readonly steps: readonly CounterexampleStep[], run: RunModel, private readonly host: StepListHost, go: (event: number) => void, beside: (step: CounterexampleStep) => HTMLElement | null = () => null) {
    const nodes = new Set(steps.map((s) => s.node));
    fill(this.#list, ...steps.map((s) => {
      const event = run.event(s.event), says = prose(event ? sentence(event, run, false) : s.says, nodes);
      return h("li", {}, h("button", { type: "button", click: () => go(s.event) }, h("time", {}, moment(s.t)), h("span", {}, says), h("span", { class: "odds" })), beside(s));
    }));
    // The list offers the same numbers and targets to screen readers.
    this.#svg.setAttribute("aria-hidden", "true");
    this.#svg.addEventListener("click", (e) => {
      const step = this.#nearest(placeOn(this.#svg, e).x);
      if (step) go(step.event);
    });
  }

  /** seen: the view of the found run; undefined while the figure shows another. */
  update(seen: View | undefined): void {
    // The user's actions may have changed the run.
    const view = seen && this.steps.every((s) => (seen.run.event(s.event)?.t ?? s.t) === s.t) ? seen : undefined;
    const on = view ? this.steps.findLastIndex((s) => s.event <= view.k) : -1, diagram = this.host.diagram.element;
    [...this.#list.children].forEach((li, i) => (i === on ? li.setAttribute("aria-current", "step") : li.removeAttribute("aria-current")));
    // A step stays expanded while one of its continuations is showing.
    if (view) [...this.#list.children].forEach((li, i) => li.classList.toggle("open", i === on));
    const { left, wide } = wellOf(diagram);
    if (view && !this.#fitted) this.#fit(view);
    if (!view || this.#closed || !this.#odds.length || !(wide > 0)) return this.#showChart(false);
    this.#showChart(true);
    chartStyles.on(this.#chart);
    this.#drawing.draw((this.#scale = { left, wide, from: view.from, to: view.to, now: view.t, odds: this.#odds, lost: this.#turningPoint }));
  }

  /** Shows or hides the chart. */
  #showChart(on: boolean): void {
    const { host } = this;
    if (on === (this.#chart.parentElement !== null)) return;
    if (on) host.diagram.element.querySelector("figure")?.after(this.#chart);
    else this.#chart.remove();
    host.redraw();
  }

  /** Fits all steps into the window, once. */
  #fit({ from, to, t }: View): void {
    this.#fitted = true;
    const first = Math.min(t, this.steps[0]?.t ?? t), last = this.steps.at(-1)?.t ?? t, length = Math.max((last - first) / (1 - 2 * margin), to - from);
    if (first >= from && last <= to - margin * (to - from)) return;
    this.host.zoom(length / (to - from), from);
    this.host.pan(first - margin * length - from);
  }

  /** The step closest to x in the chart. Ties go to the later step. */
  #nearest(x: number): CounterexampleStep | undefined {
    if (!this.#scale) return undefined;
    const { left, wide, from, to } = this.#scale, t = from + ((x - left) / wide) * (to - from);
    return this.steps.reduce<CounterexampleStep | undefined>((best, s) => (best && Math.abs(best.t - t) < Math.abs(s.t - t) ? best : s), undefined);
  }

  /** Estimates each step's chance of a violation by sampling, with more samples where it rises most. drawn: called after each update. */
  async weigh(search: Search, drawn: () => void): Promise<void> {
    const { steps } = this, bad: number[] = [], items = [...this.#list.children];
    const count = async (i: number, have: number, of: number): Promise<number> => {
      const { event = 0, t = 0 } = steps[i] ?? {}, more = await search.futures(event, of - have, have + 1), seeds = this.#seeds[i];
      const sum = (bad[i] = (bad[i] ?? 0) + more.bad), odds = items[i]?.querySelector(".odds");
      this.#seeds[i] = { good: seeds?.good || more.good, broken: seeds?.broken || more.broken };
      this.#odds[i] = { t, share: sum / of };
      if (odds) setText(odds, Say.percent(sum / of));
      drawn();
      return sum / of;
    };
    setText(this.#legend, Words.legend);
    setText(this.#sampleNote, Say.futures(coarseSamples));
    for (const i of steps.keys()) await count(i, 0, coarseSamples);
    const rises = bad.map((b, i) => (i ? b - (bad[i - 1] ?? 0) : 0)), at = rises.indexOf(Math.max(...rises));
    // If the chance never rises after the first step, there is no turning point.
    if (at < 1) return;
    const before = await count(at - 1, coarseSamples, fineSamples), after = await count(at, coarseSamples, fineSamples);
    this.#turningPoint = { t: steps[at]?.t ?? 0, share: after, says: Say.lost(before, after) };
    setText(this.#sampleNote, Say.futuresMore(coarseSamples, fineSamples));
    items[at]?.querySelector("button > span")?.append(h("b", { class: "lost" }, `${Say.lost(before, after)}.`, after === 1 ? ` ${Say.notSaved(fineSamples)}` : ""));
    drawn();
  }

  /** Adds buttons to each step for a passing and a failing continuation, where the samples include one. */
  async lead(search: Search, to: (future: Future, good: boolean) => void): Promise<void> {
    for (const [i, { good, broken }] of this.#seeds.entries()) {
      const buttons = h("div", { class: "futures ql-ctl" });
      for (const seed of [good, broken].filter(Boolean)) {
        const future = await search.future(this.steps[i]?.event ?? 0, seed);
        buttons.append(h("button", { type: "button", class: "ql-b", click: () => to(future, seed === good) }, seed === good ? Words.goodFuture : Words.badFuture));
      }
      this.#list.children[i]?.append(buttons);
    }
  }

  close(): void {
    this.#closed = true;
    this.element.remove();
    this.#showChart(false);
  }
}
