// The figure in which a challenge is played, under its rules, with what is left to do and how near one is beside Play. A fresh run
// checks whether the goal is reached, and a miss says what was missed and when.

import type { AttemptVerdict, Challenge as Standing } from "../../base/bridge/schema";
import type { Conductor } from "../../assembly/element/conductor";
import { fill, h } from "../../base/dom/dom";
import { icon } from "../../drawing/draw/icon";
import type { Refused } from "../../model/engine/failures";
import type { OnSeeds } from "../../model/engine/hidden-seeds";
import { Budgets } from "./budgets";
import type { ChallengeAttempts } from "./challenge-attempts";
import { Deadline } from "./deadline";
import { alive, attend, labFor, reveal, revealFigure, type Lab, type Shown } from "./figures";
import { keepInView } from "./keep-in-view";
import { Pauses } from "./pauses";
import type { Settings } from "./settings";
import type { LessonAttempt } from "./stored-attempts";
import { say } from "./words-on-demand";
import * as Say from "../../base/words/challenge-run";
import { Words } from "../../base/words/challenge-run";
import { time } from "../../base/words/numbers";

interface Moment extends Shown {
  readonly challenge?: Standing;
}

/** The parts of a challenge's box that its run writes to. */
export interface ChallengeBox {
  readonly form: HTMLFormElement;
  readonly goals: HTMLElement;
  readonly count: HTMLElement;
  readonly verdict: HTMLElement;
  /** The verdict with the explanations. It moves to the figure. */
  readonly outcome: HTMLElement;
  /** The sample solution. */
  readonly solve: HTMLElement | null;
  tell(how: "won" | "watched" | "missed" | "", ...what: (Node | string)[]): void;
  /** Opens the explanation of a win. */
  explain(): void;
}

export class ChallengeRun {
  readonly #judge = h("button", { type: "button", class: "ql-b", click: () => {
    void this.#judging();
    reveal(this.box.verdict, this.box.form.contains(this.box.verdict) ? "nearest" : "center");
  } }, icon("until"), say("judge"));
  readonly #title = h("b");
  readonly #near = h("p", { class: "ql-near num" });
  readonly #deadline = new Deadline((at) => void this.#lab?.conductor?.show(at));
  readonly #chips = new Budgets((verb) => this.#deed(verb), (verb, button) => this.#lab?.conductor?.offer(verb, button));
  readonly #pauses: Pauses;
  #lab: Lab | undefined;
  #settings: Settings | undefined;
  #standing: Standing | undefined;
  /** Whether a check is in progress. */
  #busy = false;
  /** The last attempt that was checked, so that it is not checked again automatically. */
  #judged = "";
  /** The last attempt that was checked because its run had ended. */
  #judgedAtEnd = "";
  /** The attempt that the verdict on display says has missed the goal. */
  #missed: string | undefined;
  /** The attempt that a replay has found to win, and the event from which its goals are shown as met. */
  #winner: { text: string; did: number; event: number } | undefined;
  /** Whether the figure may still show the run that a start replaces. */
  #leaving = false;
  /** The latest start. Each waits for the one before, so that none of the sample's actions can land in the reader's own run. */
  #starting: Promise<unknown> = Promise.resolve();

  constructor(private readonly box: ChallengeBox, private readonly attempts: ChallengeAttempts) {
    this.#pauses = new Pauses(box.form);
  }

  /** Begins, or begins again. Given a run's lines, it plays those. */
  start(lines: string | undefined, own: boolean): Promise<void> {
    const started = this.#starting.then(() => this.#start(lines, own));
    this.#starting = started.catch(() => undefined);
    return started;
  }

  /** Called when the box shows another verdict. */
  verdictReplaced(): void {
    this.#missed = undefined;
  }

  async #start(lines: string | undefined, own: boolean): Promise<void> {
    const first = !this.#lab, lab = (this.#lab ??= this.#figure());
    if (!lab) return;
    this.#title.textContent = own ? say("yourRun") : Words.sampleRun;
    this.#settings?.reset();
    this.box.verdict.hidden = true;
    this.#judged = this.#judgedAtEnd = "";
    this.#winner = undefined;
    this.#leaving = true;
    const wrong = await this.#begin(lab).finally(() => (this.#leaving = false));
    if (wrong) return this.box.tell("missed", wrong.message);
    this.attempts.own = own;
    const sliders = this.box.form.querySelector<HTMLElement>("[data-settings]");
    if (sliders) {
      sliders.slot = "acts";
      this.#judge.parentElement?.before(sliders);
      const { Settings } = await import("./settings");
      this.#settings ??= new Settings(sliders, () => this.#begin(lab));
      // After a reload, a browser may put the sliders back where the sample solution had them.
      this.#settings.reset();
    }
    if (!lab.contains(document.activeElement)) attend(lab);
    if (first) keepInView(lab, this.#judge, this.#chips.element);
    if (lines !== undefined) await this.#play(lab, lines);
  }

  /** The run from its first moment, with the settings that were chosen. */
  async #begin(lab: Lab, lines = this.#settings?.lines): Promise<Refused | undefined> {
    const conductor = await alive(lab);
    this.#pauses.begin(conductor);
    return conductor.challenge(this.#rules + (this.#settings?.rules ?? ""), lines);
  }

  /** Whether it must also be won on seeds that the reader has not seen. */
  get #many(): boolean {
    return /^seeds /m.test(this.#rules);
  }

  get #rules(): string {
    return this.box.form.querySelector("[data-rules] pre, pre[data-rules]")?.textContent ?? "";
  }

  /** A copy of the figure that the challenge names, with its own tools. */
  #figure(): Lab | undefined {
    const from = labFor(this.box.form);
    if (!from) return undefined;
    const { tools = "", speed = from.getAttribute("speed") ?? "", counters, hide } = this.box.form.dataset;
    const lab = h("quorum-lab" as "div", { controls: "lesson", tools, speed, "data-counters": counters, "data-hide": hide }) as HTMLElement as Lab;
    for (const name of ["scenario", "module", "window", "view", "spans", "clocks", "more"]) {
      const value = from.getAttribute(name);
      if (value !== null) lab.setAttribute(name, value);
    }
    const hasConsoles = /\bconsoles\b/.test(from.getAttribute("view") ?? "");
    if (this.box.form.closest(".ql-task") && !hasConsoles) lab.dataset["layout"] = "column";
    lab.append(from.querySelector('[slot="text"]')?.cloneNode(true) ?? "", this.box.form.querySelector("template")?.content ?? "", h("div", { class: "ql-trial", slot: "acts" }, h("div", {}, this.#near, this.#deadline.element), this.#judge), this.#pauses.element, this.#chips.element);
    lab.addEventListener("ql-stopped", () => {
      if (lab.conductor?.over) void this.#judging();
      else this.#pauses.stopped();
    });
    lab.addEventListener("ql-moment", (e) => this.#moved((e as CustomEvent<Moment>).detail));
    this.box.form.after(h(
      "figure",
      { class: "ql-figure ql-breakout wide ql-tried" },
      h("figcaption", {}, this.#title, h("span", {}, this.box.form.querySelector(".q")?.textContent?.trim() ?? "")),
      lab,
    ));
    // Under a figure that fills the window, a verdict would scroll the picture away.
    const isBesideTask = lab.getBoundingClientRect().left >= this.box.form.getBoundingClientRect().right;
    (isBesideTask ? this.box.goals.parentElement : lab)?.after(this.box.outcome);
    return lab;
  }

  #moved({ challenge, event, t, text }: Moment): void {
    if (!challenge) return;
    this.#standing = challenge;
    this.#show(challenge);
    this.#deadline.show(challenge, event, t);
    if (this.#missed !== undefined && this.#missed !== text && !this.#settings) [this.box.verdict.hidden, this.#missed] = [true, undefined];
    const { reached } = challenge, over = this.#lab?.conductor?.over ?? false, did = `${text} ${reached ?? 0}`;
    this.#pauses.moved(over);
    // A slider keeps the playhead where it is, so settings are checked only on request, or when Play reaches the deadline.
    const due = reached === undefined ? over && !this.#settings && text !== this.#judgedAtEnd : event >= reached && did !== this.#judged;
    if (!due || this.#many || this.#leaving) return;
    if (reached === undefined) this.#judgedAtEnd = text;
    else this.#judged = did;
    void this.#judging();
  }

  #show(standing: Standing): void {
    const { goals, did } = standing, conductor = this.#lab?.conductor, winner = this.#winner;
    const won = winner !== undefined && conductor?.text === winner.text && did === winner.did && conductor.event >= winner.event;
    const named = (text: string): string => this.#named(text);
    fill(this.box.goals, ...goals.map((g) => h("li", { class: won ? "ok" : undefined }, icon(won ? "ok" : "until"), named((won ? g.met : g.near) ?? g.text))));
    // What is missing first is what one plays for.
    this.#near.textContent = named((won ? goals.at(-1)?.met : (goals.find((g) => !g.ok) ?? goals.at(-1))?.near) ?? "");
    const par = Number(this.box.form.dataset["par"] ?? 0);
    this.box.count.textContent = [say("actions", { n: did }), par ? say("par", { n: par }) : ""].filter(Boolean).join("; ");
    this.#chips.show({ ...standing, locked: standing.locked.map(named) });
  }

  #named(text: string): string {
    return this.#lab?.conductor?.named(text) ?? text;
  }

  /** What a verb does, as the page's rules say it. */
  #deed(verb: string): string {
    return this.box.form.querySelector(`[data-verb="${verb}"] b`)?.textContent ?? verb;
  }

  async #judging(): Promise<void> {
    const lab = this.#lab;
    if (!lab || this.#busy) return;
    this.#busy = true;
    const start = this.#starting;
    this.box.tell("", say("judging"));
    let conductor: Conductor, verdict: OnSeeds | undefined, attempt: { text: string; did: number }, record: (ended: OnSeeds) => LessonAttempt;
    try {
      conductor = await alive(lab);
      const seeds = this.#many ? await import("./hidden-seeds") : undefined, cluster = this.#settings?.cluster ?? "";
      attempt = { text: conductor.text, did: this.#standing?.did ?? 0 };
      const finish = this.attempts.check();
      record = ({ reached, actions = "" }) => finish(reached, cluster + actions);
      verdict = await (seeds ? seeds.judged(conductor, this.box.verdict, lab.closest("figure") ?? lab, (missed) => record({ ...missed, reached: false })) : conductor.judge());
    } finally {
      this.#busy = false;
    }
    if (!verdict) return;
    const recorded = record(verdict);
    // After Start over, the attempt counts, but the figure shows another.
    if (start !== this.#starting) return;
    if (!verdict.reached) return this.#miss(verdict, conductor);
    // The check may have run ahead of the playhead, so show the winning moment.
    this.#judged = `${conductor.text} ${verdict.event}`;
    if (conductor.event < verdict.event && this.#same(verdict, conductor)) await conductor.showEvent(verdict.event);
    this.#winner = { ...attempt, event: this.#same(verdict, conductor) ? verdict.event : conductor.event };
    if (this.#standing) this.#show(this.#standing);
    this.#win(verdict, recorded);
  }

  /** Whether a verdict speaks of the run that the figure shows, and not of one with another seed. */
  #same({ seed }: AttemptVerdict, { text }: Conductor): boolean {
    return seed === Number(/\bseed=(\d+)/.exec(text)?.[1] ?? seed);
  }

  #win({ t, says = "" }: AttemptVerdict, { own, actions = 0 }: LessonAttempt): void {
    const reached = [h("b", {}, say("reached", { at: time(t) })), ` ${this.#named(says)} `];
    if (own) this.box.tell("won", ...reached, actions ? Say.used(actions) : "");
    else this.box.tell("watched", ...reached, Words.watched, " ", h("button", { type: "button", class: "ql-link", click: () => void this.#retry() }, Words.solveIt));
    this.box.explain();
    if (this.box.solve) this.box.solve.hidden = false;
  }

  async #retry(): Promise<void> {
    await this.start(undefined, true);
    if (this.#lab) revealFigure(this.#lab, "center");
  }

  #miss(v: AttemptVerdict, conductor: Conductor): void {
    this.box.tell("missed", h("b", {}, say("missed")), ` ${this.#named(v.says ?? v.text)}`);
    this.#missed = conductor.text;
    if (!this.#settings && !conductor.over) this.box.verdict.append(" ", say("stillHere"));
    if (this.box.solve) this.box.solve.hidden = false;
    if (v.event > 0 && this.#same(v, conductor)) {
      // Settings leave no moment to return to, so show the one whose numbers the verdict quotes.
      if (this.#settings) void conductor.showEvent(v.event);
      const see = (): void => {
        void conductor.showEvent(v.event);
        if (this.#lab) revealFigure(this.#lab, "center");
      };
      this.box.verdict.append(" ", h("button", { type: "button", class: "ql-link", click: see }, say("seeNearest")));
    }
  }

  async #play(lab: Lab, lines: string): Promise<void> {
    this.#settings?.take(lines);
    // Node counts need a new start. The other settings are among the lines.
    if (this.#settings?.cluster) await this.#begin(lab, []);
    const conductor = await alive(lab);
    await conductor.script(lines);
    this.#pauses.skip();
    revealFigure(lab, "center");
    conductor.play();
  }
}
