// Everything that a participant sends either reaches the server, across lost connections and reloads, or is reported as not sent.
// web/README.md lists which is which.

import * as Say from "../words/room";
import { Words } from "../words/room";
import { elapsed } from "../room/elapsed";
import { isTemporary, type Entry, type FromClient, type FromServer, type No } from "../room/frames";
import type { Line, Question } from "../room/model";
import { Outbox } from "../room/outbox";
import { PlanSync } from "./plan-sync";
import { Stored, sweep } from "../room/stored";
import { Submitter } from "./submissions";

/** A hand that was raised longer ago than this, in ms, stays down after a reload. */
const handMax = 15 * 60_000;

/** The text by which a user recognizes an entry of theirs. */
const subjectOf = (entry: Entry): string => ("do" in entry ? entry.do : "text" in entry ? entry.text : "") ?? "";

interface Host {
  readonly code: string;
  changed(): void;
}

export class Delivery {
  readonly outbox: Outbox;
  readonly submitter: Submitter;
  readonly #plan: PlanSync;
  /** What was not sent and why, until the user dismisses it. */
  unsent: readonly string[] = [];
  #online = false;
  /** Whether a request for a join code or a transfer code awaits its response. */
  #requested = false;
  #hand: Stored<number> | undefined;

  constructor(private readonly room: Host, private readonly send: (frame: FromClient) => boolean) {
    this.outbox = new Outbox((entry) => send({ m: "do", ...entry }), elapsed, () => room.changed(), (entry, why) => this.#report(Say.about(Say.entryName(entry.is, subjectOf(entry)), why)));
    this.submitter = new Submitter((frame) => this.#online && send(frame), (frame, why) => this.#report(frame.m === "vote" ? Say.notCounted(frame.x, why) : Say.attemptNotSaved(why)));
    this.#plan = new PlanSync(room, send, (why) => this.#report(Say.planNotSaved(why)));
    sweep();
  }

  /** The server has welcomed a participant. Picks up what an earlier page left unsent, and returns whether their hand was up. */
  welcomed(who: string): boolean {
    this.#online = true;
    this.outbox.restore(new Stored(who, "outbox"));
    this.submitter.connected(new Stored(who, "submissions"));
    this.#hand = new Stored(who, "hand");
    return Date.now() - (this.#hand.read() ?? 0) < handMax;
  }

  /** Call whenever the participant's rights may have changed. */
  teaches(may: boolean): void {
    this.#plan.turn(this.#online && may);
  }

  cut({ is }: Line): void {
    this.#online = false;
    this.outbox.cut();
    this.submitter.cut();
    this.#plan.turn(false);
    if (this.#requested) this.#report(Words.unconfirmed);
    this.#requested = false;
    if (is === "lost" || is === "elsewhere") return;
    this.outbox.close();
    if (is !== "closed") this.submitter.close(is === "ended" ? Words.over : Words.removed);
  }

  hear(frame: FromServer): void {
    if (frame.m === "ok") this.submitter.answered(frame);
    else if (frame.m === "no") this.#refused(frame);
    else if (frame.m === "plan") this.#plan.told(frame.text ?? "");
    else if (frame.m === "planned") this.#plan.read();
    else if (frame.m === "door" || frame.m === "moved") this.#requested = false;
  }

  #refused(no: No): void {
    if (no.plan) this.#plan.failed(no);
    else if (no.k) {
      // The second of two identical entries has no effect, but the first does.
      if (no.code !== "duplicate") this.outbox.refused(no.k, no.say, isTemporary(no));
    } else if (no.q || no.c) this.submitter.answered(no, no);
    else if (this.#requested) {
      this.#requested = false;
      this.#report(no.say);
    }
  }

  /** Returns whether there is a connection. If not, it tells the user that what they asked for was not sent. */
  requireConnection(): boolean {
    if (!this.#online) this.#report(Words.offline);
    return this.#online;
  }

  /** Asks for a join code or a transfer code. This is never repeated, because each new code replaces the last. */
  request(frame: Extract<FromClient, { m: "door" | "move" }>): void {
    if (!this.requireConnection()) return;
    if (this.send(frame)) this.#requested = true;
    else this.#report(Words.offline);
  }

  /** Records that the hand is up or down. Returns false if that can't be sent. */
  hand(up: boolean): boolean {
    if (!this.requireConnection()) return false;
    this.#hand?.write(up ? Date.now() : undefined);
    return true;
  }

  /** Adds this participant's answer to a poll. A refused answer is never shown as theirs. */
  withAnswer(q: Question, me: number): Question {
    const { frame, is, saved } = this.submitter.vote(q.q) ?? {};
    if (!frame) return q;
    if (is === "pending" && q.is === "open") return { ...q, mine: frame.x, pending: true };
    // The server can accept an answer just as the poll closes. The results say whose answers were counted.
    const mine = q.is === "shown" && !q.who.includes(me) ? undefined : saved?.x, missed = q.is !== "open" && is !== "pending" && mine !== frame.x;
    return { ...q, ...(mine === undefined ? {} : { mine }), ...(missed ? { missed: frame.x } : {}) };
  }

  dismiss(): void {
    this.unsent = [];
    this.room.changed();
  }

  close(): void {
    this.outbox.close();
    this.#plan.turn(false);
    this.#plan.close();
  }

  #report(text: string): void {
    if (!this.unsent.includes(text)) this.unsent = [...this.unsent, text];
    this.room.changed();
  }
}
