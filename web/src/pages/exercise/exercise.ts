// The panel of a design exercise, which the canvas loads for /design?exercise=NAME.

import css from "../../../styles/exercise.css";
import { assignmentId, offerHandIn } from "../assignments/student/work";
import type { DesignHost } from "../design/host";
import { fill, h, setText } from "../../base/dom/dom";
import { LazyStyles } from "../../base/dom/lazy-styles";
import { Notes, progress } from "../page/kept";
import * as Say from "../../base/words/exercise";
import { Words } from "../../base/words/exercise";
import { content, type Content } from "./content";
import { grade, type Grade } from "../grading/exercise";
import { prose, runItem, targetRows } from "./results";
import { designWork } from "./work";

const styles = new LazyStyles(css);

/** The name under which progress is saved. server/internal/pages/interview.go has the same. */
const storageKey = (name: string): string => `design/${name}`;

const button = (label: string, click: () => void, look = ""): HTMLButtonElement => h("button", { type: "button", class: `ql-b ${look}`, click }, label);

const allExercises = (): HTMLElement => h("a", { href: "/interview#design-exercises" }, Words.all);

class Panel {
  readonly #notes: Notes;
  readonly #targets = h("tbody");
  readonly #runs = h("ol", { class: "runs", "aria-label": Words.runs });
  readonly #adjustments = h("ul", { class: "notes" });
  readonly #status = h("p", { class: "status", role: "status" });
  readonly #button = button(Words.grade, () => (this.#grading ? this.#grading.abort() : void this.#grade()), "main");
  readonly #brief = h("details", { open: true });
  readonly #reference = h("details");
  #grading: AbortController | undefined;
  /** The design that the results are about. failure: what the status says, unless it has passed. */
  #graded: { text: string; runs: number; failure?: string | undefined; grade?: "passed" | "failed" } | undefined;

  constructor(private readonly element: HTMLElement, private readonly name: string, private readonly exercise: Content, private readonly host: DesignHost) {
    this.#notes = new Notes(storageKey(name));
    this.#notes.seen();
  }

  async start(): Promise<void> {
    const { open } = this.host, { start, reference } = this.exercise;
    await open.begin(start, reference);
    this.#draw();
    open.listeners.add(() => this.#showVerdict());
    offerHandIn(designWork(this.name, start, open));
  }

  #draw(): void {
    const { title, brief, targets, discussion, start, reference } = this.exercise, { open } = this.host;
    fill(this.#brief, h("summary", {}, Words.brief), ...brief);
    // The discussion gives the answer away too.
    const assigned = assignmentId() !== undefined, offersAnswer = !assigned && discussion.length > 0;
    fill(this.#reference, h("summary", {}, reference ? Words.reference : Words.discussion), ...discussion,
      reference !== undefined && button(Words.loadReference, () => void open.openText(reference, "reference")));
    fill(this.#targets, ...targetRows(targets, undefined));
    setText(this.#status, progress(storageKey(this.name)).done ? Words.passedBefore : Words.ready);
    fill(this.element, h("section", { class: "ql-exercise-panel", "aria-label": title },
      h("header", {}, h("h2", {}, title), allExercises()),
      h("div", { class: "act" }, this.#button, this.#status),
      this.#brief,
      h("table", {}, h("thead", {}, h("tr", {}, ...[Words.target, Words.limit, Words.worst].map((label) => h("th", { scope: "col" }, label)))), this.#targets),
      this.#runs,
      this.#adjustments,
      this.#hints(),
      offersAnswer && this.#reference,
      h("details", {}, h("summary", {}, Words.method), prose("p", Words.methodFixed), prose("p", Words.methodFaults), !assigned && prose("p", Words.methodKept)),
      h("div", { class: "drafts" }, this.host.versionsButton(), button(Words.startOver, () => void this.#startOver(start))),
    ));
  }

  async #startOver(start: string): Promise<void> {
    const { open } = this.host;
    if (open.source && open.source !== "room") await open.openOwn();
    await open.replace(start);
  }

  /** Reveals one hint at a time. */
  #hints(): HTMLElement | false {
    const [first, ...rest] = this.exercise.hints, list = h("ol", { class: "hints" }, h("li", {}, first));
    const more = button(Words.nextHint, () => {
      const hint = list.appendChild(h("li", {}, rest.shift()));
      more.hidden = rest.length === 0;
      hint.tabIndex = -1;
      hint.focus();
    });
    return first !== undefined && h("details", {}, h("summary", {}, Words.hints), list, rest.length > 0 && more);
  }

  async #grade(): Promise<void> {
    const { open } = this.host, grading = (this.#grading = new AbortController());
    await open.settled();
    const { text, own } = open;
    open.draft.checkpoint();
    this.#graded = undefined;
    // The results need the brief's room.
    this.#brief.open = false;
    this.host.setGrade(undefined);
    this.#show(undefined);
    setText(this.#button, Words.cancel);
    this.#say(Words.starting);
    try {
      const { runs } = await grade(this.name, text, (g) => this.#grading === grading && this.#show(g), grading.signal, { spec: this.exercise.spec });
      const failed = runs.filter((r) => !r.result?.passed).length;
      this.#graded = { text, runs: runs.length, failure: failed ? Say.failed(failed, runs.length) : undefined, grade: failed ? "failed" : "passed" };
      if (!failed) this.#reference.open = true;
      if (!failed && own) this.#notes.done();
    } catch (e) {
      const { message, refused, line = 0 } = e as Error & { refused?: boolean; line?: number };
      this.#show(undefined);
      if (grading.signal.aborted) this.#say(Words.canceled);
      else this.#graded = { text, runs: 0, failure: refused ? Say.ungradable(line, message) : Say.broken(message) };
      grading.abort();
    }
    this.#grading = undefined;
    setText(this.#button, Words.grade);
    this.#showVerdict();
  }

  /** Shows the results so far. A run's item is replaced only when its result arrives, so that the reader can use the finished ones. */
  #show(g: Grade | undefined): void {
    const { targets } = this.exercise, runs = g?.runs ?? [];
    fill(this.#targets, ...targetRows(targets, g));
    fill(this.#adjustments, ...(g?.notes ?? []).map((note) => prose("li", note)));
    if (!g) return fill(this.#runs);
    for (const [i, { title, result }] of runs.entries()) {
      const old = this.#runs.children[i], item = runItem(title, result, targets, (text) => this.host.preview(text, Say.previewing(title)));
      if (!old) this.#runs.append(item);
      else if (old.className !== item.className) old.replaceWith(item);
    }
    this.#say(Say.progress(runs.filter((r) => r.result).length, runs.length));
  }

  #showVerdict(): void {
    if (!this.#graded) return;
    const { text, runs, failure, grade: outcome } = this.#graded, { open } = this.host;
    this.host.setGrade(text === open.text ? outcome : undefined);
    if (text !== open.text) this.#say(Words.changed);
    else if (failure) this.#say(failure, "missed");
    else if (!open.own) this.#say(open.fromReference ? Words.referencePassed : Words.otherPassed, "met");
    else {
      this.#say(Say.passed(runs), "met");
      // The student may have made the design theirs after its grade.
      this.#notes.done();
    }
  }

  #say(text: string, tone = ""): void {
    this.#status.dataset["tone"] = tone;
    fill(this.#status, ...prose("p", text).childNodes);
  }
}

/** Shows an exercise in an element. A student without a design gets its starting text. */
export async function mount(element: HTMLElement, name: string, host: DesignHost): Promise<void> {
  styles.on(element);
  const notice = (...nodes: (Node | string | false)[]): void => fill(element, h("section", { class: "ql-exercise-panel" }, ...nodes));
  notice(h("p", { role: "status" }, Words.loading));
  try {
    await new Panel(element, name, await content(name), host).start();
  } catch (e) {
    const { message, refused } = e as Error & { refused?: boolean };
    notice(h("p", { class: "fault", role: "alert" }, Say.unavailable(message)), refused ? allExercises() : button(Words.tryAgain, () => void mount(element, name, host)));
  }
}
