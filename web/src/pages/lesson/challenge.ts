// A challenge: make it happen, or say that it can't be done. It is played in a figure of its own, under its rules, with what is
// left to do and how near one is beside Play. Whether it is reached a fresh run judges, and a miss says what was missed and when.

import type { AttemptVerdict, Challenge as Standing } from "../../base/bridge/schema";
import type { Conductor } from "../../assembly/element/conductor";
import { fill, h } from "../../base/dom/dom";
import { icon } from "../../drawing/draw/icon";
import type { Refused } from "../../model/engine/failures";
import type { OnSeeds } from "../../model/engine/hidden-seeds";
import { Budgets } from "./budgets";
import { Deadline } from "./deadline";
import { alive, attend, keepInView, labFor, reveal, revealFigure, type Lab, type Shown } from "./figures";
import type { Notes } from "../page/kept";
import { Pauses } from "./pauses";
import type { Settings } from "./settings";
import { say } from "./words";
import { time } from "../../base/words/numbers";

interface Moment extends Shown {
  readonly challenge?: Standing;
}

const button = (label: string, sign: Parameters<typeof icon>[0] | undefined, go: () => void, look = ""): HTMLButtonElement =>
  h("button", { type: "button", class: `ql-b ${look}`.trim(), click: go }, sign ? icon(sign) : null, label);

export class Challenge {
  readonly #name: string;
  readonly #start = button(say("start"), "play", () => void this.start(), "main");
  readonly #judge = button(say("judge"), "until", () => {
    void this.#judging();
    reveal(this.#verdict, this.form.contains(this.#verdict) ? "nearest" : "center");
  });
  readonly #restart = button(say("startAgain"), "restart", () => void this.start());
  readonly #cant = button(say("cant"), undefined, () => this.#claim());
  readonly #goals = h("ul", { class: "ql-goals", "aria-label": say("goal") });
  readonly #count = h("p", { class: "ql-status num" });
  readonly #near = h("p", { class: "ql-near num" });
  readonly #deadline = new Deadline((at) => void this.#lab?.conductor?.show(at));
  readonly #chips = new Budgets((verb) => this.#deed(verb), (verb, button) => this.#lab?.conductor?.offer(verb, button));
  readonly #verdict = h("div", { class: "ql-verdict", role: "status", tabindex: -1, hidden: true });
  /** What became of it: in the form, or under a figure that is below the form. */
  readonly #outcome = h("div", { class: "ql-outcome" }, this.#verdict);
  readonly #won: HTMLDetailsElement | null;
  readonly #proof: HTMLDetailsElement | null;
  readonly #solve: HTMLDetailsElement | null;
  readonly #pauses: Pauses;
  #lab: Lab | undefined;
  #settings: Settings | undefined;
  #standing: Standing | undefined;
  /** Whether it is being judged. */
  #busy = false;
  /** What was judged last: the same is not judged twice by itself. */
  #judged = "";
  /** The last attempt that was checked because its run had ended. */
  #judgedAtEnd = "";
  /** The attempt that the verdict on display says has missed the goal. */
  #missed: string | undefined;
  /** The attempt that a replay has found to win, and the event from which its goals are shown as met. */
  #winner: { text: string; did: number; event: number } | undefined;
  done: boolean;

  constructor(
    readonly form: HTMLFormElement,
    private readonly notes: Notes,
    private readonly finished: () => void,
  ) {
    this.#name = `challenge-${form.dataset["challenge"] ?? ""}`;
    const details = (name: string): HTMLDetailsElement | null => form.querySelector<HTMLDetailsElement>(`details[data-${name}]`);
    [this.#won, this.#proof, this.#solve] = [details("won"), details("proof"), details("solve")];
    for (const d of [this.#won, this.#proof, this.#solve]) if (d) d.hidden = true;
    this.#pauses = new Pauses(form);
    const place = form.querySelector<HTMLElement>("[data-controls]") ?? form.appendChild(h("div"));
    [this.#restart.hidden, this.#goals.hidden] = [true, true];
    place.append(this.#goals, h("div", { class: "ql-ctl" }, this.#start, this.#restart, this.#cant, this.#count));
    this.#outcome.append(...[this.#won, this.#proof, this.#solve].filter((d) => d !== null));
    form.append(this.#outcome);
    this.#solve?.append(button(say("showRun"), "play", () => void this.#play()));
    form.addEventListener("submit", (e) => e.preventDefault());
    const kept = notes.get(this.#name);
    this.done = kept !== undefined;
    if (kept !== undefined && Number(kept) > 0) this.#count.textContent = say("best", { n: Number(kept) });
  }

  /** Begins, or begins again. */
  async start(): Promise<void> {
    const first = !this.#lab, lab = (this.#lab ??= this.#figure());
    if (!lab) return;
    [this.#start.hidden, this.#restart.hidden, this.#goals.hidden] = [true, false, false];
    this.#settings?.reset();
    this.#verdict.hidden = true;
    this.#judged = this.#judgedAtEnd = "";
    this.#winner = undefined;
    const wrong = await this.#begin(lab);
    if (wrong) return this.#tell("missed", wrong.message);
    const sliders = this.form.querySelector<HTMLElement>("[data-settings]");
    if (sliders) {
      sliders.slot = "acts";
      this.#judge.parentElement?.before(sliders);
      const { Settings } = await import("./settings");
      this.#settings = new Settings(sliders, () => this.#begin(lab));
    }
    if (!lab.contains(document.activeElement)) attend(lab);
    if (first) keepInView(lab, this.#judge, this.#chips.element);
  }

  /** The run from its first moment, with the settings that were chosen. */
  async #begin(lab: Lab): Promise<Refused | undefined> {
    const conductor = await alive(lab);
    this.#pauses.begin(conductor);
    return conductor.challenge(this.#rules + (this.#settings?.rules ?? ""), this.#settings?.lines);
  }

  /** Whether it must also be won on seeds that the reader has not seen. */
  get #many(): boolean {
    return /^seeds /m.test(this.#rules);
  }

  get #rules(): string {
    return this.form.querySelector("[data-rules] pre, pre[data-rules]")?.textContent ?? "";
  }

  /** A copy of the figure that the challenge names, with its own tools. */
  #figure(): Lab | undefined {
    const from = labFor(this.form);
    if (!from) return undefined;
    const { tools = "", speed = from.getAttribute("speed") ?? "", counters, hide } = this.form.dataset;
    const lab = h("quorum-lab" as "div", { controls: "lesson", tools, speed, "data-counters": counters, "data-hide": hide }) as HTMLElement as Lab;
    for (const name of ["scenario", "module", "window", "view", "spans", "clocks", "more"]) {
      const value = from.getAttribute(name);
      if (value !== null) lab.setAttribute(name, value);
    }
    const hasConsoles = /\bconsoles\b/.test(from.getAttribute("view") ?? "");
    if (this.form.closest(".ql-task") && !hasConsoles) lab.dataset["layout"] = "column";
    lab.append(from.querySelector('[slot="text"]')?.cloneNode(true) ?? "", this.form.querySelector("template")?.content ?? "", h("div", { class: "ql-trial", slot: "acts" }, h("div", {}, this.#near, this.#deadline.element), this.#judge), this.#pauses.element, this.#chips.element);
    lab.addEventListener("ql-stopped", () => {
      if (lab.conductor?.over) void this.#judging();
      else this.#pauses.stopped();
    });
    lab.addEventListener("ql-moment", (e) => this.#moved((e as CustomEvent<Moment>).detail));
    this.form.after(h(
      "figure",
      { class: "ql-figure ql-breakout wide ql-tried" },
      h("figcaption", {}, h("b", {}, say("yourRun")), h("span", {}, this.form.querySelector(".q")?.textContent?.trim() ?? "")),
      lab,
    ));
    // Under a figure that fills the window, a verdict would scroll the picture away.
    const isBesideTask = lab.getBoundingClientRect().left >= this.form.getBoundingClientRect().right;
    (isBesideTask ? this.#goals.parentElement : lab)?.after(this.#outcome);
    return lab;
  }

  #moved({ challenge, event, t, text }: Moment): void {
    if (!challenge) return;
    this.#standing = challenge;
    this.#show(challenge);
    this.#deadline.show(challenge, event, t);
    if (this.#missed !== undefined && this.#missed !== text && !this.#settings) [this.#verdict.hidden, this.#missed] = [true, undefined];
    const { reached } = challenge, over = this.#lab?.conductor?.over ?? false, did = `${text} ${reached ?? 0}`;
    this.#pauses.moved(over);
    // A slider keeps the playhead where it is, so settings are judged only when that is asked for, or when Play reaches the deadline.
    const due = reached === undefined ? over && !this.#settings && text !== this.#judgedAtEnd : event >= reached && did !== this.#judged;
    if (!due || this.#many) return;
    if (reached === undefined) this.#judgedAtEnd = text;
    else this.#judged = did;
    void this.#judging();
  }

  #show(standing: Standing): void {
    const { goals, did } = standing, conductor = this.#lab?.conductor, winner = this.#winner;
    const won = winner !== undefined && conductor?.text === winner.text && did === winner.did && conductor.event >= winner.event;
    const named = (text: string): string => this.#named(text);
    fill(this.#goals, ...goals.map((g) => h("li", { class: won ? "ok" : undefined }, icon(won ? "ok" : "until"), named((won ? g.met : g.near) ?? g.text))));
    // What is missing first is what one plays for.
    this.#near.textContent = named((won ? goals.at(-1)?.met : (goals.find((g) => !g.ok) ?? goals.at(-1))?.near) ?? "");
    const par = Number(this.form.dataset["par"] ?? 0);
    this.#count.textContent = [say("actions", { n: did }), par ? say("par", { n: par }) : ""].filter(Boolean).join("; ");
    this.#chips.show(standing);
  }

  #named(text: string): string {
    return this.#lab?.conductor?.named(text) ?? text;
  }

  /** What a verb does, as the page's rules say it. */
  #deed(verb: string): string {
    return this.form.querySelector(`[data-verb="${verb}"] b`)?.textContent ?? verb;
  }

  async #judging(): Promise<void> {
    const lab = this.#lab;
    if (!lab || this.#busy) return;
    this.#busy = true;
    this.#tell("", say("judging"));
    const attempt = { text: lab.conductor?.text ?? "", did: this.#standing?.did ?? 0 }, cluster = this.#settings?.cluster ?? "";
    let conductor: Conductor, verdict: OnSeeds | undefined;
    try {
      conductor = await alive(lab);
      verdict = await (this.#many ? (await import("./hidden-seeds")).judged(conductor, this.#verdict, lab.closest("figure") ?? lab) : conductor.judge());
    } finally {
      this.#busy = false;
    }
    if (!verdict) return;
    if (!verdict.reached) return this.#miss(verdict, conductor);
    this.notes.set(`${this.#name}.attempt`, cluster + (verdict.actions ?? ""));
    // What was judged without being watched is shown, too.
    this.#judged = `${conductor.text} ${verdict.event}`;
    if (conductor.event < verdict.event && this.#same(verdict, conductor)) await conductor.showEvent(verdict.event);
    this.#winner = { ...attempt, event: this.#same(verdict, conductor) ? verdict.event : conductor.event };
    if (this.#standing) this.#show(this.#standing);
    this.#win(verdict);
  }

  /** Whether a verdict speaks of the run that the figure shows, and not of one with another seed. */
  #same({ seed }: AttemptVerdict, { text }: Conductor): boolean {
    return seed === Number(/\bseed=(\d+)/.exec(text)?.[1] ?? seed);
  }

  #win({ t, says = "" }: AttemptVerdict): void {
    const did = this.#standing?.did ?? 0, best = Number(this.notes.get(this.#name) ?? Infinity);
    this.notes.set(this.#name, String(Math.min(best || Infinity, did)));
    this.done = true;
    this.#tell("won", h("b", {}, say("reached", { at: time(t) })), ` ${this.#named(says)} ${did ? say("solved", { n: did }) : ""}`);
    this.#reveal(this.#won);
    if (this.#solve) this.#solve.hidden = false;
    this.finished();
  }

  #miss(v: AttemptVerdict, conductor: Conductor): void {
    this.#tell("missed", h("b", {}, say("missed")), ` ${this.#named(v.says ?? v.text)}`);
    this.#missed = conductor.text;
    if (!this.#settings && !conductor.over) this.#verdict.append(" ", say("stillHere"));
    if (this.#solve) this.#solve.hidden = false;
    if (v.event > 0 && this.#same(v, conductor)) {
      // Settings leave no moment to return to, so show the one whose numbers the verdict quotes.
      if (this.#settings) void conductor.showEvent(v.event);
      const see = (): void => {
        void conductor.showEvent(v.event);
        if (this.#lab) revealFigure(this.#lab, "center");
      };
      this.#verdict.append(" ", h("button", { type: "button", class: "ql-link", click: see }, say("seeNearest")));
    }
  }

  /** The answer that it can't be done: a stored search says whether that is so. */
  #claim(): void {
    if (this.form.dataset["impossible"] !== undefined) {
      this.done = true;
      this.notes.set(this.#name, "0");
      this.#tell("won", h("b", {}, say("proved")));
      this.#reveal(this.#proof);
      this.#reveal(this.#won);
      this.finished();
      return;
    }
    this.#tell("missed", h("b", {}, say("notProved")));
    this.#reveal(this.#solve);
  }

  /** The shortest run known, done in the figure. */
  async #play(): Promise<void> {
    const lines = this.#solve?.querySelector("pre")?.textContent ?? "";
    await this.start();
    if (!this.#lab) return;
    if (this.#settings && /^cluster /m.test(lines)) {
      this.#settings.take(lines);
      await this.#begin(this.#lab);
    }
    const conductor = await alive(this.#lab);
    await conductor.script(lines);
    this.#pauses.skip();
    revealFigure(this.#lab, "center");
    conductor.play();
  }

  #reveal(d: HTMLDetailsElement | null): void {
    if (d) [d.hidden, d.open] = [false, true];
  }

  #tell(how: "won" | "missed" | "", ...what: (Node | string)[]): void {
    [this.#verdict.hidden, this.#missed] = [false, undefined];
    this.#verdict.className = `ql-verdict ${how}`.trim();
    this.#verdict.replaceChildren(...what);
    if (how) attend(this.#verdict);
  }
}
