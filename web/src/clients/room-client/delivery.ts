// Everything that a participant sends either reaches the server, across lost connections and reloads, or is reported as not sent.
// What can't be sent is reported in one notice, which stays until it is dismissed. A control that shows its own errors passes them
// through `unreported`.
//
// Without a connection:
//
// - Actions, playback, polls and permissions are stored, and sent on reconnecting. They are dropped and reported after 10 s, or if
//   the room has moved to another run, branch or position, or its permissions have changed.
// - A choice in Play a node names its question, so it is sent however late. It is reported if the protocol has decided by then.
// - Answers and challenge attempts are stored, and shown as not sent until the server confirms or refuses the latest version.
// - The class plan is stored, and compared with the room's copy on reconnecting. The later change wins.
// - Raising a hand, changing the join code, requesting a transfer code and opening an attempt are refused.
//
// Of two simultaneous changes to a run's settings or text, the first wins, and the other's author gets a notice. The canvas merges
// two edits if one of them only moves boxes or notes.

import * as Say from "../../base/words/room";
import { Words } from "../../base/words/room";
import { elapsed } from "./elapsed";
import { isTemporary, type Entry, type FromClient, type FromServer, type No } from "./frames";
import type { Done, Line, Question } from "./model";
import { needsNotice, Outbox } from "./outbox";
import { PlanSync } from "./plan-sync";
import { asOption } from "./poll-outcome";
import { Solutions } from "./solutions";
import { Stored, sweep } from "./stored";
import { Submitter } from "./submissions";

/** A hand that was raised longer ago than this, in ms, stays down after a reload. */
const handMax = 15 * 60_000;

/** The text by which a user recognizes an entry of theirs. */
const subjectOf = (entry: Entry): string => ("do" in entry ? entry.do : "text" in entry ? entry.text : "") ?? "";

/** The reasons for which an entry is lost with the connection. */
const losses: readonly string[] = [Words.movedOn, Words.wasOffline, Words.notSent];

/** Reports whether a message gives a reason that the list of what was not sent already has. */
export const isReported = (message: string): boolean => losses.some((reason) => message.includes(reason));

/** What a control should show of a command's result, so that the user reads each reason once. */
export const unreported = (why = ""): string => (isReported(why) ? "" : why);

interface Host {
  readonly code: string;
  readonly line: Line;
  changed(): void;
}

export class Delivery {
  readonly outbox: Outbox;
  readonly submitter: Submitter;
  readonly solutions: Solutions;
  readonly #plan: PlanSync;
  /** What was not sent and why, until the user dismisses it. */
  unsent: readonly string[] = [];
  /** The names of the entries in `unsent`, by reason. One press can make several entries. */
  readonly #droppedNames = new Map<string, readonly string[]>();
  #online = false;
  /** Whether a request for a join code or a transfer code awaits its response. */
  #requested = false;
  #hand: Stored<number> | undefined;

  constructor(private readonly room: Host, private readonly send: (frame: FromClient) => boolean) {
    this.outbox = new Outbox((entry) => send({ m: "do", ...entry }), elapsed, () => room.changed(), (entry, why) => this.#dropped(entry, why));
    this.submitter = new Submitter((frame) => this.#online && send(frame), (frame, why) => this.#report(frame.m === "vote" ? Say.notCounted(frame.x, why) : Say.attemptNotSaved(why)));
    this.solutions = new Solutions(this.submitter, () => room.changed());
    this.#plan = new PlanSync(room, send, (why) => this.#report(Say.planNotSaved(why)));
    sweep();
  }

  /** The server has welcomed a participant. Picks up what an earlier page left unsent, and returns whether their hand was up. */
  welcomed(who: string): boolean {
    this.#online = true;
    this.#withdraw(Words.notSentYet);
    if (this.unsent.includes(Words.offline)) this.#report(Words.wasOffline);
    this.#withdraw(Words.offline);
    this.outbox.restore(new Stored(who, "outbox"));
    this.submitter.connected(new Stored(who, "submissions"));
    this.solutions.connected(new Stored(who, "unchecked"));
    this.#hand = new Stored(who, "hand");
    return Date.now() - (this.#hand.read() ?? 0) < handMax;
  }

  /** Call whenever the participant's rights may have changed. */
  teaches(may: boolean): void {
    this.#plan.turn(this.#online && may);
  }

  cut({ is }: Line): void {
    const wasOnline = this.#online;
    this.#online = false;
    this.outbox.cut();
    this.submitter.cut();
    this.#plan.turn(false);
    if (this.#requested) this.#report(Words.unconfirmed);
    this.#requested = false;
    if (is !== "lost") this.#withdraw(Words.notSentYet);
    else if (wasOnline && this.outbox.waiting.some(needsNotice)) this.#report(Words.notSentYet);
  }

  /** Gives up on what is unconfirmed, unless the connection may come back. */
  abandon({ is }: Line): void {
    if (is === "lost" || is === "elsewhere") return;
    this.outbox.close();
    if (is !== "closed") this.submitter.close(is === "ended" ? Words.over : Words.removed);
  }

  hear(frame: FromServer): void {
    if (frame.m === "ok") this.submitter.answered(frame);
    else if (frame.m === "no") this.#refused(frame);
    else if (frame.m === "solved") this.solutions.told(frame);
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

  /** Sends a log entry, now or after reconnecting. knew: the length of its author's log. */
  append(entry: Entry, knew: number): Done {
    if (needsNotice(entry)) this.#sayIfOffline();
    return this.outbox.add(entry, knew);
  }

  /** Sends an answer to a poll, now or after reconnecting. */
  vote(frame: Extract<FromClient, { m: "vote" }>): void {
    this.#sayIfOffline();
    this.submitter.put(frame);
    this.submitter.flush();
  }

  #sayIfOffline(): void {
    if (!this.#online && this.room.line.is === "lost") this.#report(Words.notSentYet);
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
    return { ...q, ...(mine === undefined ? {} : { mine: asOption(q, mine) }), ...(missed ? { missed: frame.x } : {}) };
  }

  dismiss(): void {
    this.unsent = [];
    this.#droppedNames.clear();
    this.room.changed();
  }

  close(): void {
    this.outbox.close();
    this.#plan.turn(false);
    this.#plan.close();
  }

  #dropped(entry: Entry, why: string): void {
    const earlier = this.#droppedNames.get(why) ?? [];
    const names = [...new Set([...earlier, Say.entryName(entry.is, subjectOf(entry))])];
    this.#droppedNames.set(why, names);
    this.#withdraw(why);
    this.#withdraw(Say.about(earlier.join(", "), why));
    this.#report(Say.about(names.join(", "), why));
  }

  #withdraw(text: string): void {
    if (!this.unsent.includes(text)) return;
    this.unsent = this.unsent.filter((other) => other !== text);
    this.room.changed();
  }

  #report(text: string): void {
    if (!this.unsent.includes(text)) this.unsent = [...this.unsent, text];
    this.room.changed();
  }
}
