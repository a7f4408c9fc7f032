// The operation history, with a pin at each operation's linearization point. The reader drags the pins, and the protocol's sequential model
// checks whether that order explains every result. It appears under the space-time diagram, on the same time axis, or alone for the whole
// run.

import type { Frame, Linearization } from "../base/bridge/schema";
import { fill, h } from "../base/dom/dom";
import { LazyStyles } from "../base/dom/lazy-styles";
import { Width } from "../base/dom/width";
import { CallsView } from "../drawing/draw/calls";
import { icon } from "../drawing/draw/index";
import { callsBy, type Call } from "../model/engine/calls";
import { ended, prose } from "../model/engine/sentences";
import type { Session } from "../model/engine/session";
import { moment } from "../model/engine/time";
import { Words } from "../base/words/call-order";
import * as Say from "../base/words/call-order";
import { PinDrag } from "./pin-drag";
import { Pins, type Pinned } from "./pins";
import type { Part, View } from "../model/view/view";
import css from "../../styles/calls.css";

const styles = new LazyStyles(css);

/** The maximum number of operations shown at once. */
const maxCalls = 24;

/** Steps for the length of the time axis, so that it is rescaled only when the bars fill it. */
const axisSteps = [1, 1.25, 1.6, 2, 2.5, 3, 4, 5, 6, 8, 10];

function axisLength(length: number): number {
  const magnitude = 10 ** Math.floor(Math.log10(Math.max(1000, length)));
  return magnitude * (axisSteps.find((l) => l * magnitude >= length) ?? 10);
}

export class CallOrder implements Part {
  readonly element: HTMLElement;
  readonly #svg = document.createElementNS("http://www.w3.org/2000/svg", "svg");
  readonly #drawing = new CallsView(this.#svg);
  readonly #sliders = h("div", { class: "ql-vh" });
  readonly #field = h("div", { class: "field" }, this.#sliders);
  readonly #status = h("p", { role: "status" });
  readonly #find = h("button", { type: "button", class: "ql-b", click: () => void this.#findOrder() }, Words.find);
  readonly #width = new Width(this.#field, () => this.#view && this.update(this.#view));
  readonly #pins = new Pins();
  readonly #drag: PinDrag;
  #view: View | undefined;
  #session: Session | undefined;
  #nodes: ReadonlySet<string> = new Set();
  #calls: readonly Call[] = [];
  #callsKey = "";
  /** The cache key of the last order checked. */
  #checkedKey = "";
  #busy = false;
  #unexplained: ReadonlySet<number> = new Set();

  /** close: if given, the panel gets a close button that calls it. */
  constructor(close?: () => void) {
    this.#svg.setAttribute("aria-hidden", "true");
    this.#field.prepend(this.#svg);
    this.#drag = new PinDrag(this.#field, this.#sliders, this.#drawing, this.#pins, () => this.#view && this.update(this.#view));
    this.element = h("section", { class: "ql-p calls", role: "group", "aria-label": Words.title },
      h("h2", { class: "ql-h" }, h("span", {}, Words.title), h("small"), this.#find,
        close && h("button", { type: "button", class: "ql-b quiet tiny", "aria-label": Words.close, click: close }, icon("close"))),
      h("p", { class: "faint small" }, Words.hint),
      this.#field, this.#status);
  }

  focus(): void {
    this.#find.focus();
  }

  /** Checks the order ahead of time, so that the first render includes the verdict. */
  async bring(frame: Frame, session: Session): Promise<void> {
    this.#nodes = new Set(frame.nodes.map((n) => n.id));
    await this.#check(session, frame.event, callsBy(session.run, frame.event));
  }

  update(view: View): void {
    styles.on(this.element);
    this.#view = view;
    this.#nodes = view.nodes;
    const { run, k, t, session } = view, key = `${run.version} ${k}`;
    if (session !== this.#session) {
      this.#session = session;
      this.#pins.clear();
    }
    if (key !== this.#callsKey) [this.#callsKey, this.#calls] = [key, callsBy(run, k)];
    if (!this.#width.px) return;
    const shown = this.#visibleCalls(), pinned = this.#pins.of(shown), from = Math.min(t, ...shown.map((c) => c.from));
    // Stop the axis at the last response, unless an operation is still open.
    const end = shown.some((c) => c.last === Infinity) ? t : Math.max(from, ...shown.map((c) => c.to));
    this.#drawing.draw({
      width: this.#width.px,
      from,
      to: from + axisLength(end - from),
      now: t,
      calls: shown.map((c) => {
        const { at, rank } = pinned.find((p) => p.call === c) as Pinned;
        return { op: c.op, client: c.client, from: c.from, to: c.to, sort: c.sort, call: c.says, answer: c.answer, at, rank, bad: this.#unexplained.has(c.op), held: this.#drag.held === c.op };
      }),
    });
    this.#drag.offer(pinned, (p) => (p.rank ? Say.place(p.rank, pinned.length, moment(p.at)) : Words.noPlace));
    void this.#check(session, k, this.#calls);
  }

  /** The most recent operations, plus any whose results are unexplained. */
  #visibleCalls(): readonly Call[] {
    const all = this.#calls, firstRecent = all.length - maxCalls;
    return firstRecent > 0 ? all.filter((c, i) => i >= firstRecent || this.#unexplained.has(c.op)) : all;
  }

  // ---- checking

  /** Checks the current order, unless it has been checked already. */
  async #check(session: Session, k: number, calls: readonly Call[]): Promise<void> {
    const order = this.#pins.of(calls).filter((p) => p.rank), answers = calls.filter((c) => c.last < Infinity).length;
    const key = `${session.id} ${order.map(({ call }) => `${call.op} ${call.answer ?? ""}`).join()}`;
    if (this.#busy || key === this.#checkedKey) return;
    this.#checkedKey = key;
    // Bulk traffic arrives as totals, without individual operations.
    const summed = session.run.events.some((e, i) => i < k && e.asked);
    if (summed || !answers) {
      this.#setStatus(summed ? Words.masses : calls.length ? Words.unanswered : Words.none);
      return;
    }
    this.#busy = true;
    const { version } = session.run;
    try {
      const { follow } = await session.engine.ask(session.module, `follow ${session.id} ${k} ${order.map((p) => p.call.op).join(" ")}\n`);
      const call = calls.find((c) => c.op === follow.op);
      if (call) this.#setStatus(Say.wrong(call.client, call.says, call.answer ?? "", follow.would), [call.op]);
      else this.#setStatus(Say.explained(answers), [], true);
    } catch {
      // If an action changed the run in the meantime, check again.
      if (session.run.version !== version) this.#checkedKey = "";
    }
    this.#busy = false;
    if (this.#view) this.update(this.#view);
  }

  /** Asks the checker for a valid order and moves the pins to it, or explains why there is none. */
  async #findOrder(): Promise<void> {
    const view = this.#view;
    if (!view || this.#busy) return;
    const { session, k } = view, calls = this.#calls, of = (op: number): Call | undefined => calls.find((c) => c.op === op);
    this.#busy = true;
    try {
      let found: Linearization;
      do {
        ({ order: found } = await session.engine.ask(session.module, `order ${session.id} ${k}\n`));
        if (found.judging) this.#setStatus(Words.judging);
      } while (found.judging);
      const ops = (found.ops ?? []).flatMap((op) => of(op) ?? []), why = ops.length ? ops : [of(found.op ?? 0)].filter((c) => c !== undefined);
      if (found.verdict === "linearizable") {
        this.#pins.arrange(ops, view.t);
        this.#checkedKey = "";
      } else if (found.verdict === "unknown") this.#setStatus(ended(found.says ?? ""));
      else this.#setStatus(Say.impossible(why.map((c) => Say.callOf(c.client, c.says, c.answer))), why.map((c) => c.op));
    } catch {
      this.#checkedKey = "";
    }
    this.#busy = false;
    if (this.#view) this.update(this.#view);
  }

  #setStatus(text: string, bad: readonly number[] = [], good = false): void {
    this.#unexplained = new Set(bad);
    this.#status.className = bad.length ? "fault" : "";
    if (this.#status.dataset["says"] === text) return;
    this.#status.dataset["says"] = text;
    fill(this.#status, good && icon("ok"), good && " ", prose(text, this.#nodes));
  }
}
