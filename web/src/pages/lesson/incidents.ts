// Incidents: finished runs that each contain one fault. The reader sees only what an operator would, and names the cause. Then the full run
// is revealed, and a button leads to the next incident.

import { h } from "../../base/dom/dom";
import { icon } from "../../drawing/draw/icon";
import { alive, attend, revealFigure, type Lab } from "./figures";
import { Options } from "./options";
import type { AttemptRecord } from "./record";
import type { LessonAttempt } from "./stored-attempts";
import * as Say from "../../base/words/incidents";
import { Words } from "../../base/words/incidents";
import { say } from "./words";

class Incidents {
  readonly #runs: readonly HTMLElement[];
  readonly #options: readonly Options[];
  readonly #name: string;
  readonly #submit = h("button", { type: "submit", class: "ql-b main" });
  readonly #restart = h("button", { type: "button", class: "ql-b quiet", click: () => this.#reset() }, icon("restart"), Words.fromTheFirst);
  readonly #count = h("p", { class: "ql-status", role: "status" });
  readonly #figure = h("figure", { class: "ql-figure ql-breakout wide" });
  #lab: Lab | undefined;
  /** The reader's answers in this round. */
  #chosen: string[] = [];
  /** The index of the current incident. */
  #current = 0;

  constructor(private readonly form: HTMLFormElement, private readonly record: AttemptRecord) {
    this.#name = `incidents-${form.dataset["incidents"] ?? ""}`;
    this.#runs = [...form.querySelectorAll<HTMLElement>("[data-run]")];
    this.#options = this.#runs.map((run) => new Options(run, () => this.#show(), (at) => void this.#reveal(at)));
    form.append(h("div", { class: "ql-ctl" }, this.#submit, this.#restart, this.#count));
    form.addEventListener("submit", (e) => {
      e.preventDefault();
      this.#onSubmit();
    });
    for (const i of this.#runs.keys()) record.follow(this.#id(i), () => this.#restore());
    this.#restore();
  }

  #id(i: number): string {
    return `${this.#name}-${i + 1}`;
  }

  get #best(): (LessonAttempt | undefined)[] {
    return this.#options.map((options, i) => this.record.best(this.#id(i), options.choices));
  }

  /** Shows the answers that count. Incidents are asked in order, so it stops at the first without one. */
  #restore(): void {
    const answers = [...this.#best.map((a) => a?.answer), undefined];
    this.#chosen = answers.slice(0, answers.indexOf(undefined)).map(String);
    this.#current = Math.min(this.#chosen.length, this.#runs.length - 1);
    this.#lab = undefined;
    this.#figure.remove();
    for (const options of this.#options) options.reset();
    this.#chosen.forEach((value, i) => this.#answer(i, value));
    this.#show();
  }

  get #answered(): boolean {
    return this.#current < this.#chosen.length;
  }

  #onSubmit(): void {
    const options = this.#options[this.#current];
    if (!this.#lab) return void this.#open();
    if (this.#answered) {
      this.#current++;
      return void this.#open();
    }
    if (options?.value === undefined) {
      this.#count.textContent = say("chooseFirst");
      options?.inputs[0]?.focus();
      return;
    }
    this.#chosen.push(options.value);
    this.record.add(this.#id(this.#current), options.attempt);
    const feedback = this.#answer(this.#current, options.value), see = feedback?.dataset["see"] ?? this.#runs[this.#current]?.querySelector<HTMLElement>("[data-see]")?.dataset["see"];
    this.#show();
    if (see !== undefined) void this.#reveal(see);
    if (feedback) attend(feedback);
  }

  #answer(i: number, value: string): HTMLElement | undefined {
    const options = this.#options[i];
    if (!options) return undefined;
    options.value = value;
    return options.answer({ mine: say("yourAnswer"), right: say("rightAnswer") });
  }

  /** Shows the current incident's run from the operator's viewpoint. */
  async #open(): Promise<void> {
    const run = this.#runs[this.#current], { view = "" } = this.form.dataset;
    if (!run) return;
    const lab = h("quorum-lab" as "div", {
      controls: "lesson", scenario: run.dataset["run"], at: run.dataset["at"], stop: run.dataset["at"], view: `narration ${view}`, tools: "", speed: "1/20", curtain: this.#answered ? undefined : "*",
    }) as HTMLElement as Lab;
    this.#lab = lab;
    this.#figure.replaceChildren(h("figcaption", {}, h("b", {}, Say.incident(this.#current + 1, this.#runs.length))), lab);
    this.form.before(this.#figure);
    this.#show();
    await alive(lab);
    if (lab === this.#lab) revealFigure(lab);
  }

  /** Reveals the full run, at the moment that shows the fault. */
  async #reveal(at: string): Promise<void> {
    if (!this.#lab) await this.#open();
    const lab = this.#lab;
    if (!lab) return;
    const conductor = await alive(lab);
    conductor.veil();
    conductor.gate();
    await conductor.show(at, { why: true });
  }

  #reset(): void {
    this.#chosen = [];
    this.#current = 0;
    for (const options of this.#options) options.reset();
    void this.#open();
  }

  #show(): void {
    const { length } = this.#runs, done = this.#chosen.length, right = this.#options.slice(0, done).filter((o) => o.isRight).length, last = this.#answered && this.#current === length - 1;
    this.#runs.forEach((run, i) => (run.hidden = !this.#lab && !this.#answered ? true : i !== this.#current));
    this.#submit.hidden = last;
    this.#restart.hidden = !last;
    this.#submit.replaceChildren(...(!this.#lab && !this.#answered ? [icon("play"), say("start")] : this.#answered ? [icon("play"), Words.next] : [say("answer")]));
    const enough = Number(this.form.dataset["enough"]);
    const round = done ? `${Say.named(right, done)} ${done < length ? "" : right >= enough ? Words.enough : Say.tooFew(enough)}`.trim() : "";
    const counted = this.#best.filter((a) => a?.outcome === "right").length;
    this.#count.textContent = counted > right ? `${round} ${Say.counted(counted, length)}`.trim() : round;
  }
}

export function serveIncidents(article: HTMLElement, record: AttemptRecord): void {
  for (const form of article.querySelectorAll<HTMLFormElement>("form[data-incidents]")) new Incidents(form, record);
}
