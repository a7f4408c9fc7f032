// Which values a run can still decide, now and after each pending message or timer. The model checker's worker does the search.

import type { Outlook, Valency, ValencyStep } from "../base/bridge/schema";
import { fill, h, setAttr, setText } from "../base/dom/dom";
import { LazyStyles } from "../base/dom/lazy-styles";
import { icon } from "../drawing/draw/index";
import * as Say from "../base/words/outcomes";
import { Words } from "../base/words/outcomes";
import type { Hands, Part, View } from "../model/view/view";
import css from "../../styles/outcomes.css";

const styles = new LazyStyles(css);
/** The palette's colors, in the order in which values get them. */
const tones = [2, 5, 6, 3, 4, 1];

export class Outcomes implements Part {
  readonly element: HTMLElement;
  readonly #fairness = h("small", { class: "num" });
  readonly #state = h("p", { class: "state", role: "status" }, Words.searching);
  readonly #hint = h("p", { class: "faint small" }, Words.hint);
  readonly #steps = h("ul", { "aria-label": Words.steps, tabindex: 0 });
  /** The values seen so far. Each keeps its color. */
  readonly #values: string[] = [];
  #view: View | undefined;
  /** The state that the list describes, as a key. */
  #shown = "";
  #visible = false;
  #searching = false;
  #acting = false;

  /** close: if given, the panel gets a close button that calls it. */
  constructor(private readonly hands: Pick<Hands, "act" | "point">, close?: () => void) {
    this.element = h("section", { class: "ql-p outcomes", role: "group", "aria-label": Words.title, tabindex: "-1" },
      h("h2", { class: "ql-h" }, h("span", {}, Words.title), this.#fairness,
        close && h("button", { type: "button", class: "ql-b quiet tiny", "aria-label": Words.close, click: close }, icon("close"))),
      this.#state, this.#hint, this.#steps);
    // The model checker is a large download, so wait until the reader can see the panel.
    new IntersectionObserver((entries) => {
      this.#visible = entries.at(-1)?.isIntersecting ?? false;
      void this.#search();
    }, { rootMargin: "200px" }).observe(this.element);
  }

  focus(): void {
    this.element.focus();
  }

  update(view: View): void {
    styles.on(this.element);
    this.#view = view;
    setText(this.#hint, allows(view, "deliver") ? Words.hintActs : Words.hint);
    setAttr(this.#state, "aria-live", view.playing ? "off" : "polite");
    void this.#search();
  }

  /** Searches from the current state. Only one search runs at a time, so playback skips states. */
  async #search(): Promise<void> {
    const view = this.#view;
    if (!view) return;
    const { session, k, t } = view, key = keyOf(view);
    setAttr(this.#steps, "aria-busy", String(this.#acting || key !== this.#shown));
    if (this.#searching || this.#acting || !this.#visible || key === this.#shown) return;
    this.#searching = true;
    let render: () => void;
    try {
      const { text } = await session.ask(`text ${session.id} ${k} ${Math.floor(t)}`);
      const { poolOf } = (await import(__POOL_URL__)) as typeof import("../model/engine/pool");
      const report = await poolOf(view.decl.name).ask(`outcomes\n${text.split(/^----$/m)[0]}`);
      render = () => this.#render(report, view);
    } catch (e) {
      // The pool is bundled separately, so instanceof Refused would fail.
      render = () => this.#fail(e instanceof Error && "refused" in e ? e.message : Words.failed);
    }
    // A result for a run that has since been changed is useless. One for an earlier moment of playback is nearly current.
    if (this.#view && keyOf({ ...this.#view, k }) === key) {
      this.#shown = key;
      render();
    }
    this.#searching = false;
    void this.#search();
  }

  #render(report: Valency, view: View): void {
    const [name, meaning] = Say.state(report, report.limit), root = this.element.getRootNode() as Document | ShadowRoot;
    const focused = [...this.#steps.children].findIndex((li) => li.contains(root.activeElement));
    if (this.#state.textContent !== `${name}: ${meaning}`) fill(this.#state, h("b", {}, `${name}:`), ` ${meaning}`);
    this.#state.classList.remove("fault");
    this.#paint(this.#state, report);
    setText(this.#fairness, Say.fairness(report.deliveries, report.longest));
    this.hands.point(undefined);
    fill(this.#steps, ...report.next.map((s) => h("li", {}, this.#step(s, view))), !report.next.length && h("li", { class: "faint small" }, Words.nothingPending));
    if (focused < 0) return;
    const buttons = this.#steps.querySelectorAll("button");
    (buttons[Math.min(focused, buttons.length - 1)] ?? this.#steps).focus({ preventScroll: true });
  }

  #fail(why: string): void {
    fill(this.#state, why);
    this.#state.classList.add("fault");
    this.#paint(this.#state, { open: [], unknown: [], decided: false });
    fill(this.#fairness);
    fill(this.#steps);
  }

  #step(step: ValencyStep, view: View): HTMLElement {
    const { line, node, from, kind = "", label, waited = 0 } = step, [verb = "", id = ""] = line.split(" ");
    const name = from ? `${kind}${label ? ` ${label}` : ""}` : Words.timeout, outcome = Say.leaves(step);
    const content = [
      h("b", { class: "what" }, name),
      h("b", { class: "leaves" }, outcome),
      h("span", {}, from ? Say.route(from, node) : Say.at(node), step.inert && `, ${Words.ignored}`),
      h("span", { class: "num" }, from && Say.waited(waited)),
    ];
    const e = allows(view, verb)
      ? h("button", { type: "button", "aria-label": from ? Say.deliver(name, from, node, waited, outcome) : Say.fire(node, outcome), click: () => void this.#take(line) }, ...content)
      : h("div", {}, ...content);
    e.classList.add("step");
    e.dataset["line"] = line;
    this.#paint(e, step);
    e.addEventListener("pointerenter", () => this.hands.point(from ? { kind: "message", id } : { kind: "node", id: node }));
    e.addEventListener("pointerleave", () => this.hands.point(undefined));
    return e;
  }

  /** Gives an element one stripe for each open value. */
  #paint(e: HTMLElement, { open, unknown }: Outlook): void {
    const colors = open.map((value) => {
      if (!this.#values.includes(value)) this.#values.push(value);
      return `var(--ql-e${tones[this.#values.indexOf(value) % tones.length]})`;
    });
    const stops = colors.map((color, i) => `${color} ${(100 * i) / colors.length}% ${(100 * (i + 1)) / colors.length}%`);
    e.style.setProperty("--stripes", stops.length ? `linear-gradient(${stops.join(", ")})` : "none");
    e.style.setProperty("--tone", colors[0] ?? "var(--ql-edge)");
    e.dataset["valency"] = open.length > 1 ? "bivalent" : unknown.length ? "unknown" : open.length ? "univalent" : "none";
  }

  /** Takes a step, unless the list describes an earlier state, as it does during a double click. */
  async #take(line: string): Promise<void> {
    if (this.#acting || !this.#view || keyOf(this.#view) !== this.#shown) return;
    this.#acting = true;
    setAttr(this.#steps, "aria-busy", "true");
    try {
      await this.hands.act(line);
    } finally {
      this.#acting = false;
      void this.#search();
    }
  }
}

const keyOf = ({ session, k }: View): string => `${session.id} ${session.branch} ${session.edits} ${k}`;

const allows = ({ tools }: View, verb: string): boolean => tools?.has(verb) ?? true;
