// One participant's replica of a room. It has the engine fold the log, tracks presence, and delivers what the participant
// sends. RoomClient adds the commands.

import { withBody, type EngineRequest, type EngineResponse, type ModuleName } from "../../base/bridge/ask";
import type { Engine } from "../../model/engine/engine";
import { Clock } from "./clock";
import { fold, runBuild, type Folded } from "./engines";
import type { Entry, EntryKind, EntryMembers, FromServer, OnlyMembers, Presence, Welcome } from "./frames";
import type { Challenge, Done, Line, May, Part, Pass, Person, Question, Room, Screen, Sent, Try } from "./model";
import { forget, renamed } from "./passes";
import { buildOf, challengesOf, nothing, nowhere, partsOf, peopleOf, questionsOf } from "./state";
import { Words } from "../../base/words/room";
import { Delivery } from "./delivery";
import { LogFollower } from "./log-follower";
import { PresenceTracker } from "./presence-tracker";
import { keptLog } from "./stored-log";

/** How long a code for another device is valid, in ms. */
const transferValidMs = 5 * 60_000;

export type RoomEngine = Pick<Engine, "ask" | "build" | "restart">;

let lastId = 0;

export class Replica extends LogFollower {
  /** The room's number in the engine. */
  readonly id = ++lastId;
  /** The server's clock. */
  readonly pulse = new Clock();
  /** The fold of the log's first state.n entries, and the module that holds it. */
  state = nowhere;
  module: ModuleName = "";
  me = 0;
  open = true;
  keeps = 0;
  people: readonly Person[] = [];
  questions: readonly Question[] = [];
  challenges: readonly Challenge[] = [];
  part: Part | undefined;
  moved: Room["moved"];

  protected readonly delivery: Delivery = new Delivery(this, (frame) => this.connection.send(frame));
  protected readonly presence: PresenceTracker = new PresenceTracker(this, () => this.viewpoint(), (frame) => this.connection.send(frame));
  /** Why there is no connection; undefined while there is one. */
  protected disconnected: Line | undefined = { is: "coming" };
  /** Whether this page can't run the room's engines. The room is read-only then. */
  protected older = false;

  readonly #watchers = new Set<() => void>();
  readonly #voters = new Map<number, readonly number[]>();
  #serverTrouble: Line | undefined;
  /** Set until the log has been folded up to its length at the welcome. */
  #welcome: Welcome | undefined;
  /** The log's length when this page was first welcomed as a participant. */
  #joinedAt: number | undefined;
  /** The log of which the engine holds state.n entries. Unless it is this.log, the next fold starts over. */
  #foldedLog: readonly Entry[] | undefined;
  /** Folds run one at a time, in this queue. It never rejects. */
  #queue: Promise<void> = Promise.resolve();
  #notifying = false;

  /** onFailure is called if the engine fails. The next entry retries the fold even if the user doesn't. */
  constructor(
    public pass: Pass | Screen,
    readonly engine: RoomEngine,
    private readonly onFailure: (why: unknown, retry: () => void) => void,
  ) {
    super(pass);
  }

  watch(heard: () => void): () => void {
    this.#watchers.add(heard);
    return () => this.#watchers.delete(heard);
  }

  changed(): void {
    if (this.#notifying) return;
    this.#notifying = true;
    this.schedule(() => {
      this.#notifying = false;
      for (const heard of this.#watchers) heard();
    });
  }

  get code(): string {
    return this.pass.code;
  }

  get classId(): string | undefined {
    return ("secret" in this.pass ? this.pass : this.pass.of)?.class;
  }

  get line(): Line {
    if (this.state.ended && this.disconnected?.is !== "out" && this.disconnected?.is !== "ended") return { is: "ended" };
    if (this.disconnected) return this.disconnected;
    if (this.older) return { is: "older" };
    return this.#serverTrouble ?? { is: this.#welcome ? "catching" : "well" };
  }

  get current(): boolean {
    const folded = this.#foldedLog === this.log && this.state.n === this.length;
    return folded && !this.disconnected && !this.#welcome;
  }

  get may(): May {
    return this.state.ended || this.older ? nothing : (this.people[this.me - 1]?.may ?? nothing);
  }

  get parts(): readonly Part[] {
    return partsOf(this.state, this.log);
  }

  get polledSinceJoining(): boolean {
    return this.log.slice(this.#joinedAt ?? Infinity, this.state.n).some((e) => e.is === "ask");
  }

  get sent(): readonly Sent[] {
    return this.delivery.outbox.sent;
  }

  get unsent(): readonly string[] {
    return this.delivery.unsent;
  }

  dismissUnsent(): void {
    this.delivery.dismiss();
  }

  /** Appends an entry to the log. */
  do<K extends EntryKind, M extends EntryMembers[K]>(is: K, members?: OnlyMembers<K, M>): Done {
    if (!this.me) return Promise.resolve(Words.screenWatches);
    if (this.state.ended) return Promise.resolve(Words.over);
    if (this.older) return Promise.resolve(Words.older);
    return this.delivery.append({ ...members, is } as Entry, this.length);
  }

  request<R extends EngineRequest>(request: R, body = ""): Promise<EngineResponse<R>> {
    return this.engine.ask(this.module, withBody(request, body));
  }

  /** Folds the whole log again, in a restarted engine. */
  again(): void {
    this.#enqueue(() => {
      this.engine.restart();
      this.#foldedLog = undefined;
      return this.#advance();
    });
  }

  leave(): void {
    this.connection.close();
    this.delivery.close();
    this.presence.close();
    void this.request(`leave ${this.id}`).catch(() => undefined);
    forget(this.code);
  }

  // ---- The connection

  turn(status: Line | undefined): void {
    const recalled = status !== undefined && this.#recall(status);
    this.disconnected = recalled ? { is: "ended" } : status;
    if (this.disconnected) {
      this.delivery.cut(this.disconnected);
      // The entry that ends a room arrives just before the connection closes, and only its fold confirms it.
      this.#enqueue(() => {
        if (this.disconnected) this.delivery.abandon(this.disconnected);
        this.derive();
        this.changed();
      });
      this.presence.all.clear();
      this.#derivePeople();
      this.derive();
    }
    this.changed();
  }

  /** Loads this browser's copy of a room that the server no longer has. Returns whether it did. */
  #recall({ is }: Line): boolean {
    const gone = (is === "ended" || is === "closed") && this.length === 0;
    const kept = gone ? keptLog(this.code) : undefined;
    if (!kept) return false;
    this.me = kept.me;
    this.pulse.reset();
    this.#heardTime(kept.log.at(-1)?.t ?? 0);
    this.take(1, kept.log);
    return true;
  }

  override hear(frame: FromServer): void {
    this.delivery.hear(frame);
    super.hear(frame);
    switch (frame.m) {
      case "welcome":
        this.#welcomed(frame);
        break;
      case "log":
        this.#heardTime(frame.h);
        break;
      case "tick":
        return this.#heardTime(frame.h);
      case "no":
      case "ok":
        this.derive();
        break;
      case "votes":
        this.#voters.set(frame.q, frame.who ?? []);
        this.derive();
        break;
      case "who":
        this.presence.hear(frame);
        this.#derivePeople();
        break;
      case "moved":
        this.moved = { p: frame.p ?? this.me, code: frame.code, until: Date.now() + transferValidMs };
        break;
      case "door":
        this.#setCode(frame.code);
        break;
      case "state": {
        const is = frame.is === "saving" || frame.is === "crowded" ? frame.is : "down";
        this.#serverTrouble = frame.is ? { is, ...(frame.say ? { say: frame.say } : {}) } : undefined;
        break;
      }
    }
    this.changed();
  }

  #welcomed(welcome: Welcome): void {
    this.#welcome = welcome;
    this.#serverTrouble = undefined;
    this.me = welcome.p;
    this.keeps = welcome.keep;
    this.#setCode(welcome.code);
    this.pulse.reset();
    this.#heardTime(welcome.h);
    this.#enqueue(async () => {
      await this.#advance();
      this.#resumeDelivery();
    });
    if (!("secret" in this.pass)) return;
    this.#joinedAt ??= welcome.n;
    const handWasUp = this.delivery.welcomed(this.pass.who);
    this.presence.handUp ||= handWasUp;
    this.presence.reconnected();
  }

  /** A frame of past entries has no horizon. */
  #heardTime(horizon: number): void {
    if (horizon) this.pulse.heard(performance.now() * 1000, horizon);
  }

  /** A room that nobody can join has no code, and this browser keeps knowing it by its last one. */
  #setCode(code: string): void {
    const { pass } = this;
    this.open = code !== "";
    if (!code || code === pass.code) return;
    this.pass = "secret" in pass ? renamed(pass, code) : { code, of: pass.of && { ...pass.of, code } };
  }

  // ---- The fold

  protected appended(fresh: readonly Entry[]): void {
    const first = this.length - fresh.length + 1;
    for (const [i, entry] of fresh.entries()) this.delivery.outbox.seen(entry, first + i, this.me);
    this.#enqueue(() => this.#advance());
  }

  #enqueue(step: () => void | Promise<void>): void {
    const retry = (): void => this.#enqueue(() => this.#advance());
    this.#queue = this.#queue.then(step).catch((why: unknown) => this.onFailure(why, retry));
  }

  /** Folds the entries that the engine lacks. */
  async #advance(): Promise<void> {
    const { log } = this;
    if (this.state.n > 0 && this.#foldedLog !== log) this.discardState();
    const before = { state: this.state, module: this.module };
    if (before.state.n >= log.length) return;
    // If the fold fails, the engine may have lost the room or taken only some entries.
    this.#foldedLog = undefined;
    if (before.state.n === 0) this.older = !(await runBuild(this.engine, buildOf(log)));
    const { module, state, outcomes } = await this.fold(log);
    this.#foldedLog = log;
    this.module = module;
    this.state = state;
    for (const o of outcomes) {
      const refusal = o.void ? (o.say ?? o.void) : undefined;
      if (this.me && o.by === this.me) this.delivery.outbox.landed(o.k, log[o.n - 1]?.t ?? 0, refusal);
    }
    this.#derivePeople();
    this.derive();
    this.#resumeDelivery();
    await this.showFolded(before);
    this.changed();
  }

  /** Resends what the log lacks, once it is folded up to its length at the welcome. */
  #resumeDelivery(): void {
    const welcome = this.#welcome;
    if (welcome && this.state.n < welcome.n) return;
    this.#welcome = undefined;
    if (welcome) this.delivery.outbox.again(welcome.k);
    this.delivery.teaches(this.may.teach);
    if (welcome && this.state.ended) this.turn(this.disconnected?.is === "ended" ? this.disconnected : { is: "ended" });
  }

  #derivePeople(): void {
    this.people = peopleOf(this.state, this.presence.all);
  }

  // ---- What a kind of page may override

  /** Decides when watchers run. The default also works in a hidden tab, which gets no animation frames. */
  protected schedule(notify: () => void): void {
    queueMicrotask(notify);
  }

  /** Has the engine fold the entries after state.n. loaded: a module to prefer at the start. */
  protected fold(log: readonly Entry[], loaded?: ModuleName): Promise<Folded> {
    return fold(this.engine, this.id, log, this.me, { module: this.module, state: this.state }, loaded);
  }

  /** Shows a new state. The next fold waits for it. Without a figure, an entry is visible as soon as it is folded. */
  protected showFolded(_before: Omit<Folded, "outcomes">): Promise<void> {
    this.delivery.outbox.shown(Infinity);
    return Promise.resolve();
  }

  /** Called before a fold starts over. */
  protected discardState(): void {
    this.state = nowhere;
  }

  /** Recomputes the polls, the challenges and the part shown. */
  protected derive(tries: ReadonlyMap<number, readonly Try[]> = new Map()): void {
    this.questions = questionsOf(this.state, this.#voters, this.log).map((q) => this.delivery.withAnswer(q, this.me));
    this.challenges = challengesOf(this.state, tries, this.log);
    this.part = this.parts.find((p) => p.shown);
  }

  /** What this participant is looking at, for the others to see. */
  protected viewpoint(): Presence {
    return {};
  }
}
