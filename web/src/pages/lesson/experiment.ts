// A lesson's experiment: its chart, and the trials that the worker pool runs on request. Clicking a column shows its result and offers an
// example run.

import type { ExperimentSample } from "../../base/bridge/schema";
import type { Pool } from "../../model/engine/pool";
import { fill, h, setText } from "../../base/dom/dom";
import { Width } from "../../base/dom/width";
import { icon } from "../../drawing/draw/icon";
import { make } from "../../drawing/draw/svg";
import css from "../../../styles/experiment.css";
import { amount, drawCurve, topOf, valueText, type Curve, type Point, type Unit } from "./curve";
import type { AttemptRecord } from "./record";
import { csvOf, svgOf, save } from "./export";
import { runFigure } from "./run-figure";
import { Words } from "../../base/words/experiment";
import * as Say from "../../base/words/experiment";

/** The target duration of one worker request, which bounds how long Stop takes. */
const batchMs = 150;
const firstBatch = 20;
/** The minimum batch size, however slow the machine has been so far. */
const minBatch = 10;
/** Every value gets this fraction of its trials before any gets the rest. With many values, every tenth one goes first. */
const coarse = 0.05;
const tenth = 10;
/** The offset between the seeds of successive reruns. */
const seedStride = 10_000_000;

/** An x value and its results so far. */
interface Counted extends Point {
  readonly cell: Element | null;
  sample: ExperimentSample | undefined;
  busy: boolean;
}

const button = (go: () => void, cls = ""): HTMLButtonElement => h("button", { type: "button", class: `ql-b ${cls}`.trim(), click: go });

class Experiment {
  readonly #name: string;
  readonly #unit: Unit;
  readonly #trials: number;
  readonly #points: Counted[];
  readonly #svg = make("svg", "ql-fig", { role: "group" });
  readonly #width: Width;
  readonly #runButton = button(() => void this.#onRunClick(), "main");
  readonly #progress = h("span", { class: "num" });
  readonly #bar = h("i");
  readonly #status = h("p", { class: "said", role: "status" });
  readonly #detail = h("div", { class: "one", hidden: true });
  readonly #downloads = h("span", { hidden: true });
  #guess: { value: string; is: number } | undefined;
  #chosen: string | undefined;
  #state: "new" | "running" | "stopped" | "over" = "new";
  #round = 0;
  /** The latest measured time per trial, in ms. */
  #msPerTrial = batchMs / firstBatch;
  /** The trials completed since the last start, and when counting began. */
  #since = { trials: 0, at: 0 };

  constructor(private readonly figure: HTMLElement, private readonly record: AttemptRecord, number: number) {
    const { unit, trials } = figure.dataset;
    this.#name = `experiment-${number}`;
    this.#unit = (unit ?? "number") as Unit;
    this.#trials = Number(trials);
    this.#points = [...figure.querySelectorAll<HTMLElement>("tr[data-value]")].map((row) => ({
      value: row.dataset["value"] ?? "",
      published: row.dataset["published"] === undefined ? undefined : Number(row.dataset["published"]),
      cell: row.querySelector("[data-own]"),
      own: undefined, sample: undefined, busy: false, done: 0,
    }));
    const chart = figure.querySelector<HTMLElement>("[data-chart]") ?? figure;
    chart.append(this.#svg);
    this.#svg.setAttribute("aria-label", Say.chart(figure.dataset["measure"] ?? "", figure.dataset["varied"] ?? ""));
    this.#width = new Width(chart, () => this.#draw());
    this.#downloads.append(this.#downloadButton(Words.csv, () => csvOf(this.#points), "csv", "text/csv"), this.#downloadButton(Words.picture, () => svgOf(this.#svg), "svg", "image/svg+xml"));
    const controls = figure.querySelector("[data-controls]");
    controls?.append(h("div", { class: "ql-ctl" }, this.#runButton, h("span", { class: "bar" }, this.#bar), this.#progress, this.#downloads));
    controls?.after(this.#status, this.#detail);
    record.follow(this.#name, () => this.#restoreGuess());
    this.#restoreGuess();
  }

  /** Shows the saved guess, or asks for one. */
  #restoreGuess(): void {
    const { from } = this.figure.dataset, saved = this.record.best(this.#name)?.answer;
    if (from !== undefined) {
      this.#guess = saved === undefined ? undefined : { value: from, is: Number(saved) };
      this.figure.querySelector("[data-guess]")?.remove();
      this.#runButton.parentElement?.before(this.#guessSlider(from));
      if (!this.#needsGuess) this.#lockGuess();
    }
    this.#show();
  }

  get #data(): { varied: string; measure: string; runs: string } {
    const { varied = "", measure = "", runs = "" } = this.figure.dataset;
    return { varied, measure, runs };
  }

  get #curve(): Curve {
    return { ...this.#data, points: this.#points, unit: this.#unit, guess: this.#guess, hidden: this.#needsGuess, chosen: this.#chosen };
  }

  /** Whether the reader has yet to make a guess. */
  get #needsGuess(): boolean {
    return this.#state === "new" && this.figure.dataset["from"] !== undefined && this.record.best(this.#name) === undefined;
  }

  #downloadButton(label: string, text: () => string, extension: string, type: string): HTMLButtonElement {
    const b = button(() => save(text(), `${(this.figure.dataset["experiment"] ?? "").replace("/", "-")}.${extension}`, type), "quiet");
    b.append(label);
    return b;
  }

  /** The slider for the reader's guess. A click on the chart also moves it. */
  #guessSlider(from: string): HTMLElement {
    const top = topOf(this.#curve), output = h("output", {}, this.#guess ? amount(this.#guess.is, this.#unit) : "–");
    const guess = (): void => {
      this.#guess = { value: from, is: Number(range.value) };
      output.value = amount(this.#guess.is, this.#unit);
      this.#draw();
    };
    // A click where the slider already stands is a guess too.
    const range = h("input", { type: "range", class: "ql-slider", min: 0, max: top, step: top / 100, value: top / 2, input: guess, click: guess });
    return h("label", { class: "ql-bound", "data-guess": true }, h("span", {}, Say.guessAt(valueText(from))), range, output);
  }

  /** Removes the slider, leaving the guess visible. */
  #lockGuess(): void {
    this.figure.querySelector("[data-guess] input")?.remove();
  }

  #draw(): void {
    drawCurve(this.#svg, this.#curve, this.#width.told, (value, is) => this.#onColumnClick(value, is));
  }

  #onColumnClick(value: string, is: number): void {
    const range = this.figure.querySelector<HTMLInputElement>("[data-guess] input");
    if (range && this.#needsGuess) {
      range.value = String(is);
      range.dispatchEvent(new Event("input"));
      return;
    }
    this.#chosen = this.#chosen === value ? undefined : value;
    this.#show();
  }

  async #onRunClick(): Promise<void> {
    if (this.#state === "running") {
      this.#state = "stopped";
      return this.#show();
    }
    if (this.#state === "over") this.#reset(this.#round + 1);
    if (this.#needsGuess && this.#guess) this.record.add(this.#name, { own: true, outcome: "none", answer: String(this.#guess.is) });
    this.#lockGuess();
    this.#state = "running";
    this.#status.textContent = "";
    this.#since = { trials: 0, at: 0 };
    this.#show();
    try {
      const { pool } = (await import(__POOL_URL__)) as typeof import("../../model/engine/pool");
      const progressTimer = setInterval(() => this.#state === "running" && pool.coming && setText(this.#progress, Say.fetching(Math.floor((100 * pool.coming.have) / pool.coming.of))), 200);
      try {
        await Promise.all(Array.from({ length: pool.size }, () => this.#work(pool)));
      } finally {
        clearInterval(progressTimer);
      }
      if (this.#points.every((p) => p.done === 1)) this.#state = "over";
    } catch (e) {
      this.#state = "stopped";
      this.#status.textContent = Say.failed((e as Error).message);
    }
    this.#show();
    if (this.#state === "over") this.#status.textContent = this.#verdict();
  }

  #reset(round: number): void {
    this.#round = round;
    for (const p of this.#points) [p.own, p.sample, p.done] = [undefined, undefined, 0];
  }

  /** The next value to sample. Only one worker samples a value at a time, because each request extends the previous sample. */
  #next(): Counted | undefined {
    const rank = (p: Counted): number => (p.done < coarse ? 0 : 2) + (p.done === 0 && this.#points.length > 2 * tenth && this.#points.indexOf(p) % tenth ? 1 : 0) + p.done;
    return this.#points.filter((p) => !p.busy && p.done < 1).sort((a, b) => rank(a) - rank(b))[0];
  }

  /** One worker's loop. */
  async #work(pool: Pool): Promise<void> {
    for (let p = this.#next(); p && this.#state === "running"; p = this.#next()) {
      const had = p.sample?.trials ?? 0, upto = p.done < coarse ? Math.ceil(coarse * this.#trials) : this.#trials, n = Math.min(Math.max(minBatch, Math.round(batchMs / this.#msPerTrial)), upto - had);
      p.busy = true;
      try {
        const first = this.#round * seedStride + had + 1;
        // The round trip includes the page's own work. Counting that would shrink the batches until the run crawls.
        const timed = (ms: number): void => {
          this.#msPerTrial = Math.max(0.001, ms / n);
        };
        const sample = await pool.ask(`part ${this.#points.indexOf(p)} ${first} ${n}\n${this.#body(p)}`, undefined, timed);
        this.#record(p, sample, n);
      } finally {
        p.busy = false;
      }
    }
  }

  #record(p: Counted, sample: ExperimentSample, n: number): void {
    // Ignore the first response's timing, which includes loading the module.
    if (this.#since.at) this.#since.trials += n;
    else this.#since.at = performance.now();
    [p.sample, p.own, p.done] = [sample, sample.measures[0], sample.trials / this.#trials];
    this.#show();
  }

  /** The request body: the value's sample so far, and the experiment. */
  #body({ sample }: Counted): string {
    return `${sample ? `${sample.sum}\n` : ""}----\n${this.figure.querySelector("[data-text]")?.textContent ?? ""}`;
  }

  #show(): void {
    const all = this.#points.length * this.#trials, done = this.#points.reduce((sum, p) => sum + (p.sample?.trials ?? 0), 0), { runs } = this.#data;
    const label = { new: Say.run(all, runs), running: Words.stop, stopped: Words.goOn, over: Words.again }[this.#state];
    if (this.#runButton.textContent !== label) fill(this.#runButton, this.#state === "running" ? null : icon(this.#state === "over" ? "restart" : "play"), label);
    this.#runButton.classList.toggle("main", this.#state === "new" || this.#state === "stopped");
    const { trials, at } = this.#since, rate = this.#state === "running" && trials ? (1000 * trials) / (performance.now() - at) : 0;
    if (done) setText(this.#progress, Say.progress(done, all, rate));
    this.#bar.style.width = `${(100 * done) / all}%`;
    this.#downloads.hidden = !done;
    for (const p of this.#points) if (p.cell) setText(p.cell, p.own ? amount(p.own.value, this.#unit) : "–");
    this.#draw();
    this.#showDetail();
  }

  /** Shows the result for the selected value. */
  #showDetail(): void {
    const p = this.#points.find((q) => q.value === this.#chosen), { measure, runs } = this.#data, unit = this.#unit;
    this.#detail.hidden = !p;
    if (!p) return;
    const at = valueText(p.value), { sample, own } = p;
    let message = p.published === undefined ? "" : Say.publishedOnly(at, amount(p.published, unit));
    if (sample && own) {
      const is = amount(own.value, unit), margin = amount((own.high - own.low) / 2, unit), of = sample.trials - sample.cut;
      message = unit === "share" ? Say.share(at, measure, Math.round((own.value * of) / 1e6), of, runs, is, margin) : Say.median(at, measure, of, runs, is, margin);
      if (sample.cut) message += ` ${Say.cut(sample.cut)}`;
    }
    const told = this.#detail.querySelector("p");
    if (told && this.#detail.dataset["value"] === p.value) setText(told, message);
    else fill(this.#detail, h("p", {}, message), this.#exampleButton(p));
    this.#detail.dataset["value"] = p.value;
    const show = this.#detail.querySelector("button");
    if (show) show.hidden = !sample || (unit === "share" && own?.value === 0);
  }

  #exampleButton(p: Counted): HTMLButtonElement {
    const b = button(() => void this.#openExample(p, b));
    b.append(icon("play"), Words.showOne);
    return b;
  }

  /** Opens one of the counted runs. A worker searches for a matching seed. */
  async #openExample(p: Counted, b: HTMLButtonElement): Promise<void> {
    const { sample } = p;
    if (!sample || b.getAttribute("aria-disabled")) return;
    b.setAttribute("aria-disabled", "true");
    this.#status.textContent = Words.looking;
    let message: string = Words.noneFound;
    try {
      const { pool } = (await import(__POOL_URL__)) as typeof import("../../model/engine/pool"), x = this.#points.indexOf(p), part = Math.ceil(batchMs / this.#msPerTrial);
      for (let had = 0; had < sample.trials; had += part) {
        const one = await pool.ask(`one ${x} 0 ${this.#round * seedStride + had + 1} ${Math.min(part, sample.trials - had)}\n${this.#body({ ...p, sample })}`);
        if (one.scenario === undefined) continue;
        runFigure(this.figure, one.scenario, Say.runOf(valueText(p.value), one.seed ?? ""));
        message = "";
        break;
      }
    } catch (e) {
      message = Say.failed((e as Error).message);
    }
    this.#status.textContent = message;
    b.removeAttribute("aria-disabled");
  }

  /** Compares the final results with the published ones and with the reader's guess. */
  #verdict(): string {
    const unit = this.#unit, both = this.#points.filter((p) => p.published !== undefined && p.own), mismatch = both.find((p) => !p.own?.near);
    const p = mismatch ?? both.find((q) => q.value === this.figure.dataset["from"]) ?? both[Math.floor(both.length / 2)];
    const guess = this.#guess, guessed = this.#points.find((q) => q.value === guess?.value)?.own;
    const parts = guess && guessed ? [Say.guessed(amount(guess.is, unit), valueText(guess.value), amount(guessed.value, unit))] : [];
    if (p?.own && p.published !== undefined) {
      const told = [valueText(p.value), amount(p.published, unit), amount(p.own.value, unit), amount((p.own.high - p.own.low) / 2, unit)] as const;
      parts.push(mismatch ? Say.missed(...told) : Say.allMet(both.length) + Say.met(...told));
    }
    return parts.join(" ");
  }
}

let stylesAdded = false;

export function serveExperiments(article: HTMLElement, record: AttemptRecord): void {
  if (!stylesAdded) {
    const sheet = new CSSStyleSheet();
    sheet.replaceSync(css);
    document.adoptedStyleSheets.push(sheet);
    stylesAdded = true;
  }
  article.querySelectorAll<HTMLElement>("[data-experiment]").forEach((figure, i) => new Experiment(figure, record, i + 1));
}
