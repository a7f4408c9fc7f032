// The checks panel: invariants and the scenario's expectations, each with its status and the values behind it.

import type { Harm, Invariant } from "../base/bridge/schema";
import { fill, h, setAttr, setText } from "../base/dom/dom";
import { icon } from "../drawing/draw/index";
import { prose } from "../model/engine/sentences";
import { moment } from "../model/engine/time";
import type { Hands, Part, View } from "../model/view/view";
import { Words } from "../base/words/player";
import * as Say from "../base/words/player";

interface Check {
  ok: boolean;
  /** The result is unknown, or its moment is still to come. */
  open?: boolean | undefined;
  /** The protocol doesn't guarantee this property. */
  free?: boolean;
  /** The setting that waives the guarantee. */
  because?: string | undefined;
  differs?: string | undefined;
  title: string;
  says: string;
  event?: number | undefined;
}

export class Checks implements Part {
  readonly element = h("div", { class: "checks" });
  readonly #harm = section(Words.data);
  readonly #invariants = section(Words.alwaysTrue);
  readonly #notGuaranteed = section(Words.notPromised);
  readonly #expected = section(Words.theScenarioExpects);
  /** The scenario's expectations. They start inside element, and a layout may move them. */
  readonly expectations = this.#expected.element;
  #renderedKey = "";
  /** The highlighted event. */
  #highlighted: number | undefined;

  /** Without the expert tools, the full player lists the violated invariants and a few others. This button shows the rest. */
  readonly #unfold = h("button", { type: "button", class: "as-link basic", "aria-expanded": "false" });

  constructor(private readonly hands: Hands) {
    this.#unfold.addEventListener("click", () => setAttr(this.#unfold, "aria-expanded", String(this.element.classList.toggle("unfolded"))));
    this.element.append(this.#harm.element, this.#invariants.element, this.#notGuaranteed.element, this.#expected.element);
  }

  update(view: View): void {
    this.#highlighted = view.lit;
    const checked = (i: Invariant): Check => ({ ok: i.ok, open: i.unjudged, title: i.title, says: i.says ?? "", event: i.event ?? (i.ok ? undefined : violatingEvent(view)) });
    // The full player has the counters in its scoreboard.
    const { measured: history } = view.frame, harm = view.whole ? [] : (view.frame.harm ?? []).map(counterCheck);
    const invariants = (view.frame.invariants ?? []).map((i): Check => ({ ...checked(i), free: Boolean(i.because), because: i.because, differs: i.differs }));
    const measured = history ? [{ ...checked(history), free: true, because: history.because }] : [];
    const expected = view.session.expectations.map((e): Check => ({ ok: e.ok, open: e.unjudged || (e.ok && (e.event ?? 0) > view.k), title: e.text, says: e.unjudged ? e.got ?? "" : e.ok ? "" : Say.expectedAt(e.line, e.got ?? Words.notSo), event: e.event }));
    const known = invariants.filter((c) => !c.open), open = invariants.length - known.length;
    setText(this.#invariants.note, [known.length && Say.holdAt(known.filter((c) => c.ok).length, known.length, moment(view.t)), open && Say.notChecked(open)].filter(Boolean).join(", "));
    if (view.whole) this.#drawUnfold(known.filter((c) => c.ok).length, known.length, open);
    const key = JSON.stringify([harm, invariants, measured, expected, [...harm, ...invariants, ...measured, ...expected].some((c) => !c.ok && c.event === view.k)]);
    if (key === this.#renderedKey) return;
    this.#renderedKey = key;
    this.#fill(this.#harm, harm, view);
    this.#fill(this.#invariants, [...invariants].sort((a, b) => rank(a) - rank(b)), view);
    this.#fill(this.#notGuaranteed, measured, view);
    this.#fill(this.#expected, expected, view);
    setText(this.#expected.note, Say.met(expected.filter((c) => c.ok && !c.open).length, expected.length));
  }

  #drawUnfold(hold: number, known: number, open: number): void {
    const { note } = this.#invariants;
    setText(this.#unfold, known ? Say.hold(hold, known) : Say.notChecked(open));
    if (this.#unfold.parentNode) return;
    note.classList.add("expert");
    note.after(this.#unfold);
    this.#notGuaranteed.element.classList.add("optional");
    this.#invariants.element.classList.add("invariants");
  }

  #fill(s: Section, checks: readonly Check[], view: View): void {
    s.element.hidden = checks.length === 0;
    fill(s.list, ...checks.map((c) => h(
      "li",
      { class: c.open ? "open" : c.ok ? undefined : c.free ? "harm" : "no" },
      h("span", {}, icon(c.open ? "more" : c.ok ? "ok" : c.free ? "warn" : "crash"), h("span", { class: "ql-vh" }, c.open ? Words.notKnown : c.ok ? Words.holds : c.free ? Words.notSo : Words.broken)),
      h("span", {}, c.ok ? prose(c.title, view.nodes) : h("b", {}, c.title), c.says ? h("small", {}, prose(c.says, view.nodes)) : null, c.because ? h("small", {}, Say.notGuaranteed(c.because)) : null, c.differs ? h("small", {}, c.differs) : null, c.ok ? null : this.#whyButton(c.event, view)),
    )));
  }

  /** A button that jumps to the event and highlights its causes. */
  #whyButton(event: number | undefined, view: View): HTMLElement | null {
    if (!event) return null;
    const go = (): void => {
      this.hands.show(event);
      if (this.#highlighted !== event) this.hands.why(event);
    };
    return h("button", { type: "button", class: "ql-b quiet tiny", click: go }, view.k === event ? Words.why : Words.seeWhy);
  }
}

/** Violated checks come first, and unknown ones last. */
const rank = (c: Check): number => (c.open ? 2 : c.ok ? 1 : 0);

/** A counter as a check. An unmeasured counter gets neither a zero nor a check mark, and a write that is only late gets no warning. */
function counterCheck({ name, title, count, says = "", event }: Harm): Check {
  const late = name === "still-waiting";
  return { ok: !count || late, open: count === undefined || late, free: true, title: Say.harm(title, count ?? Words.notMeasured), says, event };
}

/** The event that caused the violation. It is always the last one, since a violation ends the run. */
function violatingEvent({ run, k }: View): number | undefined {
  return run.event(k)?.bad && k === run.count ? k : undefined;
}

interface Section {
  element: HTMLElement;
  list: HTMLElement;
  note: HTMLElement;
}

function section(title: string): Section {
  const list = h("ul", { class: "ql-inv" }), note = h("small");
  return { element: h("section", { class: "ql-p", role: "group", "aria-label": title }, h("h2", { class: "ql-h" }, h("span", {}, title), note), list), list, note };
}
