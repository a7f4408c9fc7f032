// A message's path from sender to receiver: its position at any moment, and its outcome.

import type { MessageChange, Send } from "../../base/bridge/schema";
import type { Arrow, Fate, FlyingState } from "./run-items";
import { span } from "./time";

/** Something that happened to a message after it was sent. */
export interface Turn {
  event: number;
  t: number;
  what: MessageChange["what"] | "received" | "lost";
  /** Its new arrival time, if it has one. */
  lands: number | undefined;
}

export interface Place {
  /** 0 at the sender, 1 at the receiver. */
  progress: number;
  state: FlyingState;
  note?: string | undefined;
}

/** The point on the path where held messages wait and lost messages disappear. */
const halfway = 0.5;
/** Where a message that the receiver didn't accept is drawn as lost, just short of that node. */
const nearReceiver = 0.84;
/** How long a lost or dropped message stays visible with its cross, as a fraction of its flight time. */
const lingerFraction = 0.3;

export class Message {
  readonly turns: Turn[] = [];

  constructor(
    readonly send: Send,
    readonly from: string,
    /** The event that sent it. */
    readonly sent: number,
    /** The run's average latency, used for messages that have no arrival time. */
    readonly usual: number,
  ) {}

  get m(): string {
    return this.send.m;
  }

  /** Its latency without any intervention. */
  get flight(): number {
    const d = this.send.lands - this.send.leaves;
    return d > 0 ? d : this.usual;
  }

  /** Whether it was lost when it was sent: at random, for lack of a link or receiver, or because its sender crashed. */
  get doomed(): boolean {
    return this.send.fate !== undefined && this.send.fate !== "held";
  }

  /** The last time at which a doomed message is visible. */
  get gone(): number {
    return this.send.leaves + this.flight * (halfway + lingerFraction);
  }

  /** The arrival of a message that TCP has retransmitted after it was lost. */
  get retransmission(): Turn | undefined {
    return this.doomed ? this.turns.find((turn) => turn.what === "received") : undefined;
  }

  /** Its position after k events, at time t; undefined if it is not visible. */
  at(k: number, t: number): Place | undefined {
    const { leaves } = this.send;
    if (t < leaves && this.send.fate !== "held") return undefined;
    if (this.doomed) return this.#doomedAt(t) ?? this.#retransmittedAt(k, t);

    let p0 = 0, t0 = leaves, t1 = leaves + this.flight;
    let copies = 1, copyLands = 0;
    let state: FlyingState = "flying";
    let note: string | undefined;
    const progress = (now: number): number => {
      const p = now >= t1 ? 1 : p0 + (1 - p0) * Math.max(0, (now - t0) / (t1 - t0));
      return state === "held" ? Math.min(p, Math.max(p0, halfway)) : p;
    };
    if (this.send.fate === "held") state = "held";

    for (const turn of this.turns) {
      if (turn.event > k) break;
      const p = progress(turn.t);
      switch (turn.what) {
        case "held":
          [p0, t0, state] = [p, turn.t, "held"];
          // A held message stays where it is, so it never arrives.
          t1 = p >= halfway ? Infinity : t1;
          break;
        case "released":
          [p0, t0, t1, state] = [p, turn.t, turn.lands || turn.t + this.flight * (1 - p), "flying"];
          break;
        case "delayed":
          note = turn.lands ? `+${span(turn.lands - t1)}` : undefined;
          [p0, t0, t1, state] = [p, turn.t, turn.lands || t1, "delayed"];
          break;
        case "duplicated":
          copies++;
          copyLands = Math.max(copyLands, turn.lands ?? 0);
          state = "duplicated";
          break;
        case "dropped":
          return t <= turn.t + this.flight * lingerFraction ? { progress: p, state: "dropped" } : undefined;
        case "lost":
          return t <= turn.t + this.flight * lingerFraction ? { progress: Math.min(p, nearReceiver), state: "lost" } : undefined;
        case "received":
          if (--copies <= 0) return undefined;
          // The other copy was sent at the same time and arrives later.
          t1 = Math.max(t1, copyLands, turn.t + 1);
          [p0, t0, state] = [(turn.t - leaves) / (t1 - leaves), turn.t, "flying"];
          break;
      }
    }
    return { progress: progress(t), state, note };
  }

  #doomedAt(t: number): Place | undefined {
    const p = (t - this.send.leaves) / this.flight;
    if (p > halfway + lingerFraction) return undefined;
    return p < halfway ? { progress: p, state: "flying" } : { progress: halfway, state: "lost" };
  }

  #retransmittedAt(k: number, t: number): Place | undefined {
    const arrival = this.retransmission;
    if (!arrival || arrival.event <= k || t < arrival.t - this.flight) return undefined;
    return { progress: Math.min(1, 1 - (arrival.t - t) / this.flight), state: "delayed", note: `+${span(arrival.t - this.send.leaves)}` };
  }

  /** Whether this change removes the last copy of the message from the network. */
  endsWith(turn: Turn): boolean {
    if (turn.what === "dropped" || turn.what === "lost") return true;
    if (turn.what !== "received") return false;
    let copies = 1;
    for (const u of this.turns) {
      if (u.what === "duplicated") copies++;
      if (u.what === "received") copies--;
      if (u === turn) break;
    }
    return copies <= 0;
  }

  /** The message's arrow in the space-time diagram, based on the whole computed run. */
  arrow(): Arrow {
    const { m, to, kind, arg, intent, epoch = 0, leaves } = this.send;
    const a: Arrow = { m, from: this.from, to, leaves, lands: leaves + this.flight, fate: "flying", kind, arg, intent, epoch, sent: this.sent };
    const fates: Record<NonNullable<Send["fate"]>, Fate> = { held: "held", lost: "lost", cut: "cut", nobody: "lost" };
    if (this.send.fate) a.fate = fates[this.send.fate];
    if (this.send.fate === "held") a.hold = { from: leaves, to: Infinity };
    let lost = this.doomed;
    for (const turn of this.turns) {
      switch (turn.what) {
        case "held":
          a.fate = "held";
          a.hold = { from: turn.t, to: Infinity };
          break;
        case "released":
          if (a.hold) a.hold = { from: a.hold.from, to: turn.t };
          a.lands = turn.lands || a.lands;
          a.fate = "flying";
          break;
        case "delayed":
          a.lands = turn.lands || a.lands;
          a.fate = "delayed";
          break;
        case "duplicated":
          break;
        case "dropped":
        case "lost":
          // A connection that ends names a message that was lost long before.
          if (lost) break;
          lost = true;
          a.fate = turn.what;
          a.lands = Math.max(turn.t, a.leaves);
          // A lost message is not held any longer.
          if (a.hold) a.hold = { from: a.hold.from, to: Math.min(a.hold.to, turn.t) };
          break;
        case "received":
          if (a.got !== undefined) break;
          a.got = turn.event;
          a.lands = turn.t;
          if (a.fate !== "delayed" && a.fate !== "held") a.fate = lost ? "delayed" : "landed";
          break;
      }
    }
    return a;
  }
}
