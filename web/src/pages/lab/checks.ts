// The list of a lab's checks: runs them, and shows their progress and results.

import type { LabCheck, LabGrades } from "../../base/bridge/schema";
import { fill, h, setAttr, setText } from "../../base/dom/dom";
import { icon } from "../../drawing/draw/icon";
import { grade } from "../../model/engine/grader";
import * as Say from "../../base/words/lab";
import { Words } from "../../base/words/lab";
import { part } from "./page";
import type { Preview } from "./preview";
import type { Source } from "./source";
import { saveScore } from "./scores";

const randomSecret = (): string => [...crypto.getRandomValues(new Uint32Array(4))].map((n) => n.toString(36)).join("");

/** Text with `code` in backticks. */
const withCode = (text: string): (Node | string)[] => text.split("`").map((piece, i) => (i % 2 ? h("code", {}, piece) : piece));

/** The failure that takes the fewest events to show. */
const shortestFailure = (results: readonly LabCheck[]): LabCheck | undefined =>
  results.filter((r) => r.status === "failed" && r.replay).sort((a, b) => a.event - b.event)[0];

/** gateFailed: the first check has failed. Otherwise only the last one, with secret seeds, can be skipped. */
function progressOf({ status, seeds, states, depth }: LabCheck, gateFailed: boolean): string {
  if (status === "pending") return Words.waiting;
  if (status === "skipped") return gateFailed ? Words.skipped : Words.skippedLast;
  if (seeds && states) return Say.both(Say.seeds(seeds), Say.searched(states, depth));
  return states ? Say.searched(states, depth) : seeds ? Say.seeds(seeds) : "";
}

/** One check in the list. */
class Row {
  readonly #sign: Element;
  readonly #progress: Element;
  readonly #details: Element;
  /** How the check works: its number of seeds, a search, or both. */
  readonly #method: string;
  name = "";

  constructor(readonly element: HTMLElement) {
    [this.#sign, , this.#progress, this.#details] = [...element.children] as [Element, Element, Element, Element];
    this.#method = this.#progress.textContent ?? "";
  }

  get status(): string | undefined {
    return this.element.dataset["status"];
  }

  clear(): void {
    delete this.element.dataset["status"];
    setText(this.#progress, this.#method);
    fill(this.#sign);
    fill(this.#details);
  }

  /** details is called when the check has failed. */
  update(result: LabCheck, gateFailed: boolean, details: () => (Node | false)[]): void {
    const { status } = result;
    this.name = result.name;
    setText(this.#progress, progressOf(result, gateFailed) || this.#method);
    if (status === this.status) return;
    this.element.dataset["status"] = status;
    if (status === "passed") {
      fill(this.#sign, icon("ok"), h("span", { class: "ql-vh" }, Words.passed));
      fill(this.#details, Boolean(result.text) && h("p", { class: "advice" }, result.text));
    } else if (status === "failed") {
      fill(this.#sign, icon("no"));
      fill(this.#details, ...details());
    }
  }
}

export class Checks {
  readonly #section = part("checks");
  readonly #rows = [...this.#section.querySelectorAll("li")].map((li) => new Row(li));
  readonly #score = part("score");
  readonly #button = part("grade");
  #running: AbortController | undefined;
  /** The code that the results are for. */
  #code: string | undefined;
  #summary = "";
  #complete = false;
  /** Kept until all checks pass, so that the same code gives the same counterexample. */
  #secret = randomSecret();
  /** Whether the reader has chosen a counterexample, or has stepped, since the checks started. */
  #chosen = false;
  #stepped = false;

  constructor(private readonly lab: string, private readonly source: Source, private readonly preview: Preview, private readonly showCode: () => void) {
    this.#button.addEventListener("click", () => (this.#running ? this.#running.abort() : void this.run()));
    preview.switched = (result) => this.#select(result);
    preview.stepped = () => void (this.#stepped = true);
  }

  /** Marks the results as out of date, or as current again after an undo. */
  edited(): void {
    if (this.#code === undefined) return;
    const stale = this.#code !== this.source.code;
    this.#section.classList.toggle("stale", stale);
    this.#section.classList.toggle("complete", this.#complete && !stale);
    setText(this.#score, stale ? `${Words.outOfDate} ${this.#summary}` : this.#summary);
  }

  async run(): Promise<void> {
    this.#running?.abort();
    const running = (this.#running = new AbortController()), code = (this.#code = this.source.code);
    this.source.checkpoint();
    this.#chosen = this.#stepped = this.#complete = false;
    for (const row of this.#rows) row.clear();
    this.#select(undefined);
    this.#setState(Words.running);
    this.#section.scrollTo({ top: 0 });
    this.#section.scrollIntoView({ block: "nearest" });
    let summary: string;
    try {
      const { points, results } = await grade(code, part("checks-text").textContent ?? "", this.#secret, (grades) => this.#update(grades, code), running.signal);
      const of = results.reduce((sum, r) => sum + r.worth, 0), passed = results.filter((r) => r.status === "passed").length;
      saveScore(this.lab, { points, of });
      summary = Say.summary(passed, results.length, Say.score(points, of));
      this.#complete = passed === results.length;
      if (this.#complete) this.#secret = randomSecret();
      const shortest = shortestFailure(results);
      if (!shortest) this.preview.close();
      else if (!this.#chosen && !this.#stepped) this.#open(shortest, code);
    } catch (e) {
      summary = running.signal.aborted ? Words.stopped : Say.checksFailed((e as Error).message);
    }
    if (this.#running !== running) return;
    this.#running = undefined;
    for (const row of this.#rows) if (row.status === "pending" || row.status === "running") row.clear();
    this.#setState(summary);
  }

  #setState(summary: string): void {
    this.#summary = summary;
    this.#button.classList.toggle("running", this.#running !== undefined);
    setText(this.#button.lastElementChild ?? this.#button, this.#running ? Words.stop : Words.runChecks);
    this.edited();
  }

  #update({ results }: LabGrades, code: string): void {
    for (const [i, result] of results.entries()) this.#rows[i]?.update(result, results[0]?.status === "failed", () => this.#details(result, code));
  }

  #open(result: LabCheck, code: string): void {
    this.showCode();
    void this.preview.open(result, code);
  }

  #details(result: LabCheck, code: string): (Node | false)[] {
    const { text, step, line, suggestions, replay } = result, advice = result.advice || result.summary;
    const goTo = (line: number, label: string): Node => h("button", { type: "button", class: "ql-b", click: () => void this.source.focus(line) }, label);
    const show = (): void => {
      this.#chosen = true;
      this.#open(result, code);
      part("run").scrollIntoView({ block: "nearest" });
    };
    return [
      h("p", {}, h("b", {}, Words.failed), " ", ...withCode(text)),
      Boolean(advice) && h("p", { class: "advice" }, Words.aboutCheck, " ", ...withCode(advice)),
      suggestions.length > 0 && h("p", {}, Words.guesses),
      ...suggestions.map((s) => h("p", { class: "guess" }, goTo(s.line, Say.line(s.line)), h("span", {}, ...withCode(s.reason)))),
      Boolean(step) && h("p", { class: "advice" }, Say.opensAt(step)),
      Boolean(replay || line) && h("p", { class: "actions" },
        Boolean(replay) && h("button", { type: "button", class: "ql-b", click: show }, Words.showCounterexample),
        line > 0 && suggestions.length === 0 && goTo(line, Say.goToLine(line)),
        h("span", { class: "shown" }, Words.shown),
      ),
    ];
  }

  /** Highlights the check whose counterexample the figure shows. */
  #select(result: LabCheck | undefined): void {
    for (const { element, name } of this.#rows) {
      setAttr(element, "aria-current", name === result?.name ? "true" : undefined);
      // Scroll the list, but not the page. The list's heading stays at its top.
      if (name === result?.name) this.#section.scrollTo({ top: element.offsetTop - (this.#section.firstElementChild?.clientHeight ?? 0) });
    }
  }
}
