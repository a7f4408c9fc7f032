// The core of a room in a page. It keeps the log, has the engines fold it, and lets the figure show what the room shows; what a
// face or a hand wants of the room, it asks the log for.

import type { At } from "../bridge/schema";
import { withBody, type EngineRequest, type EngineResponse, type ModuleName } from "../bridge/ask";
import type { Figure } from "../figure/figure";
import { hasFlag, type View } from "../view/view";
import type { PacedStory } from "../view/paced";
import * as Say from "../words/room";
import { Words } from "../words/room";
import { Agreeing, type Compared } from "./agreeing";
import { Attempts } from "./attempts";
import { Checking } from "./checking";
import { Clock } from "./clock";
import { Connection, type Hears } from "./connection";
import { Delivery } from "./delivery";
import { Display, type Rooms } from "./display";
import { Driver, type DriverHost } from "./driver";
import { fold, runBuild } from "./engines";
import { RoomSearch, type SearchHost } from "./search";
import type { Entry, FromServer, Presence, Welcome } from "./frames";
import { forbidden, type Shared } from "./hands";
import { keepLog, keptLog } from "./stored-log";
import { main, positionOf, type Mirror } from "./mirror";
import { openKey } from "./nickname";
import { open } from "./opening";
import type { Agreement, Answer, Ask, Challenge, Clock as Time, Deed, Done, Grant, Letter, Line, May, Mine, Part, Pass, Person, Question, Referral, Refusal, Room, Screen, Sent, Trying } from "./model";
import { forget, opened, renamed } from "./passes";
import { PresenceMarks } from "./presence";
import { ScriptPlayback } from "./script-playback";
import { sessionsOf } from "./sessions";
import { challengesOf, clockOf, mayOf, nothing, nowhere, partsOf, peopleOf, playingVersion, questionsOf, referralOf, rights, rootOf } from "./state";

/** Presence is told so often at most, in ms. */
const hereEach = 500;
/** How long the room runs for a goal that is not reached, µs of virtual time. */
const untilMax = 60_000_000;
/** How long a code for another device is good, in ms. */
const moveMax = 5 * 60_000;

let rooms = 0;

export class Core implements Room, Hears, DriverHost, Rooms, SearchHost {
  readonly id = ++rooms;
  readonly pulse = new Clock();
  state = nowhere;
  module: ModuleName = "";
  me = 0;
  code: string;
  people: readonly Person[] = [];
  questions: readonly Question[] = [];
  challenges: readonly Challenge[] = [];
  part: Part | undefined;
  moved: Room["moved"];
  keeps = 0;
  open = true;

  #log: Entry[] = [];
  readonly #connection: Connection;
  readonly #delivery = new Delivery(this, (frame) => this.#connection.send(frame));
  readonly #outbox = this.#delivery.outbox;
  readonly #agreeing = new Agreeing((frame) => this.#connection.send(frame), () => this.#agreed(), () => this.#display.wake());
  readonly #display: Display;
  readonly #hands: Driver;
  readonly #attempts: Attempts;
  readonly #finding: RoomSearch;
  readonly #marks: PresenceMarks;
  readonly #watchers = new Set<() => void>();
  readonly #here = new Map<number, Presence>();
  readonly #voted = new Map<number, readonly number[]>();
  readonly #checking: Checking;
  readonly #scripted = new ScriptPlayback(this, () => this.#log);
  /** Attempts that this reader wants to see. */
  readonly #opening = new Set<string>();
  #line: Line | undefined = { is: "coming" };
  /** How the server is, where it is not well. */
  #server: Line | undefined;
  #welcome: Welcome | undefined;
  /** The log's length when this page was first welcomed as a participant. */
  #joinedAt: number | undefined;
  /** Whether its engines can't be run here: what is shown is computed by this page's own. */
  #older = false;
  /** Where the room has ended. */
  #last: { readonly b: number; readonly at: At } | undefined;
  #folding: Promise<unknown> = Promise.resolve();
  #telling = 0;
  #presence: Presence = {};
  /** Whether this reader looks for a bad run. */
  #finds = false;
  #hereNext: ReturnType<typeof setTimeout> | undefined;

  /** seen: whether anybody looks at it yet. */
  constructor(private pass: Pass | Screen, figure: Figure, seen: boolean) {
    this.code = pass.code;
    this.#display = new Display(this, figure, seen);
    this.#marks = new PresenceMarks(this, figure, () => this.#log);
    this.#finding = new RoomSearch(this, figure);
    this.#hands = new Driver(figure, this, this.#finding);
    this.#attempts = new Attempts(this, figure, this.#delivery.submitter, () => this.changed());
    this.#checking = new Checking(this, figure.engine, (frame) => this.#connection.send(frame), () => {
      this.#lists();
      this.changed();
    });
    this.#connection = new Connection(pass, this);
    this.#connection.open();
  }

  watch(heard: () => void): () => void {
    this.#watchers.add(heard);
    return () => this.#watchers.delete(heard);
  }

  changed(): void {
    this.#telling ||= requestAnimationFrame(() => {
      this.#telling = 0;
      this.#marks.update();
      for (const heard of this.#watchers) heard();
    });
  }

  failed(why: Error): void {
    this.#display.figure.failed(why);
  }

  // ---- what comes

  get length(): number {
    return this.#log.length;
  }

  get log(): readonly Entry[] {
    return this.#log;
  }

  get watches(): boolean {
    return !("secret" in this.pass);
  }

  get author(): boolean {
    const { last = 0, branches, b } = this.state, changed = this.#log[(last || (branches[rootOf(branches, b)]?.text ?? 0)) - 1]?.by;
    return changed && this.people[changed - 1]?.may.drive ? changed === this.me : this.#hands.leads;
  }

  arrive(): Promise<void> {
    return this.#display.arrive();
  }

  turn(told: Line | undefined): void {
    const line = told && this.#recall(told) ? { is: "ended" as const } : told;
    this.#line = line;
    if (line) {
      this.#delivery.cut(line);
      this.#checking.cut();
      this.#here.clear();
      this.#people();
      this.#lists();
    }
    this.changed();
  }

  /** The server knows nothing of the room any more: what this browser has kept of it does instead, if it has. */
  #recall({ is }: Line): boolean {
    const kept = (is === "ended" || is === "closed") && !this.#log.length ? keptLog(this.code) : undefined;
    if (!kept) return false;
    this.me = kept.me;
    this.pulse.reset();
    this.pulse.heard(performance.now() * 1000, kept.log.at(-1)?.t ?? 0);
    this.#take(1, kept.log);
    return true;
  }

  hear(frame: FromServer): void {
    // A refusal to open an attempt names its challenge, as does a refusal to save one.
    if (frame.m === "no" && frame.c && this.#checking.refused(frame.c)) return;
    this.#delivery.hear(frame);
    switch (frame.m) {
      case "welcome":
        this.#server = undefined;
        [this.#welcome, this.me, this.keeps] = [frame, frame.p ?? 0, frame.keep ?? 0];
        if (this.me) this.#joinedAt ??= frame.n ?? 0;
        this.#named(frame.code);
        this.pulse.reset();
        if (frame.h) this.pulse.heard(performance.now() * 1000, frame.h);
        this.#folding = this.#folding.then(() => this.#caughtUp());
        if (this.me && "secret" in this.pass && this.#delivery.welcomed(this.pass.who)) this.#presence = { ...this.#presence, hand: true };
        if (this.me) this.#connection.send({ m: "here", ...this.#presence });
        break;
      case "log":
        this.#take(frame.n, frame.e);
        // What was there before one came does not tell how late it is.
        if (frame.h) this.pulse.heard(performance.now() * 1000, frame.h);
        break;
      case "tick":
        this.pulse.heard(performance.now() * 1000, frame.h);
        this.#display.wake();
        return;
      case "no":
        if (frame.c && this.#opening.size) this.#display.figure.notice.brief(frame.say);
        this.#lists();
        break;
      case "ok":
        this.#lists();
        break;
      case "votes":
        this.#voted.set(frame.q, frame.who ?? []);
        this.#lists();
        break;
      case "tries":
        this.#checking.told(frame.c, (frame.t ?? []).map(({ p, acts = 0, goal = false }) => ({ p, acts, goal })));
        this.#lists();
        break;
      case "tried":
        if (!this.#opening.delete(`${frame.c} ${frame.p}`)) void this.#checking.check(frame.c, frame.p, frame.text);
        else void this.instead(() => this.#attempts.show(frame.c, frame.p, frame.text)).then((why) => why && this.#display.figure.notice.brief(why));
        break;
      case "who":
        for (const { p, gone, ...is } of frame.here ?? []) {
          if (gone) this.#here.delete(p);
          else this.#here.set(p, is);
        }
        this.#people();
        this.#display.wake();
        break;
      case "moved":
        this.moved = { p: frame.p ?? this.me, code: frame.code, until: Date.now() + moveMax };
        break;
      case "door":
        this.#named(frame.code);
        break;
      case "differ":
        if (this.#agreeing.differ(frame.b ?? 0, frame.ev, frame.others)) this.again();
        break;
      case "state":
        this.#server = frame.is ? { is: frame.is === "saving" || frame.is === "crowded" ? frame.is : "down", ...(frame.say ? { say: frame.say } : {}) } : undefined;
        break;
    }
    this.changed();
  }

  /** The room has that code, or none: then this browser goes on to know it by the last. */
  #named(code: string): void {
    this.open = code !== "";
    if (!code || code === this.code) return;
    this.code = code;
    this.pass = "secret" in this.pass ? renamed(this.pass, code) : { ...this.pass, code, of: this.pass.of && { ...this.pass.of, code } };
  }

  #take(n: number, entries: readonly Entry[]): void {
    // A log that begins anew has another past than the one that is here.
    if (n === 1 && this.#log.length > 0) {
      this.#log = [];
      this.#folding = this.#folding.then(() => {
        this.#display.leave();
        this.state = nowhere;
      });
    }
    const known = this.#log.length - (n - 1);
    // Something is missing: a new hello brings it.
    if (known < 0) return this.#connection.open();
    const fresh = entries.slice(known);
    if (fresh.length === 0) return;
    const log = this.#log;
    for (const e of fresh) {
      log.push(e);
      this.#outbox.seen(e, log.length, this.me);
    }
    this.#folding = this.#folding.then(() => this.#fold(log)).catch((e: unknown) => this.failed(e as Error));
  }

  request<R extends EngineRequest>(request: R, body = ""): Promise<EngineResponse<R>> {
    return this.#display.figure.engine.ask(this.module, withBody(request, body));
  }

  /** Has the engines take in what they don't have of the log, and shows what comes of it. */
  async #fold(log: readonly Entry[]): Promise<void> {
    const { engine } = this.#display.figure, was = this.state;
    if (was.n >= log.length) return;
    if (!was.n) this.#older = !(await runBuild(engine, String(log[0]?.["build"] ?? "")));
    const { module, state, outcomes } = await fold(engine, this.id, log, this.me, { module: this.module, state: was }, this.#display.figure.player && this.#display.figure.module);
    const first = !was.n || module !== this.module, entries = log.slice(was.n, state.n);
    [this.module, this.state] = [module, state];
    for (const o of outcomes) if (this.me && o.by === this.me) this.#outbox.landed(o.k, log[o.n - 1]?.t ?? 0, o.void ? (o.say ?? o.void) : undefined);
    this.#people();
    this.#lists();
    this.#checking.next();
    this.#caughtUp();
    if (!this.#welcome) this.#delivery.teaches(this.may.teach);
    if (first) await this.#display.board(this.#hands);
    else if (entries.some((e) => e.is !== "beat")) await this.#display.sync();
    else this.#display.wake();
    // An attempt, or a search, was at something that the room has left behind.
    if (this.#apart && was.n && rootOf(this.state.branches, this.state.b) !== rootOf(was.branches, was.b)) this.follow();
    this.changed();
  }

  /** Once the log is here up to where it was at the welcome, what it does not have is sent again. */
  #caughtUp(): void {
    const welcome = this.#welcome;
    if (!welcome || this.state.n < (welcome.n ?? 0)) return;
    this.#welcome = undefined;
    this.#outbox.again(welcome.k ?? 0);
    this.#delivery.teaches(this.may.teach);
    if (this.state.ended) this.turn({ is: "ended" });
  }

  #people(): void {
    this.people = peopleOf(this.state, this.#here);
  }

  #lists(): void {
    this.questions = questionsOf(this.state, this.#voted, this.#log).map((q) => this.#delivery.withAnswer(q, this.me));
    this.challenges = challengesOf(this.state, this.#checking.tries);
    this.part = this.parts.find((p) => p.shown);
    this.#display.curtain(this.part?.hidden === true && !this.state.ended);
  }

  // ---- what there is

  get line(): Line {
    if (this.#line) return this.#line;
    if (this.state.ended) return { is: "ended" };
    if (this.#older) return { is: this.#display.behind ? "catching" : "older" };
    if (this.#server) return this.#server;
    if (this.#display.behind && !this.#apart) return { is: "catching" };
    return this.state.running && this.pulse.waits(performance.now() * 1000) ? { is: "waiting" } : { is: "well" };
  }

  get current(): boolean {
    return !this.#line && !this.#welcome && this.state.n === this.#log.length;
  }

  get may(): May {
    return this.state.ended || this.#older ? nothing : (this.people[this.me - 1]?.may ?? nothing);
  }

  get usual(): May | undefined {
    const { v, usual } = this.state;
    return usual && mayOf(v, usual.can, usual.lock ?? []);
  }

  get rules(): readonly string[] {
    return this.state.rules ?? [];
  }

  get clock(): Time {
    return clockOf(this.state);
  }

  get parts(): readonly Part[] {
    return partsOf(this.state, this.#log);
  }

  get polledSinceJoining(): boolean {
    return this.#log.slice(this.#joinedAt ?? Infinity, this.state.n).some((e) => e.is === "ask");
  }

  get referral(): Referral | undefined {
    return referralOf(this.state, this.#log);
  }

  get lesson(): string {
    return this.part?.lesson ?? "";
  }


  /** An act that was void has no event, and a branch none of it. */
  get acted(): readonly number[] {
    return [...new Set(this.#log.flatMap((e) => (this.me && e.is === "act" && e.by === this.me ? [Number(e["b"] ?? 0)] : [])))].sort((a, b) => a - b);
  }

  get view(): View | undefined {
    return this.#display.figure.shown();
  }

  get following(): boolean {
    return this.#display.following && !this.#apart;
  }

  get aside(): boolean {
    return this.#finding.shown;
  }

  /** Whether the figure shows a run of this reader's own. */
  get #apart(): boolean {
    return this.trying !== undefined || this.aside;
  }

  get mirror(): Mirror | undefined {
    return this.#display.mirror;
  }

  get room(): Shared["room"] {
    return this.#display.at;
  }

  story(): PacedStory | undefined {
    return this.#display.story();
  }

  get trying(): Trying | undefined {
    return this.#attempts.now;
  }

  get sent(): readonly Sent[] {
    return this.#outbox.sent;
  }

  get unsent(): readonly string[] {
    return this.#delivery.unsent;
  }

  dismissUnsent(): void {
    this.#delivery.dismiss();
  }

  get agreement(): Agreement {
    return this.#agreeing.now;
  }

  get deeds(): readonly Deed[] {
    const { mirror } = this;
    return (mirror?.acts ?? []).map(({ n, by, event, refused }): Deed => {
      const line = String(this.#log[n - 1]?.["do"] ?? mirror?.run.event(event)?.x ?? "");
      return { n, p: by, line, at: { t: mirror?.run.timeOf(event) ?? 0, place: undefined }, ...(refused ? { refused } : {}) };
    });
  }

  get mine(): readonly Mine[] {
    const { view } = this, ids = this.people[this.me - 1]?.nodes ?? [];
    if (!view || !ids.length || this.#apart) return [];
    return view.frame.nodes.filter((n) => ids.includes(n.id)).map((node): Mine => {
      const inbox = node.inbox ?? [], sent = (m: string): Pick<Letter, "intent" | "epoch" | "sent"> & { lands: number } => {
        const { intent = "tell", epoch = 0, leaves = 0, lands = 0 } = view.run.message(m)?.send ?? {};
        return { intent, epoch, sent: leaves, lands };
      };
      const waits = inbox.map(({ m, ...item }): Letter => ({ m, ...item, ...sent(m), is: "waits" }));
      // The frame is of the last event, and to begin to wait is none.
      const manual = hasFlag(node, "manual"), flies = (view.frame.wire ?? []).filter((w) => w.to === node.id && !inbox.some((i) => i.m === w.m)).map((w): Letter =>
        ({ m: w.m, kind: w.kind, from: w.from, ...(w.text ? { text: w.text } : {}), ...sent(w.m), is: w.state ? "held" : manual && w.lands <= view.t ? "waits" : "flies" }));
      return { node, manual, letters: [...waits, ...flies.sort((a, b) => (a.lands ?? 0) - (b.lands ?? 0))], timers: node.timers ?? [] };
    });
  }

  /** While the room stands, all look where the teacher does. */
  get lead(): Presence | undefined {
    if (this.state.running) return undefined;
    return this.people.filter((p) => p.may.teach && p.p !== this.me).map((p) => this.#here.get(p.p)).find((is) => is?.roam && is.at);
  }

  /** The figure has drawn another moment. */
  painted(): void {
    const { view, may } = this, { element } = this.#display.figure, rest = this.#apart;
    element.classList.toggle("led", !may.drive && !rest);
    element.classList.toggle("idle", !rest && this.#hands.tools?.size === 0);
    if (view) this.#display.painted(view);
    // The others see what one looks at.
    if (view && (view.chosen?.kind === "node" ? view.chosen.id : undefined) !== this.#presence.on) this.#tellHere();
    this.changed();
  }

  reached(t: number): void {
    this.#outbox.shown(t);
    const { mirror, player } = this.#display;
    if (mirror && player && this.following && !this.lead && !this.#older) void this.#agreeing.at(mirror, player.k, !this.state.running).catch(() => undefined);
  }

  why(line: string): string | undefined {
    if (this.#line || this.state.ended) return this.state.ended ? Words.over : undefined;
    return forbidden(line, this.state.classes, this.people[this.me - 1], (m) => this.mirror?.run.message(m)?.send.to);
  }

  // ---- what can be done

  do(is: string, members: Omit<Entry, "is"> = {}): Done {
    if (!this.me) return Promise.resolve(Words.screenWatches);
    if (this.state.ended) return Promise.resolve(Words.over);
    if (this.#older) return Promise.resolve(Words.older);
    return this.#outbox.add({ ...members, is }, this.#log.length);
  }

  /** The position that the reader sees, as entries have it. */
  get #seen(): At {
    const { player } = this.#display;
    if (!player) return this.state.at;
    return positionOf(player.session.run, player.k, player.t);
  }

  play(): Done {
    return this.#scripted.play() ?? this.do("play");
  }

  pause(): Done {
    return this.do("pause", { at: this.#seen });
  }

  speed(num: number, den: number): Done {
    return this.do("speed", { num, den });
  }

  until(goal: string, again = false): Done {
    return this.do("until", { cond: goal, limit: untilMax, ...(again ? { again } : {}) });
  }

  act(line: string): Done {
    const [verb = "", m = ""] = line.split(" "), to = /^(deliver|drop|delay|duplicate)$/.test(verb) ? this.mirror?.run.message(m)?.send.to : undefined, { stopped } = this.#display;
    // At a goal that the room does not know of yet, an act belongs where this page has stopped.
    return this.do("act", { b: this.state.b, do: line, at: this.#seen, ...this.#hands.basis, ...(to ? { node: to } : {}), ...(stopped ? { hold: true } : {}) });
  }

  command(): void {
    this.#display.figure.sheet("command", undefined);
  }

  async branch(): Promise<string | undefined> {
    const why = await this.do("branch", this.fork);
    if (!why) this.follow();
    return why;
  }

  /** Where another future begins at what the figure shows. Acts may have that very moment: those that come after it are left out. */
  get fork(): { from: number; at: At; upto: number } {
    const { player } = this.#display, { acts = [] } = this.mirror ?? {}, { run } = player?.session ?? {}, t = Math.floor(player?.t ?? 0);
    const i = acts.findIndex((a) => a.event > (player?.k ?? 0)), next = acts[i], at: At = acts.some((a) => run?.timeOf(a.event) === t) ? [t] : this.#seen;
    return { from: this.#from, at, upto: next && next.n !== acts[i - 1]?.n ? next.n - 1 : this.state.n };
  }

  /** The branch that the reader looks at. */
  get #from(): number {
    return this.mirror?.numberOf(this.mirror.branch) ?? this.state.b;
  }

  show(branch: number): Done {
    return this.do("show", { b: branch });
  }

  seek(at: At): Done {
    return this.do("seek", { at });
  }

  async bring(): Promise<string | undefined> {
    const acted = (this.mirror?.acts.at(-1)?.event ?? 0) > (this.#display.player?.k ?? 0) && !this.mirror?.ahead;
    const why = this.#from === this.state.b && !acted ? await this.seek(this.#seen) : "";
    if (why === undefined) this.follow();
    // Where somebody has done something since, another branch begins.
    return why === undefined ? undefined : this.branch();
  }

  own(node: string, p: number): Done {
    return this.do("own", { node, p });
  }

  grant(to: number | readonly number[] | "*", { act, drive, teach, own, lock = [], net = 0 }: Grant): Done {
    const can = rights.watch + (act ? rights.act : 0) + (drive ? rights.drive : 0) + (teach ? rights.teach : 0) + (own && (this.state.v ?? 1) > 1 ? rights.own : 0);
    return this.do("grant", { to: typeof to === "number" ? [to] : to, can, ...(lock.length ? { lock } : {}), ...(net ? { net } : {}) });
  }

  sendOut(p: number): Done {
    return this.do("grant", { to: [p], can: 0 });
  }

  door(open: boolean): void {
    this.#delivery.request({ m: "door", open });
  }

  name(p: number, name: string): Done {
    return this.do("name", { p, name });
  }

  end(): Done {
    return this.do("end");
  }

  copy(): void {
    const { player, figure } = this.#display;
    if (player) void open(player, figure.notice, this.lesson);
  }

  async goOnWith(scenario: string): Done {
    if (!("secret" in this.pass)) return Words.screenWatches;
    const { num, den } = this.state;
    return opened({ name: "", scenario, num, den, page: this.part?.page ?? "", auto: this.mirror?.ahead ?? this.state.auto ?? false, rules: [], lesson: this.lesson, key: openKey.kept }, this.pass).then(() => undefined, (e: unknown) => (e as Refusal).say);
  }

  get namesPolls(): boolean {
    return (this.state.v ?? 1) >= playingVersion;
  }

  ask({ text, options, free, named }: Ask): Done {
    return this.do("ask", { text, options, ...(free ? { free, review: this.namesPolls } : {}), ...(named ? { named } : {}) });
  }

  publish(q: number, answers: Parameters<Room["publish"]>[1]): Done {
    return this.do("publish", { q, options: answers.map((a) => a.text), counts: answers.map((a) => a.count) });
  }

  vote(q: number, x: string): Done {
    if (!this.me) return Promise.resolve(Words.screenWatches);
    if (this.state.ended) return Promise.resolve(Words.over);
    // The student's notice comes from the same field, so the server gets a named vote only from someone who was told.
    this.#delivery.submitter.put({ m: "vote", q, x, ...(this.questions[q - 1]?.named ? { named: true } : {}) });
    this.#delivery.submitter.flush();
    this.#lists();
    this.changed();
    return Promise.resolve(undefined);
  }

  async close(q: number, run = false): Promise<string | undefined> {
    const why = await this.do("close", { q });
    return why ?? (run ? this.play() : undefined);
  }

  lift(q: number, { right = "?", why: text = "", whys: options = [], see }: Answer): Done {
    return this.do(this.questions[q - 1]?.closed ? "answer" : "close", { q, right, text, options, ...(see === undefined ? {} : { at: [see] }) });
  }

  refer(to: Referral): Done {
    return this.do("refer", { ...to });
  }

  challenge(goal: string, allow: string, limit: number): Done {
    return this.do("challenge", { ...this.fork, goal, allow, limit });
  }

  try(c: number): Done {
    return this.instead(() => this.#attempts.begin(c));
  }

  /** A run of one's own takes the place of the room's, if it can begin. */
  async instead(begin: () => Done): Promise<string | undefined> {
    this.#display.leave();
    const why = await begin();
    if (why) await this.#display.board(this.#hands);
    return why;
  }

  openTry(c: number, p: number): Done {
    if (!this.#delivery.requireConnection() || !this.#connection.send({ m: "open", c, p })) return Promise.resolve(Words.noAnswer);
    this.#opening.add(`${c} ${p}`);
    return Promise.resolve(undefined);
  }

  async present(): Promise<string | undefined> {
    const deeds = await this.#attempts.deeds(), why = deeds && (await this.do("branch", { ...deeds }));
    if (deeds && !why) this.follow();
    return why;
  }

  /** The teacher's or a driver's page says where the room's goal was reached; others do when nobody has. */
  claim(stop: Entry): void {
    const { may, state: { until } } = this, author = until && this.#log[until.n - 1]?.by === this.me;
    if (!may.act && !may.drive) return;
    const wait = author ? 0 : (may.drive ? 300 : 1000) + Math.random() * 300;
    setTimeout(() => {
      const now = this.state.until;
      if (now && now.n === stop["of"] && !now.found) void this.do("stop", stop);
    }, wait);
  }

  roam(): void {
    const { player, following } = this.#display;
    if (following) player?.pause();
    this.#display.following = false;
    this.#tellHere();
    this.changed();
  }

  follow(): void {
    this.#display.following = true;
    this.#display.player?.pause();
    if (this.#apart) {
      this.#attempts.leave();
      void this.#display.board(this.#hands).catch((e: unknown) => this.failed(e as Error));
    }
    this.#display.wake();
    this.#tellHere();
    this.changed();
  }

  #agreed(): void {
    this.#tellHere();
    this.changed();
  }

  hand(hand: boolean): void {
    if (!this.#delivery.hand(hand)) return;
    this.#presence = { ...this.#presence, hand };
    this.#tellHere();
  }

  searches(finds: boolean): void {
    if (finds === this.#finds) return;
    this.#finds = finds;
    this.#tellHere();
  }

  /** Where this reader looks, and whether his hand is up: the last word only, and not too often. */
  #tellHere(): void {
    if (this.#hereNext || !this.me || this.state.ended) return;
    this.#hereNext = setTimeout(() => {
      this.#hereNext = undefined;
      const { hand } = this.#presence, roam = !this.#display.following && !this.#apart, chosen = this.view?.chosen;
      const apart = this.agreement.is === "apart";
      const now: Presence = { ...(hand ? { hand } : {}), ...(apart ? { apart } : {}), ...(this.#finds ? { finds: true } : {}), ...(roam ? { roam, b: this.#from, at: this.#seen } : {}), ...(chosen?.kind === "node" ? { on: chosen.id } : {}) };
      const was = JSON.stringify(this.#presence);
      this.#presence = now;
      if (JSON.stringify(now) !== was || hand !== this.#here.get(this.me)?.hand) this.#connection.send({ m: "here", ...now });
      // Who looks elsewhere goes on to look elsewhere.
      if (roam) this.#tellHere();
    }, hereEach);
  }

  move(p?: number): void {
    this.#delivery.request({ m: "move", ...(p ? { p } : {}) });
  }

  resume(): void {
    this.#connection.open();
  }

  /** Somebody looks from now on who takes no part. */
  look(): void {
    this.#display.see();
  }

  /** Whoever has only watched takes part from now on. Settles once he is in, or it is known that this takes longer. */
  admit(pass: Pass): Promise<void> {
    this.pass = pass;
    this.#display.see();
    this.#connection.openWith(pass);
    return new Promise((done) => {
      const stop = this.watch(() => {
        if (!this.me && (this.#line?.next ?? Infinity) <= performance.now()) return;
        stop();
        done();
      });
    });
  }

  /** Computes all anew, in an engine of its own. */
  again(): void {
    this.#folding = this.#folding.then(async () => {
      this.#display.figure.engine.restart();
      this.#display.leave();
      this.state = nowhere;
      await this.#fold(this.#log);
    }).catch((e: unknown) => this.failed(e as Error));
  }

  async report(): Promise<string> {
    const { chain } = this.#agreeing, { build } = this.state, text = await this.script(), lines = [Say.reportBuild(build), navigator.userAgent, ...chain.map(({ b, ev, x, others }) => Say.compared(b, ev, x, others))];
    const differs = chain.findLast((c) => c.others !== undefined && this.mirror?.named(c.b) === this.mirror?.branch);
    if (differs) lines.push(Say.judged(await this.#linkTo(differs, text).catch((e: unknown) => (e as Error).message)));
    return [...lines.map((line) => `# ${line}`), text].join("\n");
  }

  /** A link to a moment that was compared: the command line runs it, and says whether it has the same hash there. */
  async #linkTo({ ev, x }: Compared, text: string): Promise<string> {
    const { linking } = await import("../layouts/overlays"), time = this.mirror?.run.timeOf(ev) ?? 0;
    const fragment = await linking.encode({ build: this.state.build.slice(0, linking.buildDigits), scenario: "", branch: main, event: ev, time, hash: x, text });
    return new URL(__PLAY_URL__ + fragment, location.href).href;
  }

  async script(): Promise<string> {
    return this.mirror?.script() ?? "";
  }

  async moment(): Promise<string> {
    const { player } = this.#display;
    return player ? (await this.request(`text ${player.session.id} ${player.k} ${Math.floor(player.t)}`)).text : "";
  }

  sessions(): Promise<string[]> {
    return sessionsOf(this.#display.figure.engine, this.id, this.#log, this);
  }

  keep(): void {
    if (this.state.ended) keepLog(this.code, { me: this.me, log: this.#log });
  }

  link(): void {
    void this.#display.figure.link();
  }

  seeAt(t: number): void {
    this.#hands.seek(t);
  }

  visit(branch: number): void {
    const { state } = this, last = (this.#last ??= { b: state.b, at: state.at }), at = branch === last.b ? last.at : state.branches[branch]?.stands;
    if (!state.ended || !at) return;
    this.state = { ...state, b: branch, at };
    this.#display.visit(branch, at, this.#hands);
    this.changed();
  }

  leave(): void {
    this.#connection.close();
    this.#delivery.close();
    void this.request(`leave ${this.id}`).catch(() => undefined);
    forget(this.pass.code);
  }
}
