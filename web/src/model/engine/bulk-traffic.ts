// A run's bulk traffic: totals per interval, and individual events fetched when the reader zooms in.

import type { RunEvent } from "../../base/bridge/schema";
import { fetchedEvents, type RunModel } from "./run";
import type { Session } from "./session";

/** The length of an interval, in µs. */
export const interval = 100_000;

/** The calls or messages of one interval, counted by outcome. */
export interface Sum {
  /** Calls made, or requests sent. */
  asked: number;
  yes: number;
  no: number;
  /** Abandoned before a response arrived. */
  unsure: number;
}

type Row = Map<number, Sum>;

/** The messages of one interval with the same sender, receiver and category. */
export interface Flow {
  readonly from: string;
  readonly to: string;
  readonly is: "asked" | "yes" | "no";
  readonly many: number;
}

export const zeroSum: Sum = { asked: 0, yes: 0, no: 0, unsure: 0 };

const categoryOf = (intent: string): Flow["is"] => (intent === "no" ? "no" : intent === "yes" || intent === "ack" ? "yes" : "asked");

export class Sums {
  /** Each client's calls, by the interval in which they were made. */
  readonly calls = new Map<string, Row>();
  /** Messages by the interval in which they were sent. They are lists because a large cluster has thousands of links, few of them in use. */
  readonly flows = new Map<number, Flow[]>();
  /** Each node's responses, by the interval in which they were sent. */
  readonly answers = new Map<string, Row>();
  /** The kinds of messages that have been part of a total. */
  readonly #bulkKinds = new Set<string>();
  #run: RunModel | undefined;
  #read = 0;
  #last: RunEvent | undefined;
  /** Whether the run was joined late, so that its earlier events are missing until it is loaded in full. */
  #joinedLate = false;
  /** The events that carried totals, with their numbers. */
  readonly #applied: { readonly k: number; readonly e: RunEvent }[] = [];

  /** Adds the totals that are new since the last call. */
  read(run: RunModel): void {
    if (run !== this.#run || run.event(this.#read) !== this.#last) this.#rewind(run);
    for (; this.#read < run.count; this.#read++) {
      const e = run.events[this.#read] as RunEvent | undefined;
      if (!e) this.#joinedLate = true;
      if (!e?.asked && !e?.flows) continue;
      this.#applied.push({ k: this.#read + 1, e });
      this.#add(e, 1);
    }
    this.#last = run.event(this.#read);
  }

  /** The bulk messages of an interval. The engine sums one only after a busy second, so the others are counted from their events. */
  sentIn(at: number): readonly Flow[] {
    const summed = this.flows.get(at) ?? [], run = this.#run;
    if (summed.length > 0 || !run) return summed;
    const events = run.events.slice(run.countAt(at * interval - 1), run.countAt((at + 1) * interval - 1));
    return events.flatMap((e: RunEvent | undefined) => {
      const sends = e?.sends?.filter(({ kind }) => this.#bulkKinds.has(kind)) ?? [];
      return sends.map(({ to, intent }) => ({ from: e?.n ?? "", to, is: categoryOf(intent), many: 1 }));
    });
  }

  /** Subtracts the totals of events that have been replaced. The last interval's totals are resent whenever it grows. */
  #rewind(run: RunModel): void {
    if (this.#joinedLate && run !== this.#run) [this.#applied.length, this.#joinedLate] = [0, false];
    for (let last = this.#applied.at(-1); last && run.event(last.k) !== last.e; last = this.#applied.at(-1)) {
      this.#applied.pop();
      this.#add(last.e, -1);
    }
    [this.#run, this.#read] = [run, this.#applied.at(-1)?.k ?? 0];
    if (this.#read) return;
    this.calls.clear();
    this.flows.clear();
    this.answers.clear();
  }

  #add({ t, asked = [], flows = [] }: RunEvent, sign: 1 | -1): void {
    for (const [client, called, made, yes, no, unsure] of asked) add(this.calls, client, called, sign, { asked: made, yes, no, unsure });
    if (!flows.length) return;
    const at = Math.floor(t / interval), row = this.flows.get(at) ?? [];
    this.flows.set(at, row);
    // Totals are removed in the reverse of the order in which they were added.
    if (sign < 0) row.length -= flows.length;
    for (const [from, to, kind, intent, many] of flows) {
      const is = categoryOf(intent);
      this.#bulkKinds.add(kind);
      if (sign > 0) row.push({ from, to, is, many });
      if (is !== "asked") add(this.answers, from, at, sign, { ...zeroSum, [is]: many });
    }
  }
}

function add(rows: Map<string, Row>, name: string, at: number, sign: 1 | -1, more: Sum): void {
  let row = rows.get(name);
  if (!row) rows.set(name, (row = new Map()));
  const { asked, yes, no, unsure } = row.get(at) ?? zeroSum;
  row.set(at, { asked: asked + sign * more.asked, yes: yes + sign * more.yes, no: no + sign * more.no, unsure: unsure + sign * more.unsure });
}

/** A window with more events than this shows only totals. */
const maxIndividualEvents = 1000;

/** Whether an event is a placeholder for one that was sent only as part of a total. */
const isPlaceholder = (e: RunEvent | undefined): boolean => e !== undefined && !e.n && (e.k === "timer" || e.k === "many");

/** Whether fetching may add to an event. One that was sent among totals lacks its bulk messages, even if it is not a placeholder. */
const isUnfetched = (e: RunEvent | undefined): boolean => e !== undefined && !fetchedEvents.has(e);

/** The number of the next real event after t. The placeholders before it share its time. */
function nextAt(run: RunModel, t: number): number {
  const k = run.countAt(t);
  return k < run.count ? run.countAt(run.timeOf(k + 1)) : k;
}

/** Estimates the number of events up to t, assuming that summarized events are evenly spread. */
function estimateCountAt(run: RunModel, t: number): number {
  const k = run.countAt(t), next = nextAt(run, t), was = run.timeOf(k);
  return next > k ? k + ((next - k) * (t - was)) / (run.timeOf(next) - was) : k;
}

/** Replaces a run's events, starting at the first known one. A run that was joined late has none before that. */
function replaceEvents(run: RunModel, events: readonly RunEvent[]): void {
  const first = Math.max(0, events.findIndex((e) => (e as RunEvent | undefined) !== undefined));
  run.fold(first, events.slice(first));
}

/** Fetches the individual events of bulk traffic when the window is short enough to show them. */
export class IndividualEvents {
  #loaded = false;
  #fetching = false;

  /** Whether any individual events are loaded. */
  get some(): boolean {
    return this.#loaded;
  }

  /**
   * Returns whether the window's events are individually available, and starts fetching them if they can be. When the fetch has ended,
   * arrived gets the function that puts them into the run, and must call it at once.
   */
  look(session: Session, from: number, to: number, arrived: (insert: () => void) => void): boolean {
    const { run } = session, first = run.countAt(from), many = estimateCountAt(run, to) - estimateCountAt(run, from);
    // Extrapolate if the run is still being computed, so that the display doesn't flip to totals a moment later.
    const known = Math.min(to, run.timeOf(run.count)) - from, grows = session.more && many > maxIndividualEvents / 4;
    if (many * (grows ? (to - from) / known : 1) > maxIndividualEvents) {
      this.#clear(run);
      return false;
    }
    // The messages that are in flight at the window's start were sent before it. The look back is limited, so a call or a
    // waiting message that began even earlier may not be drawn.
    const earliest = Math.max(run.countAt(from - run.longestFlight), first - maxIndividualEvents);
    const needed = run.events.slice(earliest, nextAt(run, to));
    if (!needed.some(isPlaceholder)) return true;
    const after = earliest + needed.findIndex(isUnfetched);
    // Prefetch the next window too.
    const last = Math.min(nextAt(run, 2 * to - from), Math.max(after, first) + maxIndividualEvents);
    if (!this.#fetching) void this.#fetch(session, after, last, arrived);
    return false;
  }

  async #fetch(session: Session, after: number, last: number, arrived: (insert: () => void) => void): Promise<void> {
    this.#fetching = true;
    const { run } = session, before = run.event(after + 1);
    let events: readonly RunEvent[] | undefined;
    try {
      ({ events } = await session.engine.ask(session.module, `past ${session.id} ${after} events=${last - after}\n`));
    } finally {
      this.#fetching = false;
      arrived(() => {
        // An action may have changed the run in the meantime. If so, the next render asks again.
        if (events && run === session.run && run.event(after + 1) === before && run.count >= after + events.length) this.#insert(run, after, events);
      });
    }
  }

  #insert(run: RunModel, after: number, singles: readonly RunEvent[]): void {
    const events = run.events.slice();
    singles.forEach((e, i) => {
      const place = after + i, was = events[place];
      if (!was || fetchedEvents.has(was)) return;
      // A run that was joined late begins with made-up start events, which hold the nodes' states.
      const madeUp = was.k === "start" && e.k !== "start";
      const is = { ...(madeUp ? was : e), ...(was.flows && { flows: was.flows }), ...(was.asked && { asked: was.asked }) };
      events[place] = is;
      fetchedEvents.set(is, was);
      this.#loaded = true;
    });
    replaceEvents(run, events);
  }

  /** Restores the placeholders. */
  #clear(run: RunModel): void {
    if (!this.#loaded) return;
    this.#loaded = false;
    replaceEvents(run, run.events.map((e) => fetchedEvents.get(e) ?? e));
  }
}
