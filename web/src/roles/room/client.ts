// A room on a page of "Play a node". The page has no figure and no clock, so this only keeps the log and has the engine fold it into tables.

import type { Table } from "../../bridge/schema";
import type { Engine } from "../../engine/engine";
import { Refused } from "../../engine/failures";
import { Connection, type Hears } from "../../room/connection";
import { Delivery } from "../../room/delivery";
import { elapsed } from "../../room/elapsed";
import { foldIn, runBuild } from "../../room/engines";
import type { Entry, FromServer, Presence, Welcome } from "../../room/frames";
import type { Done, Line, May, Part, Pass, Person, Screen } from "../../room/model";
import { renamed } from "../../room/passes";
import { classTables, mayOf, nothing, nowhere, partsOf, peopleOf } from "../../room/state";
import { Words } from "../../words/room";
import { Absences } from "./patience";
import { noTables } from "./tables";

/** The room's number in the engine, which has no other. */
const id = 1;

export class TableRoom implements Hears {
  code: string;
  open = true;
  /** This participant's number; 0 for the projector view. */
  me = 0;
  people: readonly Person[] = [];
  parts: readonly Part[] = [];
  tables = noTables;
  readonly absences = new Absences(elapsed);

  #log: Entry[] = [];
  #state = nowhere;
  readonly #connection: Connection;
  readonly #delivery = new Delivery(this, (frame) => this.#connection.send(frame));
  readonly #here = new Map<number, Presence>();
  readonly #watchers = new Set<() => void>();
  #line: Line | undefined = { is: "coming" };
  /** The server's own trouble, if it has reported any. */
  #trouble: Line | undefined;
  /** Set until the log has been folded up to its length at the welcome. */
  #welcome: Welcome | undefined;
  #older = false;
  /** The server's clock minus elapsed(), in ms. */
  #offset = 0;
  #folding: Promise<void> = Promise.resolve();
  #telling = false;

  constructor(public pass: Pass | Screen, private readonly engine: Engine, private readonly failed: (why: unknown, retry: () => void) => void) {
    this.code = pass.code;
    this.#connection = new Connection(pass, this);
    this.#connection.open();
  }

  watch(heard: () => void): () => void {
    this.#watchers.add(heard);
    return () => this.#watchers.delete(heard);
  }

  /** A hidden tab gets no animation frames, and its table may still need it to time out a player. */
  changed(): void {
    if (this.#telling) return;
    this.#telling = true;
    queueMicrotask(() => {
      this.#telling = false;
      for (const heard of this.#watchers) heard();
    });
  }

  get length(): number {
    return this.#log.length;
  }

  get log(): readonly Entry[] {
    return this.#log;
  }

  get line(): Line {
    if (this.#state.ended) return { is: "ended" };
    return this.#line ?? (this.#older ? { is: "older" } : (this.#trouble ?? { is: this.#welcome ? "catching" : "well" }));
  }

  /** Whether this page is connected, and has read all of the log that it has been told of. */
  get current(): boolean {
    return !this.#line && !this.#welcome && this.#state.n === this.#log.length;
  }

  get may(): May {
    return this.people[this.me - 1]?.may ?? nothing;
  }

  get usual(): May | undefined {
    const { v, usual } = this.#state;
    return usual && mayOf(v, usual.can);
  }

  get part(): Part | undefined {
    return this.parts.find((p) => p.shown);
  }

  /** Whether teachers watch the tables instead of playing. */
  get isClass(): boolean {
    const view = this.#log[(this.part?.since ?? 0) - 1]?.["view"];
    return Array.isArray(view) && view.includes(classTables);
  }

  /** Those who are connected and get a seat. */
  get players(): readonly Person[] {
    const { isClass } = this;
    return this.people.filter((p) => p.here && !p.out && !(isClass && p.may.teach));
  }

  /** The time since a table last moved, in ms. */
  waited({ since }: Table): number {
    return elapsed() + this.#offset - since / 1000;
  }

  get unsent(): readonly string[] {
    return this.#delivery.unsent;
  }

  dismissUnsent(): void {
    this.#delivery.dismiss();
  }

  do(is: string, members: Omit<Entry, "is"> = {}): Done {
    return this.me ? this.#delivery.outbox.add({ ...members, is }, this.#log.length) : Promise.resolve(Words.screenWatches);
  }

  /** Connects now, also if another tab has taken over. */
  resume(): void {
    this.#connection.open();
  }

  turn(line: Line | undefined): void {
    this.#line = line;
    this.#here.clear();
    this.absences.reset(!line);
    if (line) this.#delivery.cut(line);
    this.changed();
  }

  hear(frame: FromServer): void {
    this.#delivery.hear(frame);
    switch (frame.m) {
      case "welcome":
        [this.#welcome, this.me, this.#trouble, this.#offset] = [frame, frame.p ?? 0, undefined, -Infinity];
        this.#heardTime(frame.h);
        this.#named(frame.code);
        if (this.me && "secret" in this.pass) this.#delivery.welcomed(this.pass.who);
        this.#enqueue(() => this.#caughtUp());
        break;
      case "log":
        this.#heardTime(frame.h);
        this.#take(frame.n, frame.e);
        break;
      case "tick":
        return this.#heardTime(frame.h);
      case "who":
        for (const { p, gone, ...presence } of frame.here ?? []) {
          if (gone) this.#here.delete(p);
          else this.#here.set(p, presence);
          this.absences.note(p, !gone);
        }
        this.people = peopleOf(this.#state, this.#here);
        break;
      case "door":
        this.#named(frame.code);
        break;
      case "state":
        this.#trouble = frame.is && frame.is !== "crowded" ? { is: frame.is === "saving" ? "saving" : "down", say: frame.say ?? "" } : undefined;
        break;
    }
    this.changed();
  }

  /** A room without new entries sends nothing, so the server's clock is extrapolated from the frame that was delayed least. */
  #heardTime(horizon: number | undefined): void {
    if (horizon) this.#offset = Math.max(this.#offset, horizon / 1000 - elapsed());
  }

  #named(code: string): void {
    this.open = code !== "";
    if (!code || code === this.code) return;
    this.code = code;
    this.pass = "secret" in this.pass ? renamed(this.pass, code) : { ...this.pass, code };
  }

  #take(n: number, entries: readonly Entry[]): void {
    if (n === 1 && this.#log.length > 0) {
      this.#log = [];
      this.#enqueue(() => void (this.#state = nowhere));
    }
    const log = this.#log, known = log.length - (n - 1);
    // Some entries are missing, and a new connection brings them.
    if (known < 0) return this.#connection.open();
    for (const e of entries.slice(known)) this.#delivery.outbox.seen(e, log.push(e), this.me);
    this.#enqueue(() => this.#fold(log));
  }

  #enqueue(step: () => void | Promise<void>): void {
    this.#folding = this.#folding.then(step).catch((why: unknown) => {
      // The engine may have lost the room, so the next fold starts over.
      this.#state = nowhere;
      this.failed(why, () => this.#enqueue(() => this.#fold(this.#log)));
    });
  }

  async #fold(log: readonly Entry[]): Promise<void> {
    const { engine } = this, was = this.#state, { outbox } = this.#delivery;
    if (was.n >= log.length) return;
    const build = log[0]?.["build"];
    if (!was.n && typeof build === "string") this.#older = !(await runBuild(engine, build));
    const { state, outcomes } = await foldIn(engine, "core", id, log, this.me, was);
    this.tables = await engine.ask("core", `tables ${id}\n`).catch((why: unknown) => {
      if (!(why instanceof Refused)) throw why;
      this.#older = true;
      return noTables;
    });
    this.#state = state;
    this.people = peopleOf(state, this.#here);
    this.parts = partsOf(state, log);
    for (const o of outcomes) if (this.me && o.by === this.me) outbox.landed(o.k, 0, o.void ? (o.say ?? o.void) : undefined);
    outbox.shown(0);
    this.#caughtUp();
    if (!this.#welcome) this.#delivery.teaches(this.may.teach);
    this.changed();
  }

  /** Resends what the log lacks, once it is complete up to the welcome. */
  #caughtUp(): void {
    const welcome = this.#welcome;
    if (!welcome || this.#state.n < (welcome.n ?? 0)) return;
    this.#welcome = undefined;
    this.#delivery.outbox.again(welcome.k ?? 0);
    this.#delivery.teaches(this.may.teach);
  }
}
