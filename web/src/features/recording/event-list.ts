// A recording's events as a list, with every message's detail and the hosts' logs. It follows the playhead, and selecting a row moves it.

import { fill, h, setAttr } from "../../base/dom/dom";
import type { Part, View } from "../../model/view/view";
import { number } from "../../base/words/numbers";
import { Words } from "../../base/words/recording";
import * as Say from "../../base/words/recording";
import { EventFilter } from "./event-filter";
import { linesOf, timestamp, type Line } from "./lines";

/** How many rows are drawn on each side of the playhead, and added on request. A run can have 200,000 events. */
const pageSize = 60;

function marked(text: string, pattern: RegExp | undefined): (Node | string)[] {
  return pattern ? text.split(pattern).map((part, i) => (i % 2 ? h("mark", {}, part) : part)) : [text];
}

function lineElement({ kind, verb, name, text, note, lost }: Line, pattern: RegExp | undefined): HTMLElement {
  return h("p", { class: `is-${kind}${lost ? " is-lost" : ""}` }, h("i", {}, verb), " ", h("span", {},
    name && h("b", {}, ...marked(name, pattern), " "), text && h("bdi", {}, ...marked(text, pattern), " "), note && h("small", {}, note)));
}

export class EventList implements Part {
  readonly filter = new EventFilter(() => this.#view && this.update(this.#view));
  readonly element = h("div", { class: "event-list" });
  #view: View | undefined;
  #events: readonly number[] = [];
  /** The rows that are drawn, by event, and their range in #events. */
  #rows = new Map<number, HTMLElement>();
  #from = 0;
  #to = 0;
  /** The row of the playhead or of a new highlight, or else the last one before it. */
  #nearest: HTMLElement | undefined;

  /** go: moves the playhead to an event and, with highlight, shows its causes. */
  constructor(private readonly go: (event: number, highlight: boolean) => void) {
    new ResizeObserver(() => this.#reveal()).observe(this.element);
  }

  update(view: View): void {
    const before = this.#view;
    this.#view = view;
    if (view.session !== before?.session) this.filter.reset(view);
    const events = this.filter.select(view), changed = events !== this.#events;
    // A click in the diagram highlights an event without moving the playhead.
    const clicked = view.lit === before?.lit ? undefined : view.lit, moved = changed || clicked !== undefined || view.k !== before?.k;
    if (!moved && view.causes === before?.causes) return;
    const at = Math.max(0, events.findLastIndex((k) => k <= (clicked ?? view.k)));
    this.#events = events;
    if (changed) this.#rows.clear();
    if (changed || at < this.#from || at >= this.#to) this.#draw(view, at - pageSize, at + pageSize);
    this.#nearest = this.#rows.get(events[at] ?? 0);
    this.#mark(view);
    if (moved) this.#reveal();
  }

  #draw(view: View, from: number, to: number): void {
    const { length } = this.#events, focused = this.element.matches(":focus-within");
    [this.#from, this.#to] = [Math.max(0, from), Math.min(length, to)];
    this.#rows = new Map(this.#events.slice(this.#from, this.#to).map((k) => [k, this.#rows.get(k) ?? this.#row(k, view)]));
    const more = (label: string, by: number): HTMLElement =>
      h("button", { type: "button", class: "ql-b quiet", click: () => this.#extend(by) }, label);
    fill(this.element,
      from > 0 && more(Say.earlier(number(from)), -pageSize),
      length ? h("ol", {}, ...this.#rows.values())
        : h("p", { class: "dim" }, this.filter.causesOnly && !view.lit ? Words.noSelection : Words.noMatch),
      to < length && more(Say.later(number(length - to)), pageSize),
    );
    // The figure's keys must keep working when the focused row goes away.
    if (focused) this.element.closest<HTMLElement>(".lab")?.focus({ preventScroll: true });
  }

  /** Adds rows at one end, and keeps the others where they are on the screen. */
  #extend(by: number): void {
    const view = this.#view, edge = [...this.#rows.values()].at(by < 0 ? 0 : -1);
    if (!view || !edge) return;
    const offset = edge.offsetTop - this.element.scrollTop;
    this.#draw(view, this.#from + Math.min(0, by), this.#to + Math.max(0, by));
    this.#mark(view);
    this.element.scrollTop = edge.offsetTop - offset;
    edge.querySelector("button")?.focus({ preventScroll: true });
  }

  #row(event: number, { run }: View): HTMLElement {
    const host = run.event(event)?.n ?? "";
    const row = h("li", { click: () => this.go(event, !this.filter.causesOnly) },
      h("button", { type: "button" }, timestamp(run.timeOf(event))), " ", h("b", {}, host), " ",
      h("div", {}, ...linesOf(event, run).map((line) => lineElement(line, this.filter.pattern))));
    row.addEventListener("keydown", (e) => {
      const next = { ArrowUp: row.previousElementSibling, ArrowDown: row.nextElementSibling }[e.key]?.querySelector("button");
      if (!next) return;
      e.preventDefault();
      next.focus();
      next.click();
    });
    return row;
  }

  #mark({ k, causes, lit }: View): void {
    for (const [event, row] of this.#rows) {
      const button = row.firstElementChild as HTMLElement;
      row.classList.toggle("is-cause", causes.has(event));
      setAttr(row, "aria-current", event === k ? "step" : undefined);
      setAttr(button, "title", causes.has(event) && event !== lit ? Words.isCause : undefined);
      // The rows are a single tab stop.
      setAttr(button, "tabindex", row === this.#nearest ? "0" : "-1");
    }
  }

  /** Scrolls the list, but never the page, to the playhead's row. What led to it gets most of the room. */
  #reveal(): void {
    const list = this.element, row = this.#nearest;
    if (!row) return;
    const top = row.offsetTop - list.scrollTop, spare = Math.max(0, list.clientHeight - row.offsetHeight);
    if (top < 0 || top > spare) list.scrollTop = row.offsetTop - 0.8 * spare;
  }
}
