// A run that was found, step by step: as a list that leads to each step, and under the space-time diagram how likely it was from each on
// that it breaks.

import { Dress } from "../dom/dress";
import { fill, h, setText } from "../dom/dom";
import { placeOn } from "../dom/place";
import { LikelyView, type Likely, type Odds } from "../draw/likely";
import { wellOf } from "../draw/spacetime";
import type { RunModel } from "../engine/run";
import { prose, sentence } from "../engine/sentences";
import { moment } from "../engine/time";
import type { Hands, View } from "../figure/view";
import * as Say from "../words/search";
import { Words } from "../words/search";
import type { Future, Hunt, Step } from "./hunt";
import css from "../../styles/likely.css";

export const chartDress = new Dress(css);
/** How many futures are drawn from each step, and from those between which most was lost. */
const few = 25, many = 200;
/** So much of the window stays free before the first step and after the last. */
const margin = 0.08;
/** The height of the chart with its heading, in px. */
const chartHigh = 108;

/** The figure that shows the run, as it is known here. */
export interface Stage extends Pick<Hands, "zoom" | "pan"> {
  readonly diagram: { readonly element: HTMLElement; under: number };
  redraw(): void;
  shown(): View | undefined;
}

export class Story {
  readonly #legend = h("p", { class: "small dim" }, Words.legendGoal);
  readonly #list = h("ol", { "aria-label": Words.story });
  readonly element = h("div", { class: "story" }, this.#legend, this.#list);
  readonly #svg = document.createElementNS("http://www.w3.org/2000/svg", "svg");
  readonly #drawing = new LikelyView(this.#svg, Say.percent);
  readonly #drawn = h("small");
  readonly #chart = h("section", { class: "likely", role: "group", "aria-label": Words.likely }, h("div", { class: "ql-h" }, h("span", {}, Words.likely), this.#drawn), h("figure", { role: "none" }, this.#svg));
  readonly #odds: Odds[] = [];
  /** Of each step, the seeds of a good future and of a bad one. */
  readonly #seeds: { good: number; broken: number }[] = [];
  #lost: Likely["lost"];
  /** Where the chart has time, as it was drawn last. */
  #scale: Likely | undefined;
  #fitted = false;
  #closed = false;

  /** go: leads to an event. beside: what stands with a step besides its sentence. */
  constructor(private readonly steps: readonly Step[], run: RunModel, private readonly stage: Stage, go: (event: number) => void, beside: (step: Step) => HTMLElement | null = () => null) {
    const nodes = new Set(steps.map((s) => s.node));
    fill(this.#list, ...steps.map((s) => {
      const event = run.event(s.event), says = prose(event ? sentence(event, run, false) : s.says, nodes);
      return h("li", {}, h("button", { type: "button", click: () => go(s.event) }, h("time", {}, moment(s.t)), h("span", {}, says), h("span", { class: "odds" })), beside(s));
    }));
    // The list has the same numbers, and leads to the same steps.
    this.#svg.setAttribute("aria-hidden", "true");
    this.#svg.addEventListener("click", (e) => {
      const step = this.#nearest(placeOn(this.#svg, e).x);
      if (step) go(step.event);
    });
  }

  /** seen: the run that is told; undefined while the figure shows another. */
  update(seen: View | undefined): void {
    // A hand may have made another run of it.
    const view = seen && this.steps.every((s) => (seen.run.event(s.event)?.t ?? s.t) === s.t) ? seen : undefined;
    const on = view ? this.steps.findLastIndex((s) => s.event <= view.k) : -1, diagram = this.stage.diagram.element;
    [...this.#list.children].forEach((li, i) => (i === on ? li.setAttribute("aria-current", "step") : li.removeAttribute("aria-current")));
    // While one of its futures is shown a step stays open.
    if (view) [...this.#list.children].forEach((li, i) => li.classList.toggle("open", i === on));
    const { left, wide } = wellOf(diagram);
    if (view && !this.#fitted) this.#fit(view);
    if (!view || this.#closed || !this.#odds.length || !(wide > 0)) return this.#chartShown(false);
    this.#chartShown(true);
    chartDress.on(this.#chart);
    this.#drawing.draw((this.#scale = { left, wide, from: view.from, to: view.to, now: view.t, odds: this.#odds, lost: this.#lost }));
  }

  /** The cluster above makes room for it. */
  #chartShown(on: boolean): void {
    const { stage } = this;
    if (on === (this.#chart.parentElement !== null)) return;
    if (on) stage.diagram.element.querySelector("figure")?.after(this.#chart);
    else this.#chart.remove();
    // In a lesson the figure grows instead.
    stage.diagram.under = on && stage.shown()?.whole ? chartHigh : 0;
    stage.redraw();
  }

  /** Brings all of it into sight, once. */
  #fit({ from, to, t }: View): void {
    this.#fitted = true;
    const first = Math.min(t, this.steps[0]?.t ?? t), last = this.steps.at(-1)?.t ?? t, long = Math.max((last - first) / (1 - 2 * margin), to - from);
    if (first >= from && last <= to - margin * (to - from)) return;
    this.stage.zoom(long / (to - from), from);
    this.stage.pan(first - margin * long - from);
  }

  /** The step that the chart has nearest to a place; of several at one moment the last. */
  #nearest(x: number): Step | undefined {
    if (!this.#scale) return undefined;
    const { left, wide, from, to } = this.#scale, t = from + ((x - left) / wide) * (to - from);
    return this.steps.reduce<Step | undefined>((best, s) => (best && Math.abs(best.t - t) < Math.abs(s.t - t) ? best : s), undefined);
  }

  /** Draws futures: a few from each step, and many where most was lost. drawn: called when there is more to be shown. */
  async weigh(hunt: Hunt, drawn: () => void): Promise<void> {
    const { steps } = this, bad: number[] = [], items = [...this.#list.children];
    const count = async (i: number, have: number, of: number): Promise<number> => {
      const { event = 0, t = 0 } = steps[i] ?? {}, more = await hunt.futures(event, of - have, have + 1), seeds = this.#seeds[i];
      const sum = (bad[i] = (bad[i] ?? 0) + more.bad), odds = items[i]?.querySelector(".odds");
      this.#seeds[i] = { good: seeds?.good || more.good, broken: seeds?.broken || more.broken };
      this.#odds[i] = { t, share: sum / of };
      if (odds) setText(odds, Say.percent(sum / of));
      drawn();
      return sum / of;
    };
    setText(this.#legend, Words.legend);
    setText(this.#drawn, Say.futures(few));
    for (const i of steps.keys()) await count(i, 0, few);
    const rises = bad.map((b, i) => (i ? b - (bad[i - 1] ?? 0) : 0)), at = rises.indexOf(Math.max(...rises));
    // Where it was lost from its first step on, no step is to blame.
    if (at < 1) return;
    const was = await count(at - 1, few, many), is = await count(at, few, many);
    this.#lost = { t: steps[at]?.t ?? 0, share: is, says: Say.lost(was, is) };
    setText(this.#drawn, Say.futuresMore(few, many));
    items[at]?.querySelector("button > span")?.append(h("b", { class: "lost" }, `${Say.lost(was, is)}.`, is === 1 ? ` ${Say.notSaved(many)}` : ""));
    drawn();
  }

  /** Has each step lead to a good future and a bad one, where such were drawn. */
  async lead(hunt: Hunt, to: (future: Future, good: boolean) => void): Promise<void> {
    for (const [i, { good, broken }] of this.#seeds.entries()) {
      const ways = h("div", { class: "futures ql-ctl" });
      for (const seed of [good, broken].filter(Boolean)) {
        const future = await hunt.future(this.steps[i]?.event ?? 0, seed);
        ways.append(h("button", { type: "button", class: "ql-b", click: () => to(future, seed === good) }, seed === good ? Words.goodFuture : Words.badFuture));
      }
      this.#list.children[i]?.append(ways);
    }
  }

  close(): void {
    this.#closed = true;
    this.element.remove();
    this.#chartShown(false);
  }
}
