// A prediction: choose, run, say what was seen; then what was chosen is answered, and the explanation opens. Until a choice is
// made the figure does not play past the moment of decision. Where options have branches of their own, the run that one sees first
// is over, and the chosen branch is run from the moment of decision on.

import type { Conductor } from "../../assembly/element/conductor";
import { h } from "../../base/dom/dom";
import { icon } from "../../drawing/draw/icon";
import { alive, attend, branchOf, handOver, inView, labFor, reveal, revealFigure, type Lab } from "./figures";
import { MoveOn } from "./move-on";
import { Options } from "./options";
import type { AttemptRecord } from "./record";
import { say, told } from "./words";

type Stage = "asked" | "running" | "seen" | "answered";

export class Prediction {
  readonly #ask: Options;
  readonly #saw: Options | undefined;
  readonly #lab: Lab | undefined;
  readonly #explain: HTMLDetailsElement | undefined;
  readonly #run = h("button", { type: "button", class: "ql-b main", click: () => void this.#running() });
  readonly #again = h("button", { type: "button", class: "ql-b quiet", hidden: true, click: () => this.#reset() }, icon("restart"), say("guessAgain"));
  readonly #moveOn = new MoveOn();
  readonly #name: string;
  #stage: Stage = "asked";
  #replaying = false;

  constructor(
    readonly form: HTMLFormElement,
    private readonly record: AttemptRecord,
    /** Called when a figure's gates may have changed. */
    private readonly gates: (lab: Lab) => void,
  ) {
    this.#name = `predict-${form.dataset["predict"] ?? ""}`;
    this.#lab = labFor(form);
    const ask = form.querySelector<HTMLElement>("[data-ask]") ?? form, saw = form.querySelector<HTMLElement>("[data-saw]");
    const see = (at: string, branch?: string): void => void this.#see(at, branch);
    this.#ask = new Options(ask, () => this.#chosen(), see);
    this.#saw = saw ? new Options(saw, () => this.#answer(), see) : undefined;
    if (saw) saw.hidden = true;
    if (this.#saw) this.#saw.controls.hidden = true;
    const next = form.nextElementSibling;
    if (next instanceof HTMLDetailsElement && next.dataset["explains"] !== undefined) this.#explain = next;
    if (this.#explain) this.#explain.hidden = true;
    this.#ask.controls.classList.add("ql-ctl");
    this.#ask.controls.append(this.#run, this.#again, this.#ask.status);
    form.addEventListener("submit", (e) => e.preventDefault());
    for (const id of [this.#name, `${this.#name}-saw`]) record.follow(id, () => {
      if (this.#stage === "running" || this.#stage === "seen") return;
      this.#clear();
      this.#restore();
    });
    this.#restore();
  }

  get lab(): Lab | undefined {
    return this.#lab;
  }

  /** Whether a choice is still to be made. */
  get waits(): boolean {
    return this.#stage === "asked";
  }

  /** Whether it shows its answer. */
  get answered(): boolean {
    return this.#stage === "answered";
  }

  /** Whether it has ever been answered, with its follow-up. */
  get done(): boolean {
    const ids = this.#saw ? [this.#name, `${this.#name}-saw`] : [this.#name];
    return ids.every((id) => this.record.of(id).some((a) => !a.pending));
  }

  /** The moment that its figure may not be seen past now. */
  get gate(): string | undefined {
    if (this.#stage === "answered") return undefined;
    return this.#stage === "asked" ? this.#first : this.form.dataset["until"];
  }

  /** The moment before which its figure is hidden until it is answered, if the past would give the answer away. */
  get floor(): string | undefined {
    return this.form.hasAttribute("data-hide-past") ? this.#first : undefined;
  }

  /** The moment that its figure shows while it asks. */
  get #first(): string | undefined {
    return (this.#branching ? this.#lab?.getAttribute("at") : undefined) ?? this.form.dataset["from"];
  }

  /** The figure's own branch, if a step has taken it to another. */
  get #strayedFrom(): string | undefined {
    const own = this.#lab?.closest("ql-spread") ? branchOf(this.#lab) : undefined;
    return (this.#lab?.conductor?.branch ?? own) === own ? undefined : own;
  }

  get #branching(): boolean {
    return this.#ask.inputs.some((i) => i.dataset["branch"] !== undefined);
  }

  /** The figure has come to the moment of decision, and there is no choice yet. A run that was over from the first is played again. */
  async remind(conductor: Conductor): Promise<void> {
    if (this.#replaying) return;
    if (this.#branching) {
      this.#replaying = true;
      const there = await conductor.playUntil(this.#first ?? "", { from: this.form.dataset["from"] });
      this.#replaying = false;
      if (!there) return;
    }
    conductor.say(say("decide"), say("toQuestion"), () => this.focus());
  }

  /** Brings the keyboard to the question. */
  focus(): void {
    const input = this.#ask.inputs.find((i) => i.checked) ?? this.#ask.inputs[0];
    input?.focus({ preventScroll: true });
    reveal(this.form, "center");
  }

  #chosen(): void {
    this.record.add(this.#name, { ...this.#ask.attempt, outcome: "unknown", pending: true });
    this.#ask.status.textContent = "";
    this.#show();
  }

  async #running(): Promise<void> {
    const lab = this.#lab;
    if (this.#ask.value === undefined) {
      this.#ask.status.textContent = say("chooseFirst");
      this.#ask.inputs[0]?.focus();
      return;
    }
    // Behind a curtain the branch is drawn, and stays.
    const { until, from } = this.form.dataset, branch = lab?.hasAttribute("curtain") ? undefined : (this.#ask.branch ?? this.form.dataset["branch"] ?? this.#strayedFrom);
    if (!lab || until === undefined) return;
    if (this.#stage === "running") return lab.conductor?.arrive();
    if (this.#stage === "asked") this.#stage = "running";
    this.gates(lab);
    handOver(lab, "returned");
    this.#moveOn.withdraw();
    this.#show(true);
    this.#ask.status.textContent = say("running", { at: told(until) });
    revealFigure(lab);
    // A figure that has failed to load must not keep the explanation closed.
    const there = lab.hasAttribute("data-failed") || (await (await alive(lab)).playUntil(until, { branch, from }));
    if (there) this.#arrived(until);
    // Whoever has gone elsewhere may run it again.
    else if (this.#stage === "running") this.#ask.status.textContent = "";
    this.#show();
  }

  #arrived(until: string): void {
    if (this.#stage === "answered") return;
    this.#stage = "seen";
    if (!this.#saw) return this.#answer();
    this.#ask.status.textContent = `${say("arrived", { at: told(until) })} ${say("say")}`;
    this.#saw.element.hidden = false;
    this.form.classList.add("saying");
    if (!this.#attended) return;
    const { element, inputs } = this.#saw;
    this.#moveOn.offer(this.#lab, element, say("toSaw"), () => {
      inputs[0]?.focus({ preventScroll: true });
      reveal(element);
    });
  }

  /** Whoever has read on while the figure ran is not brought back to it. */
  get #attended(): boolean {
    return inView(this.form) || (this.#lab !== undefined && inView(this.#lab));
  }

  #answer(): void {
    const saw = this.#saw;
    this.record.add(this.#name, this.#ask.attempt);
    if (saw) this.record.add(`${this.#name}-saw`, saw.attempt);
    const said = this.#told(), outdone = (id: string, options?: Options): boolean => !!options && !options.isRight && this.record.best(id, options.choices)?.outcome === "right";
    const counts = outdone(this.#name, this.#ask) || outdone(`${this.#name}-saw`, saw);
    this.#ask.status.textContent = [this.#ask.verdict, counts && say("rightCounts"), this.#explain && say("explained")].filter(Boolean).join(" ");
    const result = said ?? this.form;
    this.#moveOn.withdraw();
    if (this.#attended) this.#moveOn.offer(saw ? undefined : this.#lab, result, say("toAnswer"), () => attend(result));
  }

  /** Answers both questions and opens what follows. Gives the answer to what was predicted. */
  #told(): HTMLElement | undefined {
    this.#stage = "answered";
    this.form.classList.remove("saying");
    if (this.#saw) {
      this.#saw.element.hidden = false;
      this.#saw.answer({ mine: say("yourAnswer"), right: say("right") });
    }
    const said = this.#ask.answer({ mine: say("yourGuess"), right: say("right") });
    if (this.#explain) [this.#explain.hidden, this.#explain.open] = [false, true];
    if (this.#lab) this.gates(this.#lab);
    this.#show();
    return said;
  }

  /** Shows the answers that count. */
  #restore(): void {
    const guess = this.record.best(this.#name, this.#ask.choices), saw = this.#saw, seen = saw && this.record.best(`${this.#name}-saw`, saw.choices);
    this.#ask.value = guess?.answer;
    this.#show();
    if (!guess || guess.pending || (saw && !seen)) return;
    if (saw) saw.value = seen?.answer;
    this.#told();
    this.#ask.status.textContent = this.#ask.verdict;
  }

  #clear(): void {
    this.#moveOn.withdraw();
    this.#stage = "asked";
    this.form.classList.remove("saying");
    for (const options of [this.#ask, this.#saw]) options?.reset();
    if (this.#saw) this.#saw.element.hidden = true;
    if (this.#explain) this.#explain.hidden = true;
    this.#ask.status.textContent = "";
    if (this.#lab) this.gates(this.#lab);
  }

  #reset(): void {
    this.#clear();
    const first = this.#first, lab = this.#lab;
    if (lab) handOver(lab, "returned");
    if (first !== undefined) void lab?.conductor?.show(first, lab.hasAttribute("curtain") ? {} : { branch: this.form.dataset["branch"] ?? branchOf(lab) });
    this.#show();
    this.focus();
  }

  async #see(at: string, branch = this.form.dataset["branch"]): Promise<void> {
    const lab = this.#lab;
    if (!lab) return;
    lab.dispatchEvent(new CustomEvent("ql-lift"));
    handOver(lab, "returned");
    revealFigure(lab);
    await (await alive(lab)).show(at, { branch, why: true });
  }

  /** The buttons as the stage has them. */
  #show(onItsWay = false): void {
    const ready = this.#ask.value !== undefined, label = onItsWay ? say("goThere") : this.#stage === "asked" ? say("run") : say("runAgain");
    this.#run.classList.toggle("main", this.#stage === "asked" || this.#stage === "running");
    this.#run.replaceChildren(icon(onItsWay ? "until" : "play"), label);
    if (ready) this.#run.removeAttribute("aria-disabled");
    else this.#run.setAttribute("aria-disabled", "true");
    this.#again.hidden = this.#stage !== "answered";
  }
}
