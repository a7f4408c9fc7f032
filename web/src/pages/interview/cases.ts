// A question in which the reader marks the cases where a claim holds. The answer is checked by simulating each case once for every moment
// at which it can happen.

import type { AttemptVerdict } from "../../base/bridge/schema";
import type { Conductor } from "../../assembly/element/conductor";
import type { QuorumLab } from "../../assembly/element/quorum-lab";
import { fill, h } from "../../base/dom/dom";
import { icon } from "../../drawing/draw/icon";
import { alive, attend, labOf, revealFigure, textOf, type Lab } from "../lesson/figures";
import type { AttemptRecord } from "../lesson/record";
import { Words } from "../../base/words/interview";
import * as Say from "../../base/words/interview";

/** A case: its input control, and the runs that decide it. */
interface Case {
  readonly input: HTMLInputElement;
  readonly label: HTMLElement;
  readonly letter: string;
  readonly lab: Lab | undefined;
  readonly rules: string;
  /** The `at T ACTION` lines of each run. */
  readonly tries: readonly string[];
  readonly why: HTMLElement | null;
}

/** The result of simulating a case. */
interface Outcome {
  readonly is: boolean;
  /** How many of its runs support the result. */
  readonly runs: number;
  /** An example run that shows the result. */
  readonly telling: ExampleRun;
}

/** A run's actions, and the event at which it reached the goal. Without an event, the whole run is the evidence. */
interface ExampleRun {
  readonly lines: string;
  readonly event?: number;
}

/** Events per request, small enough not to block the figure. */
const eventsPerRequest = 2000;

/** Checks an attempt in a fresh simulation. The attempt contains the rules, the actions and the starting scenario. */
async function checkAttempt(conductor: Conductor, attempt: string): Promise<AttemptVerdict | undefined> {
  let response = await conductor.beside(`tried events=${eventsPerRequest}`, attempt);
  while (response && !response.verdict) response = await conductor.beside(`events=${eventsPerRequest}`);
  return response?.verdict;
}

export class Cases {
  readonly #cases: readonly Case[];
  readonly #name: string;
  readonly #submitButton = h("button", { type: "submit", class: "ql-b main" }, icon("until"), Words.tryEach);
  readonly #retryButton = h("button", { type: "button", class: "ql-b quiet", hidden: true, click: () => this.#reset() }, icon("restart"), Words.again);
  readonly #count = h("span", { class: "num dim", "aria-hidden": "true" });
  readonly #status = h("p", { class: "ql-status", role: "status", tabindex: -1 });
  readonly #answers: HTMLElement | null;
  #busy = false;

  constructor(private readonly form: HTMLFormElement, private readonly record: AttemptRecord) {
    this.#name = `cases-${form.dataset["cases"] ?? ""}`;
    this.#answers = form.querySelector<HTMLElement>("[data-answers]");
    if (this.#answers) this.#answers.hidden = true;
    this.#cases = [...form.querySelectorAll<HTMLInputElement>("input[data-tries]")].map((input) => this.#read(input));
    form.querySelector("[data-controls]")?.append(h("div", { class: "ql-ctl" }, this.#submitButton, this.#retryButton, this.#count));
    // Put the result at the top, where reading starts.
    form.querySelector("legend")?.after(this.#status);
    form.addEventListener("submit", (e) => {
      e.preventDefault();
      void this.#submit();
    });
    record.follow(this.#name, () => {
      if (this.#busy) return;
      this.#clear();
      this.#restore();
    });
    this.#restore();
  }

  /** Marks the cases of the attempt that counts. */
  #restore(): void {
    const marked = this.record.best(this.#name)?.answer?.split(" ") ?? [];
    for (const { input, letter } of this.#cases) input.checked = marked.includes(letter);
  }

  #read(input: HTMLInputElement): Case {
    const { figure, tries = "", rules = "" } = input.dataset;
    return {
      input,
      label: input.closest("label") ?? this.form,
      letter: input.value,
      lab: labOf(figure),
      rules,
      tries: tries.split("\n\n"),
      why: this.form.querySelector(`[data-why="${input.value}"]`),
    };
  }

  async #submit(): Promise<void> {
    if (this.#busy) return;
    const marked = this.#cases.filter(({ input }) => input.checked);
    if (!marked.length) {
      this.#status.textContent = Words.first;
      this.#cases[0]?.input.focus();
      return;
    }
    this.#busy = true;
    this.#status.textContent = "";
    this.#submitButton.setAttribute("aria-disabled", "true");
    // Freeze the answers while they are being checked.
    for (const { input } of this.#cases) input.disabled = true;
    try {
      const outcomes = await this.#tryAll();
      const wrong = this.#showResults(outcomes);
      this.record.add(this.#name, { own: true, outcome: wrong ? "wrong" : "right", answer: marked.map(({ letter }) => letter).join(" ") });
    } catch (e) {
      for (const { input } of this.#cases) input.disabled = false;
      this.#status.textContent = (e as Error).message;
    } finally {
      this.#busy = false;
      this.#submitButton.removeAttribute("aria-disabled");
      this.#count.textContent = "";
    }
  }

  async #tryAll(): Promise<Outcome[]> {
    const of = this.#cases.reduce((sum, { tries }) => sum + tries.length, 0), outcomes: Outcome[] = [];
    let n = 0;
    for (const { lab, rules, tries } of this.#cases) {
      const reached: ExampleRun[] = [], missed: ExampleRun[] = [];
      for (const lines of tries) {
        this.#count.textContent = Say.trying(++n, of);
        const verdict = lab && (await checkAttempt(await alive(lab), [rules, lines, textOf(lab)].join("\n----\n")));
        if (verdict?.refused !== undefined) throw new Error(verdict.text);
        if (verdict?.reached) reached.push({ lines, event: verdict.event });
        else missed.push({ lines });
      }
      const is = this.form.dataset["runs"] === "any" ? reached.length > 0 : missed.length === 0, supporting = is ? reached : missed;
      outcomes.push({ is, runs: supporting.length, telling: supporting[0] ?? { lines: "" } });
    }
    return outcomes;
  }

  /** Shows the results, and returns the number of wrong marks. */
  #showResults(outcomes: readonly Outcome[]): number {
    const { so = "", otherwise = "" } = this.form.dataset, single = this.#cases[0]?.input.type === "radio";
    let wrong = 0;
    this.#cases.forEach((one, i) => {
      const { input, label, tries, why } = one, { is, runs, telling } = outcomes[i] ?? { is: false, runs: 0, telling: { lines: "" } };
      input.disabled = true;
      // With checkboxes, each mark is right or wrong. With radio buttons, the correct option is marked.
      const right = single ? is : input.checked === is;
      if (input.checked !== is) wrong++;
      label.classList.toggle("right", right && is);
      label.classList.toggle("wrong", !right && (is || input.checked));
      if (is || input.checked) label.querySelector(".ql-letter")?.replaceChildren(icon(right ? "ok" : "no"));
      const mark = input.checked ? Words.mine : is ? Words.missed : "";
      label.append(h("small", { class: "tag" }, h("b", {}, is ? so : otherwise), ` · ${Say.runs(runs, tries.length)}`, mark && ` · ${mark}`));
      if (!why) return;
      why.querySelector("[data-outcome]")?.remove();
      why.classList.add("ql-why");
      why.querySelector(".see")?.remove();
      why.lastElementChild?.append(" ", h("button", { type: "button", class: "ql-link see", click: () => void this.#playExample(one, telling) }, Words.see));
      label.after(why);
    });
    [this.#submitButton.hidden, this.#retryButton.hidden] = [true, false];
    fill(this.#status, h("b", {}, !wrong ? Words.right : single ? Words.another : Say.wrong(wrong, outcomes.length)));
    attend(this.#status);
    return wrong;
  }

  /** Plays a case's example run in its figure, up to the deciding event. */
  async #playExample({ lab, rules }: Case, { lines, event }: ExampleRun): Promise<void> {
    if (!lab) return;
    const conductor = await alive(lab);
    // Hide the figure's variation controls, which apply only to its own run.
    lab.toggleAttribute("data-asks", true);
    lab.querySelector('[slot="again"]')?.addEventListener("click", () => lab.toggleAttribute("data-asks", false), { once: true });
    await conductor.challenge(rules);
    await conductor.script(lines);
    revealFigure(lab, "center");
    const session = (lab as QuorumLab).figure?.player?.session;
    if (!session) return;
    await session.reach(session.wanted);
    const { run } = session;
    await conductor.playUntil(`${run.timeOf(event ?? run.countAt(session.wanted))}us`);
  }

  #reset(): void {
    this.#clear();
    this.#cases[0]?.input.focus();
  }

  #clear(): void {
    for (const lab of new Set(this.#cases.map((one) => one.lab))) if (lab?.hasAttribute("data-asks")) {
      lab.toggleAttribute("data-asks", false);
      void alive(lab).then((conductor) => conductor.open(textOf(lab), lab.getAttribute("at") ?? ""));
    }
    for (const { input, label, letter, why } of this.#cases) {
      input.disabled = input.checked = false;
      label.classList.remove("right", "wrong");
      label.querySelector(".tag")?.remove();
      label.querySelector(".ql-letter")?.replaceChildren(letter);
      if (why) this.#answers?.append(why);
    }
    [this.#submitButton.hidden, this.#retryButton.hidden] = [false, true];
    this.#status.textContent = "";
  }
}
