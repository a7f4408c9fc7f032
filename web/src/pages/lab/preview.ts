// Keeps the figure in step with the code: reruns the scenario after each edit, says how the run ended, and marks lines in the editor.

import type { ExecutedLine, LabCheck } from "../../base/bridge/schema";
import type { QuorumLab } from "../../assembly/element/quorum-lab";
import { fill, h, setText } from "../../base/dom/dom";
import { SharedText } from "../../assembly/room/shared-text";
import { clusterLine, cutProgram } from "../../model/engine/program";
import * as Say from "../../base/words/lab";
import { Words } from "../../base/words/lab";
import { eachError, type Problem } from "./notes";
import { part } from "./page";
import { Runner, type Moment, type Outcome } from "./runner";
import type { Source } from "./source";

/** The pause in typing after which the scenario reruns, in ms. */
const rerunDelayMs = 100;
/** The same in a room, where each rerun interrupts everyone and is stored. */
const shareDelayMs = 1000;
/** A line that is being typed is rarely valid, so its error waits for this much longer, in ms. */
const errorDelayMs = 500;

/** After this long, in ms, the previous run's verdict gives way to a note that this one is running. */
const slowRunMs = 700;

/** What a lab adds to the reader's code. */
export interface LabParts {
  /** The teacher's code, as a second module. */
  readonly module: string;
  /** The scenario of the normal run. */
  readonly scenario: string;
}

interface Counterexample {
  readonly result: LabCheck;
  /** The code that failed the check. */
  readonly code: string;
}

/** The program in a submission, as lab.Own in Go returns it: without any checks or scenario below it, and ending with a line break. */
const programOf = (code: string): string => `${(code.split(/^====(?: checks)?[ \t]*$/m)[0] ?? "").replace(/\n$/, "")}\n`;

export class Preview {
  /** Called when the figure switches to a check's counterexample, or back. */
  switched: (result: LabCheck | undefined) => void = () => undefined;
  /** Called when the reader steps through the run. */
  stepped: () => void = () => undefined;

  readonly #runner: Runner;
  readonly #shared: SharedText;
  readonly #section = part("run");
  readonly #verdict = part("verdict");
  #counterexample: Counterexample | undefined;
  /** The latest text that the figure took. */
  #ran: string | undefined;
  #timer: ReturnType<typeof setTimeout> | undefined;

  /** Without a lab, the code includes its scenario. */
  constructor(element: QuorumLab, private readonly source: Source, private readonly lab?: LabParts) {
    this.#shared = new SharedText(element, {
      text: () => this.#textOf(lab?.scenario),
      take: (text, displaces) => this.#take(text, displaces),
      overrule: (theirs) => {
        const mine = source.code;
        source.receive(this.#codeOf(theirs), false);
        source.replace(mine, Words.overruled);
        void this.run();
      },
      returned: () => this.#counterexample && this.#switchTo(undefined),
    });
    part("editor").before(this.#shared.element);
    this.#runner = new Runner(element, this.#shared);
    this.#runner.selected = (...selection) => this.#markLines(...selection);
    this.#runner.stepped = () => this.stepped();
    void this.#runner.figure.then((figure) => {
      this.#shared.start();
      figure.beforeInvite = () => this.#showOwnRun();
    });
  }

  edited(): void {
    const { inRoom } = this.#shared;
    // A counterexample is private, and the others should see the edit.
    if (inRoom && this.#counterexample) return this.close();
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => void this.run(), inRoom ? shareDelayMs : rerunDelayMs);
  }

  /** Makes sure that a new room gets the normal run of the code as it is now. */
  async #showOwnRun(): Promise<void> {
    if (this.#shared.inRoom) return;
    if (this.#counterexample) {
      this.#switchTo(undefined);
      await this.run({ event: 0 });
    } else if (this.#shared.unsent) await this.run();
  }

  /** Shows the room's code, which the figure already runs. */
  #take(text: string, displaces: boolean): string {
    if (this.#counterexample) this.#switchTo(undefined);
    this.source.receive(this.#codeOf(text), displaces);
    // This also cancels the rerun that the change of the code has scheduled.
    void this.#await(text, this.#runner.adopt(text), true);
    return this.text;
  }

  /** Shows a failed check's run, at the step to look at. */
  async open(result: LabCheck, code: string): Promise<void> {
    this.#switchTo({ result, code });
    await this.run({ event: result.event });
    if (result.line && code === this.source.code) this.source.reveal([result.line]);
  }

  /** Returns to the normal run. */
  close(): void {
    if (!this.#counterexample) return;
    this.#switchTo(undefined);
    void this.run({ event: 0 });
  }

  #switchTo(counterexample: Counterexample | undefined): void {
    const heading = part("run-heading");
    const back = (): void => {
      this.close();
      heading.focus();
    };
    this.#counterexample = counterexample;
    this.#runner.graded = counterexample !== undefined;
    this.#runner.fromSearch = Boolean(counterexample?.result.states);
    this.#section.classList.toggle("searched", this.#runner.fromSearch);
    setText(heading, counterexample ? Words.counterexample : Words.run);
    fill(part("run-actions"), counterexample && h("button", { type: "button", class: "ql-b quiet", click: back }, Words.normalRun));
    this.switched(counterexample?.result);
  }

  run(moment?: Moment): Promise<void> {
    const text = this.text;
    return this.#await(text, this.#runner.run(text, moment), moment !== undefined);
  }

  /** Reports a run's outcome. prompt: even an error is reported at once. */
  async #await(text: string, running: Promise<Outcome | undefined>, prompt: boolean): Promise<void> {
    clearTimeout(this.#timer);
    const slow = (this.#timer = setTimeout(() => this.#say("dim", Words.running), slowRunMs));
    const outcome = await running;
    clearTimeout(slow);
    if (outcome && outcome.kind !== "refused") this.#ran = text;
    if (this.#timer !== slow) return; // a later edit or run has taken over
    if (!outcome) return this.#say("", ""); // the figure says why
    const report = (): void => this.#report(outcome, text);
    if (!prompt && this.source.focused && (outcome.kind === "refused" || outcome.kind === "error")) this.#timer = setTimeout(report, errorDelayMs);
    else report();
  }

  /** Whether the figure's run is of the code as it is now. */
  get upToDate(): boolean {
    return this.#ran === this.text;
  }

  /** What the figure should run. */
  get text(): string {
    return this.#textOf(this.#counterexample?.result.replay ?? this.lab?.scenario);
  }

  /** The code with a lab's scenario. */
  #textOf(scenario = ""): string {
    const { lab, source: { code } } = this;
    return lab ? `${programOf(code)}${lab.module}====\n${scenario}` : code;
  }

  /** The part of a run's text that belongs in the editor. */
  #codeOf(text: string): string {
    return this.lab ? programOf(text) : text;
  }

  /** Whether a line of the whole text is in the editor. */
  #owns(line: number): boolean {
    return line >= 1 && (!this.lab || line < programOf(this.source.code).split("\n").length);
  }

  #report(outcome: Outcome, text: string): void {
    // Without a class, the engine takes the text for a scenario, and would ask for a built-in protocol.
    const noProgram = outcome.kind === "refused" && !cutProgram(text)[0] && !clusterLine.test(text);
    const problem = outcome.kind !== "passed" && !noProgram && this.#owns(outcome.problem.line) ? outcome.problem : undefined;
    this.source.annotate({ problem, ...(outcome.kind === "refused" && { executed: [], suspect: 0 }) });
    const [tone, verdict] = noProgram ? ["dim", Words.noProgram] : this.#describe(outcome, problem, text);
    this.#section.dataset["outcome"] = outcome.kind;
    this.#say(tone, verdict, problem?.line);
  }

  /** Shows the verdict above the figure. With a line, it leads there. */
  #say(tone: string, verdict: string, line?: number): void {
    this.#verdict.className = tone;
    // The status is announced whenever its content is replaced.
    if (this.#verdict.title === verdict) return;
    this.#verdict.title = verdict;
    fill(this.#verdict, line ? h("button", { type: "button", click: () => void this.source.focus(line) }, verdict) : verdict);
  }

  /** Returns a class and a sentence. own: the outcome's problem, if it is in the editor. */
  #describe(outcome: Outcome, own: Problem | undefined, text: string): [string, string] {
    const shown = this.#counterexample;
    if (outcome.kind === "passed") return ["good", shown ? Words.nowPasses : Words.passes];
    if (outcome.kind === "failed" && this.lab && !shown && this.source.untouched) return ["dim", Words.starterFails];
    const { problem } = outcome, [first, ...others] = own ? eachError(own) : [];
    const said = first ? Say.errorOnLine(first.line, first.text, others.length) : problem.text;
    if (outcome.kind !== "refused") {
      if (shown?.code === this.source.code) return ["fault", Say.failsCheck(shown.result.title)];
      return ["fault", shown && outcome.kind === "failed" ? `${Words.stillFails} ${said}` : said];
    }
    const line = own ? undefined : text.split("\n")[problem.line - 1]?.trim();
    if (shown && line && /^(at \S+ )?(deliver|drop|duplicate|delay|hold|release|fire|choose) /.test(line)) return ["good", Say.cannotHappen(line)];
    return ["fault", `${(line ? Say.cannotRun(line, said) : said).replace(/[^.?]$/, "$&.")} ${Words.lastGoodRun}`];
  }

  #markLines(lines: readonly ExecutedLine[], event: number, text: string, byReader: boolean): void {
    // The line numbers of other code mean nothing in the editor.
    if (text !== this.text) return;
    const shown = this.#counterexample, executed = lines.filter((l) => this.#owns(l.line));
    const suspect = shown?.code === this.source.code && shown.result.event === event ? shown.result.line : 0;
    this.source.annotate({ executed, suspect });
    // The first executed line is the handler's def.
    // In a room, others move the playhead too, which must not scroll the code away from someone who is typing.
    if ((byReader && !(this.#shared.inRoom && this.source.focused)) || suspect) this.source.reveal([suspect, ...executed.map((l) => l.line)].filter(Boolean));
  }
}
