// Logical clocks on the events of a space-time diagram, and the happened-before relation between two selected events.

import type { RunEvent } from "../base/bridge/schema";
import { fill, h } from "../base/dom/dom";
import { ClockMarks } from "../drawing/draw/clock-marks";
import { icon } from "../drawing/draw/index";
import type { SpaceTimeData } from "../model/view/scene";
import { nameOf } from "../model/engine/names";
import { moment } from "../model/engine/time";
import type { View } from "../model/view/view";
import * as Say from "../base/words/clocks";
import { Words } from "../base/words/clocks";

/** Two selected events, the earlier one first, and the causal chain between them. The chain is empty if they are concurrent. */
interface Pair {
  readonly a: number;
  readonly b: number;
  readonly way: readonly number[];
}

type Highlight = Pick<SpaceTimeData, "chosen" | "causes" | "consequences">;

/** The maximum number of events per request. */
const maxEvents = 2000;

export class Clocks {
  readonly #status = h("span", { role: "status" });
  readonly #close: HTMLElement;
  readonly element: HTMLElement;
  readonly marks = new ClockMarks((k) => this.#clockAt(k));
  /** Keyed by event object, so entries disappear with the events that an action discards. "" for an event without a timestamp. */
  readonly #timestamps = new WeakMap<RunEvent, string>();
  #view: View | undefined;
  #fetching = false;
  #error = "";
  #vectorLegend = "";
  /** The most recently highlighted event. */
  #highlighted: number | undefined;
  #pair: Pair | undefined;
  #pairHighlight: Highlight | undefined;

  /** vector: use vector clocks rather than Lamport clocks. changed: called when a redraw is needed. */
  constructor(private readonly vector: boolean, private readonly changed: () => void) {
    this.#close = h("button", { type: "button", class: "ql-b quiet tiny", "aria-label": Words.letGo, hidden: true }, icon("close"));
    this.element = h("div", {}, this.#status, this.#close);
  }

  /** Replaces the usual causal highlight once two events are selected. */
  get lit(): Highlight | undefined {
    return this.#pairHighlight;
  }

  /** clearHighlight: called by the close button. */
  update(view: View, clearHighlight: () => void): void {
    this.#view = view;
    this.#close.onclick = clearHighlight;
    if (view.lit !== this.#highlighted) void this.#selectPair(view, this.#highlighted, view.lit);
    this.#highlighted = view.lit;
    void this.#fetch(view);
    if (!view.playing) this.#updateStatus(view);
  }

  // ---- timestamps

  #clockAt(k: number): string {
    const seen = this.#view?.run.event(k), e = this.#view?.session.run.event(k);
    // Hidden events must not reveal their timestamps.
    return (seen?.n && e && this.#timestamps.get(e)) || "";
  }

  /** Fetches any missing timestamps for the events in and near the window. */
  async #fetch({ session, from, to, nodes: { names } }: View): Promise<void> {
    const { run } = session, windowLength = to - from, last = Math.min(run.count, run.countAt(to + windowLength));
    let k = run.countAt(from - windowLength) + 1;
    for (; k <= last; k++) {
      const e = run.event(k);
      if (e && !this.#timestamps.has(e)) break;
    }
    if (this.#fetching || k > last || this.#error) return;
    this.#fetching = true;
    const events = run.events.slice(k - 1, Math.min(last, k - 1 + maxEvents));
    try {
      const { nodes, clocks } = await session.engine.ask(session.module, `clocks ${session.id} ${k - 1} ${k - 1 + events.length}\n`);
      for (const e of events) if (e) this.#timestamps.set(e, "");
      const rows = this.#rows(nodes), indexes = rows.map((id) => nodes.indexOf(id));
      this.#vectorLegend = Say.numbersOf(rows.map((id) => names?.[id] ?? id));
      for (const c of clocks) {
        const e = events[c.k - k];
        if (e) this.#timestamps.set(e, this.vector ? indexes.map((i) => c.vector[i]).join(",") : String(c.lamport));
      }
    } catch (why) {
      // Ignore the error if an action changed the run during the request. Otherwise it reports a limit.
      if (run.event(k) === events[0]) this.#error = (why as Error).message;
    }
    this.#fetching = false;
    this.changed();
  }

  /** The nodes in the diagram's row order: clients above servers. */
  #rows(nodes: readonly string[]): string[] {
    const outside = new Set(this.#view?.frame.nodes.filter((n) => n.outside).map((n) => n.id));
    return [...nodes.filter((id) => outside.has(id)), ...nodes.filter((id) => !outside.has(id))];
  }

  // ---- comparing two events

  async #selectPair({ session }: View, previous: number | undefined, current: number | undefined): Promise<void> {
    this.#pair = this.#pairHighlight = undefined;
    if (previous === undefined || current === undefined || !this.#clockAt(previous) || !this.#clockAt(current)) return;
    const a = Math.min(previous, current), b = Math.max(previous, current);
    const { way } = await session.engine.ask(session.module, `way ${session.id} ${a} ${b}\n`).catch(() => ({ way: undefined }));
    if (this.#highlighted !== current || !way) return;
    this.#pair = { a, b, way };
    this.#pairHighlight = { chosen: b, causes: new Set([a, ...way]), consequences: new Set() };
    this.changed();
  }

  #updateStatus(view: View): void {
    const { lit } = view, text = this.#error || this.#sentences(view).filter(Boolean).join(" ");
    this.#close.hidden = lit === undefined;
    if (this.#status.dataset["says"] === text) return;
    this.#status.dataset["says"] = text;
    fill(this.#status, text, lit === undefined ? h("span", { class: "ql-vh" }, ` ${Words.byKeys}`) : null);
  }

  #sentences({ lit, k }: View): string[] {
    const { vector } = this, pair = this.#pair;
    if (pair) {
      const ordered = pair.way.length > 0, say = ordered ? Say.before : Say.concurrent;
      return [say(this.#describe(pair.a), this.#describe(pair.b)), Say.because(vector, ordered)];
    }
    const now = k !== lit && this.#clockAt(k) ? Say.now(this.#describe(k)) : "";
    if (lit === undefined) return [now, Words.choose, vector ? this.#vectorLegend : ""];
    return this.#clockAt(lit) ? [Say.chosen(this.#describe(lit)), Words.another, now] : [Words.noClock];
  }

  #describe(k: number): string {
    const view = this.#view, e = view?.run.event(k);
    return view && e ? Say.eventWith(nameOf(e.n, view.nodes), moment(e.t), this.#clockAt(k)) : "";
  }
}
