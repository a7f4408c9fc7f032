// The consistency models that the run meets so far, from the strongest to the weakest, with a witness for each violation.

import type { Frame, ModelReport } from "../base/bridge/schema";
import { fill, h } from "../base/dom/dom";
import { LazyStyles } from "../base/dom/lazy-styles";
import { icon } from "../drawing/draw/index";
import { ended, prose } from "../model/engine/sentences";
import type { Session } from "../model/engine/session";
import { moment } from "../model/engine/time";
import { callOf } from "../base/words/call-order";
import { asOf, models, Words } from "../base/words/consistency";
import type { Hands, Part, View } from "../model/view/view";
import css from "../../styles/consistency.css";

const styles = new LazyStyles(css);
const convergence = "reads-converged";

export class ConsistencyModels implements Part {
  readonly element: HTMLElement;
  readonly #note = h("small", {}, Words.hint);
  readonly #body = h("div", {}, h("p", { class: "faint small" }, Words.checking));
  #view: View | undefined;
  #nodes: ReadonlySet<string> = new Set();
  /** The run and event that were last checked, and the reports as JSON. */
  #run = "";
  #k = 0;
  #shown = "";
  #busy = false;
  /** The witness event that the reader jumped to. The reports stay while the playhead is there, although the violation lies ahead. */
  #jump: { readonly to: number; from: number | undefined } | undefined;

  /** close: if given, the panel gets a close button that calls it. */
  constructor(private readonly hands: Pick<Hands, "show">, close?: () => void) {
    this.element = h("section", { class: "ql-p models", role: "group", "aria-label": Words.title, tabindex: "-1" },
      h("h2", { class: "ql-h" }, h("span", {}, Words.title), this.#note,
        close && h("button", { type: "button", class: "ql-b quiet tiny", "aria-label": Words.close, click: close }, icon("close"))),
      this.#body);
  }

  focus(): void {
    this.element.focus();
  }

  /** Checks ahead of time, so that the first render includes the reports. */
  async bring(frame: Frame, session: Session): Promise<void> {
    this.#nodes = new Set(frame.nodes.map((n) => n.id));
    if (!this.#view) await this.#check(session, frame.event);
  }

  update(view: View): void {
    styles.on(this.element);
    this.#view = view;
    this.#nodes = view.nodes;
    const jump = this.#jump;
    if (jump && runKey(view.session) === this.#run && (view.k === jump.to || view.k === jump.from)) {
      if (view.k === jump.to) jump.from = undefined;
      return;
    }
    if (jump) this.#note.textContent = Words.hint;
    this.#jump = undefined;
    void this.#check(view.session, view.k);
  }

  async #check(session: Session, k: number): Promise<void> {
    const run = runKey(session);
    if (this.#busy || (run === this.#run && k === this.#k)) return;
    [this.#busy, this.#run, this.#k] = [true, run, k];
    try {
      let reports: readonly ModelReport[] | undefined;
      while (!reports) ({ models: reports } = await session.engine.ask(session.module, `consistency ${session.id} ${k}\n`));
      this.#render(reports);
    } catch {
      // If an action changed the run in the meantime, the update below checks again.
      if (runKey(session) === run) {
        this.#shown = "";
        fill(this.#body, h("p", { class: "fault" }, Words.failed));
      }
    }
    this.#busy = false;
    if (this.#view) this.update(this.#view);
  }

  #render(reports: readonly ModelReport[]): void {
    const json = JSON.stringify(reports);
    if (json === this.#shown) return;
    this.#shown = json;
    const cells = (label: string, from: number, to: number): HTMLElement[] =>
      [h("h3", { class: "faint" }, label), h("ul", {}, ...reports.slice(from, to).map(cell))];
    fill(this.#body, ...cells(Words.chain, 0, 4), ...cells(Words.sessions, 4, 8),
      ...reports.filter((r) => r.name === convergence || (r.says && !r.implied)).map((r) => this.#finding(r)));
  }

  /** The reason for a verdict, with the operations that show it. */
  #finding(report: ModelReport): HTMLElement {
    const { name, says, witness } = report;
    const finding = h("div", { class: "finding small", "data-finding": name, "data-outcome": verdict(report) === Words.notYet ? "not-yet" : report.outcome },
      h("p", {}, h("b", {}, `${models[name]?.[0] ?? name}: `, h("span", { class: "outcome" }, verdict(report)), ". "),
        prose(sentence(says ?? models[name]?.[1] ?? ""), this.#nodes)));
    if (witness.length) {
      finding.append(h("div", { class: "witness", role: "group", "aria-label": Words.witness },
        ...witness.map((w) => h("button", { type: "button", class: "ql-b tiny", click: () => this.#jumpTo(w.event) }, callOf(w.client, w.call, w.answer)))));
    }
    return finding;
  }

  #jumpTo(event: number): void {
    if (!this.#view) return;
    this.#jump = { to: event, from: this.#view.k };
    this.#note.textContent = asOf(moment(this.#view.session.run.timeOf(this.#k)));
    this.hands.show(event);
  }
}

/** No finite history refutes eventual consistency, so reads that differ have only "not yet" converged. */
function verdict({ name, outcome }: ModelReport): string {
  if (outcome === "violated") return name === convergence ? Words.notYet : Words.violated;
  return outcome === "holds" ? Words.holds : Words.notChecked;
}

function cell(report: ModelReport): HTMLElement {
  const [label, requires] = models[report.name] ?? [report.name, ""];
  const item = h("li", { "data-model": report.name, "data-outcome": report.outcome },
    h("b", {}, label), h("span", { class: "outcome small" }, report.strongest ? h("b", {}, Words.strongest) : verdict(report)),
    h("span", { class: "faint small" }, requires));
  if (report.strongest) item.setAttribute("aria-current", "true");
  return item;
}

const runKey = (session: Session): string => `${session.id} ${session.branch} ${session.run.version}`;

/** Turns the engine's clause into a sentence. Node IDs stay in lower case. */
const sentence = (clause: string): string => ended(clause.replace(/^not checked: /, "").replace(/^[a-z](?!\d)/, (c) => c.toUpperCase()));
