// The page's model of a run: the events of the current branch, and queries over them that don't need the engine. Events are only appended,
// or truncated when an action changes the future.

import type { NodeState, RunEvent } from "../../base/bridge/schema";
import { Spans } from "./spans";
import { History } from "./client-history";
import type { Arrow, Flying, Mark, Operation, Reign, Segment, SpanBar, Track } from "./run-items";
import { Message, type Turn } from "./message-path";

/** A node's state from one event on. */
interface Change {
  event: number;
  t: number;
  state: NodeState;
  flags: readonly string[];
}

/** One line of the narration. */
export interface Line {
  event: number;
  t: number;
}

/** Counts changes across all runs, so that versions are unique. */
let changes = 0;

/** The in-flight messages are checkpointed every this many events, so that those of any moment can be found quickly. */
const stride = 256;

/** Binary search: the index of the first element for which after is true. */
function lowerBound<T>(list: readonly T[], after: (x: T) => boolean): number {
  let lo = 0, hi = list.length;
  while (lo < hi) {
    const mid = (lo + hi) >>> 1;
    if (after(list[mid] as T)) hi = mid;
    else lo = mid + 1;
  }
  return lo;
}

/** Whether an event has no visible effect, such as a tick that only updates a counter. Stepping skips these. */
export function isQuiet(e: RunEvent): boolean {
  return e.k === "timer" && !e.sends && !e.s && e.f === undefined && !e.notes && !e.msgs && !e.calls && !e.answers && !e.bad;
}

/** Whether an event is a placeholder for one that is hidden or only counted in a total. */
const isPlaceholder = (e: RunEvent): boolean => !e.n && e.k === "timer";

/** Events of bulk traffic that were fetched individually, each with the event that it replaced. */
export const fetchedEvents = new WeakMap<RunEvent, RunEvent>();

export class RunModel {
  readonly events: RunEvent[] = [];
  readonly #times: number[] = [];
  readonly #messages: Message[] = [];
  readonly #byId = new Map<string, Message>();
  readonly #changes = new Map<string, Change[]>();
  /** The numbers of the narrated events. */
  readonly #narrated: number[] = [];
  readonly #actions: number[] = [];
  /** The numbers of the placeholders that follow a real event. */
  readonly #gaps: number[] = [];
  readonly #history = new History();
  readonly #spans = new Spans();
  /** The in-flight messages at each checkpoint, as indexes into #messages. */
  readonly #checkpoints: number[][] = [];
  #maxLatency = 0;
  #latencySum = 0;
  #latencyCount = 0;

  /** Changes with every modification, and is unique across runs. */
  version = 0;
  /** Events that the narration and stepping skip. */
  readonly skipped = new Set<number>();

  /** The underlying run, if this is a view of another. */
  get itself(): RunModel {
    return this;
  }

  get count(): number {
    return this.events.length;
  }

  /** The event with the 1-based number k. */
  event(k: number): RunEvent | undefined {
    return this.events[k - 1];
  }

  /** The time of event k; 0 before the first event. */
  timeOf(k: number): number {
    return this.#times[k - 1] ?? 0;
  }

  /** The number of events up to and including time t. */
  countAt(t: number): number {
    return lowerBound(this.#times, (x) => x > t);
  }

  /** The average message latency, in µs. */
  get usualFlight(): number {
    return this.#latencyCount ? this.#latencySum / this.#latencyCount : 10_000;
  }

  /** The highest latency of any known message, in µs. */
  get longestFlight(): number {
    return this.#maxLatency;
  }

  message(m: string): Message | undefined {
    return this.#byId.get(m);
  }

  get actions(): readonly number[] {
    return this.#actions;
  }

  /** The times at which operations got responses. */
  answers(): number[] {
    return this.#history.answered.map((k) => this.timeOf(k));
  }

  /** The operations that overlap a window, in invocation order. clients: the external nodes. */
  operations(from: number, to: number, clients: ReadonlySet<string>): Operation[] {
    return this.#history.asked.flatMap((o) => {
      const called = this.timeOf(o.called), answered = o.answered ? this.timeOf(o.answered) : this.#nextCrash(o.node, o.called);
      if (called > to || answered < from) return [];
      if (!o.answered && this.#mayHaveEnded(o.called, this.countAt(from), (e) => e.calls?.some(({ op }) => op === o.op))) return [];
      return [{ op: o.op, node: o.node, from: called, to: answered, call: o.call, answer: o.answer, light: !clients.has(o.node) }];
    });
  }

  /** All spans of the run. */
  beliefs(): SpanBar[] {
    return this.#spans.bars();
  }

  /** The time of a node's first crash after event k; Infinity if there is none. */
  #nextCrash(node: string, k: number): number {
    return this.#changes.get(node)?.find((c) => c.event > k && c.flags.includes("crashed"))?.t ?? Infinity;
  }

  /**
   * Keeps the first keep events and appends the given ones, as a Run response specifies. If there are fewer than keep, the gap stays
   * unknown.
   */
  fold(keep: number, events: readonly RunEvent[]): void {
    if (keep !== this.count || events.length > 0) this.version = ++changes;
    if (keep < this.count) this.#truncate(keep);
    this.#checkpoints.length = Math.floor(keep / stride);
    this.events.length = this.#times.length = keep;
    for (const e of events) {
      // Events that were sent only as totals get placeholders.
      const placeholder: RunEvent = { t: e.t, k: "timer", n: "" };
      while (this.count + 1 < (e.e as number)) this.#append(placeholder);
      this.#append(e);
    }
  }

  #append(e: RunEvent): void {
    const previous = this.events.at(-1);
    this.events.push(e);
    this.#times.push(e.t);
    // Placeholders are numerous and need no indexing.
    if (!isPlaceholder(e)) this.#index(this.count, e);
    else if (previous && !isPlaceholder(previous)) this.#gaps.push(this.count);
    const k = this.count;
    if (k % stride === 0) this.#checkpoints.push(this.#inFlight(k).filter((i) => !this.#hasVanished(i, e.t)));
  }

  #index(k: number, e: RunEvent): void {
    // A node without a status has a line too.
    if (e.s || e.f !== undefined || (e.k === "start" && !this.#changes.has(e.n))) {
      let changes = this.#changes.get(e.n);
      if (!changes) this.#changes.set(e.n, (changes = []));
      const last = this.nodeAt(e.n, k);
      changes.push({
        event: k,
        t: e.s?.from ?? e.t,
        state: e.s ?? last?.state ?? { status: "" },
        flags: e.f === undefined ? (last?.flags ?? []) : e.f.split(" ").filter(Boolean),
      });
    }
    for (const turn of e.msgs ?? []) this.#addTurn(turn.m, k, e.t, turn.what, turn.lands);
    if (e.m && (e.k === "recv" || e.k === "lost")) this.#addTurn(e.m, k, e.t, e.k === "recv" ? "received" : "lost", undefined);
    for (const send of e.sends ?? []) {
      const message = new Message(send, e.n, k, this.usualFlight);
      this.#byId.set(send.m, message);
      this.#messages.push(message);
      if (!send.fate && send.lands > send.leaves) {
        this.#latencySum += send.lands - send.leaves;
        this.#latencyCount++;
      }
      this.#maxLatency = Math.max(this.#maxLatency, message.flight);
    }
    const done = e.k === "action" && !this.#isPart(e);
    if (e.notes || done || e.bad) this.#narrated.push(k);
    if (done) this.#actions.push(k);
    this.#history.append(k, e);
    this.#spans.append(k, e, this.nodeAt(e.n, k)?.state.epoch ?? 0);
  }

  /** Whether an event is the per-node part of an action on several nodes. Only the parent action is narrated. */
  #isPart(e: RunEvent): boolean {
    const whole = e.c ? this.event(e.c) : undefined;
    return e.k === "action" && whole?.k === "action" && whole.t === e.t;
  }

  #addTurn(m: string, event: number, t: number, what: Turn["what"], lands: number | undefined): void {
    this.#byId.get(m)?.turns.push({ event, t, what, lands });
  }

  #truncate(keep: number): void {
    for (let k = this.count; k > keep; k--) {
      const e = this.events[k - 1] as RunEvent;
      for (const turn of e.msgs ?? []) this.#truncateTurns(turn.m, keep);
      if (e.m) this.#truncateTurns(e.m, keep);
    }
    while ((this.#messages.at(-1)?.sent ?? 0) > keep) this.#byId.delete((this.#messages.pop() as Message).m);
    for (const changes of this.#changes.values()) changes.length = lowerBound(changes, (c) => c.event > keep);
    this.#history.drop(keep);
    this.#spans.drop(keep);
    for (const list of [this.#narrated, this.#actions, this.#gaps]) list.length = lowerBound(list, (k) => k > keep);
  }

  #truncateTurns(m: string, keep: number): void {
    const turns = this.#byId.get(m)?.turns;
    while (turns && (turns.at(-1)?.event ?? 0) > keep) turns.pop();
  }

  /** The indexes of the messages that are in flight after event k. */
  #inFlight(k: number): number[] {
    const c = Math.min(Math.floor(k / stride), this.#checkpoints.length);
    const open = new Set(c > 0 ? this.#checkpoints[c - 1] : []);
    let next = lowerBound(this.#messages, (m) => m.sent > c * stride);
    for (let i = c * stride + 1; i <= k; i++) {
      const e = this.events[i - 1];
      if (e?.m || e?.msgs) {
        for (const m of [e.m, ...(e.msgs ?? []).map((turn) => turn.m)]) {
          const message = m ? this.#byId.get(m) : undefined;
          const turn = message?.turns.find((u) => u.event === i);
          if (message && turn && message.endsWith(turn)) open.delete(this.#indexOf(message));
        }
      }
      for (; (this.#messages[next]?.sent ?? Infinity) === i; next++) open.add(next);
    }
    return [...open];
  }

  #indexOf(message: Message): number {
    let i = lowerBound(this.#messages, (m) => m.sent >= message.sent);
    while (this.#messages[i] !== message) i++;
    return i;
  }

  /** Whether a doomed message has disappeared by time t. */
  #hasVanished(i: number, t: number): boolean {
    const message = this.#messages[i] as Message;
    return message.doomed && message.gone < t && !message.retransmission;
  }

  /** The messages visible after k events, at time t. */
  flying(k: number, t: number, chosen?: string): Flying[] {
    const seen = new Set(this.#inFlight(k));
    // Recently dropped or lost messages still show a cross.
    for (let i = k; i > 0 && this.timeOf(i) >= t - this.#maxLatency; i--) {
      const e = this.events[i - 1];
      const ended = [e?.k === "lost" ? e.m : undefined, ...(e?.msgs ?? []).filter((m) => m.what === "dropped").map((m) => m.m)];
      for (const m of ended) {
        const message = m ? this.#byId.get(m) : undefined;
        if (message) seen.add(this.#indexOf(message));
      }
    }
    const list: Flying[] = [];
    for (const i of [...seen].sort((a, b) => a - b)) {
      const message = this.#messages[i] as Message;
      const place = message.at(k, t);
      if (!place) continue;
      const accountedFor = place.state === "held" || message.turns.some((turn) => message.endsWith(turn));
      if (!accountedFor && this.#mayHaveEnded(message.sent, k, (e) => e.sends?.some(({ m }) => m === message.m))) continue;
      const { m, to, kind, arg = "", intent, epoch = 0 } = message.send;
      const state = place.state === "flying" && place.progress >= 1 && this.#queuesAt(to, k) ? "waiting" : place.state;
      const f: Flying = { id: m, from: message.from, to, kind, arg, intent, epoch, progress: place.progress, state, chosen: m === chosen };
      if (place.note) f.note = place.note;
      list.push(f);
    }
    return list;
  }

  /**
   * Whether a message or call that began at an event may have ended by event k, in a placeholder. That is possible only if it is known
   * from fetching: the engine reports the end of everything that it has reported itself. reportedIn: whether an event includes it.
   */
  #mayHaveEnded(began: number, k: number, reportedIn: (e: RunEvent) => boolean | undefined): boolean {
    const replaced = fetchedEvents.get(this.event(began) as RunEvent);
    if (!replaced || reportedIn(replaced)) return false;
    const nextGap = this.#gaps[lowerBound(this.#gaps, (gap) => gap > began)] ?? Infinity;
    return nextGap <= k;
  }

  /** Whether incoming messages queue at a node, because it is paused or manually driven. */
  #queuesAt(node: string, k: number): boolean {
    const flags = this.nodeAt(node, k)?.flags ?? [];
    return !flags.includes("crashed") && (flags.includes("manual") || flags.includes("paused"));
  }

  /** A node's state after event k, at time t. */
  nodeAt(node: string, k: number, t = this.timeOf(k)): { state: NodeState; flags: readonly string[] } | undefined {
    const changes = this.#changes.get(node) ?? [];
    let i = lowerBound(changes, (c) => c.event > k);
    while ((changes[--i]?.t ?? 0) > t);
    return changes[i];
  }

  /** Each node's status segments within a window. */
  tracks(nodes: readonly string[], from: number, to: number): Track[] {
    return nodes.map((node) => {
      const changes = this.#changes.get(node) ?? [];
      const first = Math.max(0, lowerBound(changes, (c) => c.t > from) - 1);
      const segments: Segment[] = [];
      for (let i = first; i < changes.length; i++) {
        const c = changes[i] as Change, next = changes[i + 1]?.t ?? Infinity;
        // A state that is waiting for a disk sync never takes effect if a crash comes first.
        const end = Math.min(next, changes[i + 2]?.t ?? Infinity);
        if (Math.min(c.t, next) > to) break;
        const last = segments.at(-1);
        const same = last && last.status === c.state.status && last.epoch === (c.state.epoch ?? 0) && String(last.flags) === String(c.flags);
        if (last && same) segments[segments.length - 1] = { ...last, to: end };
        else if (end > c.t) segments.push({ from: c.t, to: end, status: c.state.status, epoch: c.state.epoch ?? 0, flags: c.flags });
      }
      return { node, segments };
    });
  }

  /** Whether a node's status or flags change at both ends of a period, so that its line already shows the period. */
  showsEnds(node: string, from: number, to: number): boolean {
    const changes = this.#changes.get(node) ?? [];
    const shown = (over: (c: { t: number }) => boolean): string => {
      const c = changes[lowerBound(changes, over) - 1];
      return `${c?.state.status} ${String(c?.flags)}`;
    };
    // Several events can have the same time.
    const changed = (t: number): boolean => shown((c) => c.t >= t) !== shown((c) => c.t > t);
    return changed(from) && (to === Infinity || changed(to));
  }

  /** The messages visible within a window, in send order. */
  arrows(from: number, to: number): Arrow[] {
    const k = this.countAt(from);
    const seen = new Set(this.#inFlight(k));
    for (let i = lowerBound(this.#messages, (m) => m.sent > k); i < this.#messages.length; i++) {
      if (this.timeOf((this.#messages[i] as Message).sent) > to) break;
      seen.add(i);
    }
    return [...seen]
      .filter((i) => !this.#hasVanished(i, from))
      .sort((a, b) => a - b)
      .map((i) => {
        const a = (this.#messages[i] as Message).arrow();
        return a.fate === "flying" && this.#queuesAt(a.to, this.countAt(a.lands)) ? { ...a, fate: "waiting" as const } : a;
      })
      .sort((a, b) => a.leaves - b.leaves);
  }

  /** The markers on the nodes' lines within a window. noLabel: statuses that need no label. shown: the text for a status. */
  marks(from: number, to: number, noLabel: ReadonlySet<string>, shown = (status: string): string => status): Mark[] {
    const marks: Mark[] = [];
    const last = this.countAt(to);
    for (let k = this.countAt(from - 1) + 1; k <= last; k++) {
      const e = this.events[k - 1] as RunEvent;
      if (isPlaceholder(e)) continue;
      const mark = (kind: Mark["kind"], label?: string, t = e.t): void => {
        marks.push({ event: k, t, node: e.n, kind, label });
      };
      const verb = e.k === "action" ? (e.x ?? "").split(" ", 1)[0] : "";
      if (e.bad) mark("bad", e.bad.line && e.bad.name === "engine" ? "error" : e.bad.name);
      if (verb === "crash") mark("crash");
      else if (verb === "restart" || verb === "resume") mark("restart");
      else if (verb === "pause") mark("pause");
      else if (e.k === "timer" && (e.s || e.notes)) mark("timer");
      else if (e.k === "command") mark("command");
      else if (e.answers) mark("commit");
      else if (!e.bad && !isQuiet(e)) mark("point");
      const before = e.s && this.nodeAt(e.n, k - 1)?.state;
      const tookEffect = !e.s?.from || this.nodeAt(e.n, this.countAt(e.s.from), e.s.from)?.state === e.s;
      if (e.s && before && tookEffect && before.status !== e.s.status && !noLabel.has(e.s.status)) {
        mark("status", shown(e.s.status) + (e.s.epoch ? ` ${e.s.epoch}` : ""), e.s.from);
      }
    }
    return marks;
  }

  /** The leadership periods: when a running node had one of the given statuses. */
  reigns(leaderStatuses: ReadonlySet<string>): Reign[] {
    const reigns: Reign[] = [];
    for (const node of this.#changes.keys()) {
      for (const s of this.tracks([node], 0, Infinity)[0]?.segments ?? []) {
        if (!leaderStatuses.has(s.status) || s.flags.includes("crashed")) continue;
        const last = reigns.at(-1);
        const continues = last && last.node === node && last.status === s.status && last.epoch === s.epoch && last.to === s.from;
        if (last && continues) reigns[reigns.length - 1] = { ...last, to: s.to };
        else reigns.push({ from: s.from, to: s.to, node, status: s.status, epoch: s.epoch });
      }
    }
    return reigns.sort((a, b) => a.from - b.from);
  }

  /** The causal chain of event k, including k. */
  causes(k: number): Set<number> {
    const chain = new Set<number>();
    for (let i: number | undefined = k; i && !chain.has(i); i = this.event(i)?.c) chain.add(i);
    return chain;
  }

  /** The computed events that event k caused, directly or indirectly. */
  consequences(k: number): Set<number> {
    const all = new Set<number>();
    for (let i = k + 1; i <= this.count; i++) {
      const c = this.event(i)?.c;
      if (c === k || (c !== undefined && all.has(c))) all.add(i);
    }
    return all;
  }

  /** The last lines of narration after k events, oldest first. */
  lines(k: number, limit: number): Line[] {
    const end = lowerBound(this.#narrated, (x) => x > k);
    return this.#narrated.slice(Math.max(0, end - limit), end).filter((event) => !this.skipped.has(event)).map((event) => ({ event, t: this.timeOf(event) }));
  }

  /** Whether a step may stop at an event. It can't stop between a restart and its start event, or within an action on several nodes. */
  #isStop(k: number): boolean {
    const e = this.event(k), next = this.event(k + 1);
    return e !== undefined && !this.skipped.has(k) && !isQuiet(e) && !(e.k === "action" && next?.k === "start" && next.c === k) && !(next && this.#isPart(next));
  }

  /** The next event that a step stops at. */
  next(k: number): number | undefined {
    for (let i = k + 1; i <= this.count; i++) if (this.#isStop(i)) return i;
    return undefined;
  }

  /** The previous event that a step stops at, but not before first. */
  previous(k: number, first: number): number | undefined {
    for (let i = k - 1; i > first; i--) if (this.#isStop(i)) return i;
    return k > first ? first : undefined;
  }
}
