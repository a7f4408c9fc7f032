// A challenge's box: make it happen, or say that it can't be done. It shows the reader's best attempt, and what became of the latest one.
// The figure in which it is played loads when it is first needed.

import { fill, h } from "../../base/dom/dom";
import { icon } from "../../drawing/draw/icon";
import { ChallengeAttempts } from "./challenge-attempts";
import type { ChallengeRun } from "./challenge-run";
import { attend } from "./figures";
import type { AttemptRecord } from "./record";
import { say } from "./words";

const button = (label: string, sign: Parameters<typeof icon>[0] | undefined, go: () => void, look = ""): HTMLButtonElement =>
  h("button", { type: "button", class: `ql-b ${look}`.trim(), click: go }, sign ? icon(sign) : null, label);

export class Challenge {
  readonly #attempts: ChallengeAttempts;
  readonly #start = button(say("start"), "play", () => void this.start(), "main");
  readonly #restart = button(say("startAgain"), "restart", () => void this.start());
  readonly #replay = button(say("replayBest"), "play", () => void this.start(this.#attempts.lines));
  readonly #bestText = h("p", { class: "ql-status num" });
  readonly #best = h("div", { class: "ql-ctl ql-best" }, this.#bestText, this.#replay);
  readonly #goals = h("ul", { class: "ql-goals", "aria-label": say("goal") });
  readonly #count = h("p", { class: "ql-status num" });
  readonly #verdict = h("div", { class: "ql-verdict", role: "status", tabindex: -1, hidden: true });
  /** What became of it: in the form, or under a figure that is below the form. */
  readonly #outcome = h("div", { class: "ql-outcome" }, this.#verdict);
  readonly #details: Readonly<Record<"won" | "proof" | "solve", HTMLDetailsElement | null>>;
  #run: ChallengeRun | undefined;

  constructor(private readonly form: HTMLFormElement, record: AttemptRecord) {
    this.#attempts = new ChallengeAttempts(record, `challenge-${form.dataset["challenge"] ?? ""}`, form.dataset["impossible"] !== undefined);
    const details = (name: string): HTMLDetailsElement | null => form.querySelector<HTMLDetailsElement>(`details[data-${name}]`);
    const { solve } = (this.#details = { won: details("won"), proof: details("proof"), solve: details("solve") });
    const all = Object.values(this.#details).filter((d) => d !== null);
    for (const e of [...all, this.#restart, this.#goals]) e.hidden = true;
    const place = form.querySelector<HTMLElement>("[data-controls]") ?? form.appendChild(h("div"));
    place.append(this.#goals, h("div", { class: "ql-ctl" }, this.#start, this.#restart, button(say("cant"), undefined, () => this.#claim()), this.#count), this.#best);
    this.#outcome.append(...all);
    form.append(this.#outcome);
    solve?.append(button(say("showRun"), "play", () => void this.start(solve.querySelector("pre")?.textContent ?? "", false)));
    solve?.addEventListener("toggle", () => solve.open && this.#attempts.shown());
    form.addEventListener("submit", (e) => e.preventDefault());
    record.onChange(() => this.#showBest());
    this.#showBest();
  }

  get done(): boolean {
    return this.#attempts.best !== undefined;
  }

  /** Begins, or begins again. Given a run's lines, it plays those. */
  async start(lines?: string, own = true): Promise<void> {
    const loaded = await import("./challenge-run").catch(() => undefined);
    if (!loaded) return this.#tell("missed", say("figureMissing"));
    [this.#start.hidden, this.#restart.hidden, this.#goals.hidden] = [true, false, false];
    this.#run ??= new loaded.ChallengeRun({
      form: this.form, goals: this.#goals, count: this.#count, verdict: this.#verdict, outcome: this.#outcome, solve: this.#details.solve,
      tell: (how, ...what) => this.#tell(how, ...what), explain: () => this.#reveal("won"),
    }, this.#attempts);
    await this.#run.start(lines, own);
  }

  #showBest(): void {
    const { best, lines, isImpossible } = this.#attempts, n = best?.actions ?? 0;
    [this.#best.hidden, this.#replay.hidden] = [!best, lines === undefined];
    this.#bestText.textContent = !best ? "" : isImpossible ? say("claimed") : n ? say("best", { n }) : say("solvedBefore");
  }

  /** The answer that it can't be done: a stored search says whether that is so. */
  #claim(): void {
    if (this.#attempts.claim()) {
      this.#tell("won", h("b", {}, say("proved")));
      this.#reveal("proof");
      this.#reveal("won");
      return;
    }
    this.#tell("missed", h("b", {}, say("notProved")));
    this.#reveal("solve");
  }

  #reveal(name: "won" | "proof" | "solve"): void {
    const d = this.#details[name];
    if (d) [d.hidden, d.open] = [false, true];
  }

  #tell(how: string, ...what: (Node | string)[]): void {
    this.#run?.verdictReplaced();
    this.#verdict.hidden = false;
    this.#verdict.className = `ql-verdict ${how}`.trim();
    fill(this.#verdict, ...what);
    if (how) attend(this.#verdict);
  }
}
