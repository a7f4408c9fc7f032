// A room on a page with a figure. It adds to RoomClient what needs the figure: showing the room's run, acting at the moment
// shown, attempts at challenges, and comparing the run with the others'.

import type { At } from "../../base/bridge/schema";
import type { Figure } from "../../figure/figure";
import { isReported } from "../../clients/room-client/delivery";
import { RoomClient } from "../../clients/room-client/room-client";
import { hasFlag, type View } from "../../model/view/view";
import type { PacedStory } from "../../model/view/paced";
import * as Say from "../../base/words/room";
import { Words } from "../../base/words/room";
import { Agreeing, type Compared } from "./agreeing";
import { Attempts } from "./attempts";
import { Checking } from "./checking";
import { Display, type Rooms } from "./display";
import { Driver, type DriverHost } from "./driver";
import type { Folded } from "../../clients/room-client/engines";
import { RoomSearch, type SearchHost } from "./search";
import { ofKind, type Entry, type EntryMembers, type FromServer, type Presence } from "../../clients/room-client/frames";
import { forbidden, type Shared } from "./hands";
import { main, positionOf, type Mirror } from "../../clients/room-client/mirror";
import { openKey } from "../../clients/room-client/nickname";
import { open } from "./opening";
import type { Agreement, Deed, Done, Letter, Line, Mine, Pass, Refusal, Room, Screen, Trying } from "../../clients/room-client/model";
import { opened } from "../../clients/room-client/passes";
import { PresenceMarks } from "./presence";
import { rootOf } from "../../clients/room-client/state";

export class Core extends RoomClient implements Room, DriverHost, Rooms, SearchHost {
  readonly #agreeing = new Agreeing((frame) => this.connection.send(frame), () => this.#agreed(), () => this.#display.wake());
  readonly #display: Display;
  readonly #hands: Driver;
  readonly #attempts: Attempts;
  readonly #finding: RoomSearch;
  readonly #checking: Checking;
  /** Attempts that this reader wants to see. */
  readonly #opening = new Set<string>();
  /** Where the room has ended. */
  #last: { readonly b: number; readonly at: At } | undefined;
  /** Whether this reader looks for a bad run. */
  #finds = false;

  /** seen: whether anybody looks at it yet. */
  constructor(pass: Pass | Screen, figure: Figure, seen: boolean) {
    // The figure offers its own retry, which calls again().
    super(pass, figure.engine, (why) => figure.failed(why as Error));
    this.#display = new Display(this, figure, seen);
    const marks = new PresenceMarks(this, figure, () => this.log);
    this.watch(() => marks.update());
    // The figure's controls show why a command failed. Watchers run before the next paint, so a repeat is never seen.
    this.watch(() => {
      if (isReported(figure.notice.element.textContent)) figure.notice.hide();
    });
    this.#finding = new RoomSearch(this, figure);
    this.#hands = new Driver(figure, this, this.#finding);
    this.#attempts = new Attempts(this, figure, this.delivery, () => this.changed());
    this.#checking = new Checking(this, figure.engine, (frame) => this.connection.send(frame), () => {
      this.derive();
      this.changed();
    });
  }

  protected override schedule(notify: () => void): void {
    requestAnimationFrame(notify);
  }

  failed(why: Error): void {
    this.#display.figure.failed(why);
  }

  // ---- what comes

  get watches(): boolean {
    return !("secret" in this.pass);
  }

  get author(): boolean {
    const { last = 0, branches, b } = this.state, changed = this.log[(last || (branches[rootOf(branches, b)]?.text ?? 0)) - 1]?.by;
    return changed && this.people[changed - 1]?.may.drive ? changed === this.me : this.#hands.leads;
  }

  arrive(): Promise<void> {
    return this.#display.arrive();
  }

  override turn(line: Line | undefined): void {
    if (line) this.#checking.cut();
    super.turn(line);
  }

  override hear(frame: FromServer): void {
    // A refusal to open an attempt names its challenge, as does a refusal to save one.
    if (frame.m === "no" && frame.c && this.#checking.refused(frame.c)) return;
    super.hear(frame);
    switch (frame.m) {
      case "tick":
      case "who":
        this.#display.wake();
        break;
      case "no":
        if (frame.c && this.#opening.size) this.#display.figure.notice.brief(frame.say);
        break;
      case "tries":
        this.#checking.told(frame.c, frame.t ?? []);
        this.derive();
        break;
      case "tried":
        if (!this.#opening.delete(`${frame.c} ${frame.p} ${frame.digest ?? ""}`)) void this.#checking.check({ digest: "", ...frame }, frame.text);
        else void this.instead(() => this.#attempts.show(frame.c, frame.p, frame.text)).then((why) => why && this.#display.figure.notice.brief(why));
        break;
      case "differ":
        if (this.#agreeing.differ(frame.b ?? 0, frame.ev, frame.others)) this.again();
        break;
    }
  }

  protected override fold(log: readonly Entry[]): Promise<Folded> {
    const { figure } = this.#display;
    return super.fold(log, figure.player && figure.opener.module);
  }

  protected override async showFolded({ state: was, module }: Omit<Folded, "outcomes">): Promise<void> {
    this.#checking.next();
    if (!was.n || module !== this.module) await this.#display.board(this.#hands);
    else if (this.log.slice(was.n, this.state.n).some((e) => e.is !== "beat")) await this.#display.sync();
    else this.#display.wake();
    this.#attempts.checkEarlier();
    // An attempt, or a search, was at something that the room has left behind.
    if (this.#apart && was.n && rootOf(this.state.branches, this.state.b) !== rootOf(was.branches, was.b)) this.follow();
  }

  protected override discardState(): void {
    this.#display.leave();
    super.discardState();
  }

  protected override derive(): void {
    super.derive(this.#checking.tries);
    this.#display.curtain(this.part?.hidden === true && !this.state.ended);
  }

  // ---- what there is

  override get line(): Line {
    const line = super.line, { behind } = this.#display;
    if (line.is === "older" && behind) return { is: "catching" };
    if (line.is !== "well") return line;
    if (behind && !this.#apart) return { is: "catching" };
    return this.state.running && this.pulse.waits(performance.now() * 1000) ? { is: "waiting" } : line;
  }

  /** An act that was void has no event, and a branch none of it. */
  get acted(): readonly number[] {
    return [...new Set(this.log.flatMap((e) => (this.me && e.is === "act" && e.by === this.me ? [Number(e["b"] ?? 0)] : [])))].sort((a, b) => a - b);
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

  attemptAt(c: number): ReturnType<Room["attemptAt"]> {
    const { submitter, solutions } = this.delivery, solution = solutions.at(c);
    return (solution ?? submitter.attempt(c)) && { solution };
  }

  get trying(): Trying | undefined {
    return this.#attempts.now;
  }

  get agreement(): Agreement {
    return this.#agreeing.now;
  }

  get deeds(): readonly Deed[] {
    const { mirror } = this;
    return (mirror?.acts ?? []).map(({ n, by, event, refused }): Deed => {
      const line = ofKind(this.log[n - 1], "act", "incident", "script", "revise")?.do ?? mirror?.run.event(event)?.x ?? "";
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
    return this.people.filter((p) => p.may.teach && p.p !== this.me).map((p) => this.presence.all.get(p.p)).find((is) => is?.roam && is.at);
  }

  /** The figure has drawn another moment. */
  painted(): void {
    const { view, may } = this, { element } = this.#display.figure, rest = this.#apart;
    element.classList.toggle("led", !may.drive && !rest);
    element.classList.toggle("idle", !rest && this.#hands.tools?.size === 0);
    if (view) this.#display.painted(view);
    // The others see what one looks at.
    if (view && (view.chosen?.kind === "node" ? view.chosen.id : undefined) !== this.presence.own.on) this.presence.announce();
    this.changed();
  }

  reached(t: number): void {
    this.delivery.outbox.shown(t);
    const { mirror, player } = this.#display;
    if (mirror && player && this.following && !this.lead && !this.older) void this.#agreeing.at(mirror, player.k, !this.state.running).catch(() => undefined);
  }

  why(line: string): string | undefined {
    if (this.disconnected || this.state.ended) return this.state.ended ? Words.over : undefined;
    return forbidden(line, this.state.classes, this.people[this.me - 1], (m) => this.mirror?.run.message(m)?.send.to);
  }

  // ---- what can be done

  /** The position that the reader sees, as entries have it. */
  get #seen(): At {
    const { player } = this.#display;
    if (!player) return this.state.at;
    return positionOf(player.session.run, player.k, player.t);
  }

  pause(): Done {
    return this.do("pause", { at: this.#seen });
  }

  override ask(question: Parameters<Room["ask"]>[0]): Done {
    // Only a paused room hides what happens next.
    if (this.state.running) void this.pause();
    return super.ask(question);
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

  async bring(): Promise<string | undefined> {
    const acted = (this.mirror?.acts.at(-1)?.event ?? 0) > (this.#display.player?.k ?? 0) && !this.mirror?.ahead;
    const why = this.#from === this.state.b && !acted ? await this.seek(this.#seen) : "";
    if (why === undefined) this.follow();
    // Where somebody has done something since, another branch begins.
    return why === undefined ? undefined : this.branch();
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

  challenge(goal: string, allow: string, limit: number): Done {
    return this.do("challenge", { ...this.fork, goal, allow, limit });
  }

  try(c: number): Done {
    return this.instead(() => this.#attempts.begin(c));
  }

  replaySolution(c: number): Done {
    return this.instead(() => this.#attempts.replay(c));
  }

  /** A run of one's own takes the place of the room's, if it can begin. */
  async instead(begin: () => Done): Promise<string | undefined> {
    this.#display.leave();
    const why = await begin();
    if (why) await this.#display.board(this.#hands);
    return why;
  }

  openTry(c: number, p: number): Done {
    const digest = this.#checking.tries.get(c)?.find((t) => t.p === p)?.digest ?? "";
    if (!this.delivery.requireConnection() || !this.connection.send({ m: "open", c, p, digest })) return Promise.resolve(Words.noAnswer);
    this.#opening.add(`${c} ${p} ${digest}`);
    return Promise.resolve(undefined);
  }

  async present(): Promise<string | undefined> {
    if (!this.trying) return undefined;
    const why = await this.#attempts.present();
    if (!why) this.follow();
    return why;
  }

  /** The teacher's or a driver's page says where the room's goal was reached; others do when nobody has. */
  claim(stop: EntryMembers["stop"]): void {
    const { may, state: { until } } = this, author = until && this.log[until.n - 1]?.by === this.me;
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
    this.presence.announce();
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
    this.presence.announce();
    this.changed();
  }

  #agreed(): void {
    this.presence.announce();
    this.changed();
  }

  searches(finds: boolean): void {
    if (finds === this.#finds) return;
    this.#finds = finds;
    this.presence.announce();
  }

  protected override viewpoint(): Presence {
    const roam = !this.#display.following && !this.#apart, chosen = this.view?.chosen, apart = this.agreement.is === "apart";
    return { ...(apart ? { apart } : {}), ...(this.#finds ? { finds: true } : {}), ...(roam ? { roam, b: this.#from, at: this.#seen } : {}), ...(chosen?.kind === "node" ? { on: chosen.id } : {}) };
  }

  /** Somebody looks from now on who takes no part. */
  look(): void {
    this.#display.see();
  }

  /** Whoever has only watched takes part from now on. Settles once he is in, or it is known that this takes longer. */
  admit(pass: Pass): Promise<void> {
    this.pass = pass;
    this.#display.see();
    this.connection.openWith(pass);
    return new Promise((done) => {
      const stop = this.watch(() => {
        if (!this.me && (this.disconnected?.next ?? Infinity) <= performance.now()) return;
        stop();
        done();
      });
    });
  }

  async report(): Promise<string> {
    const { chain } = this.#agreeing, { build } = this.state, text = await this.script(), lines = [Say.reportBuild(build), navigator.userAgent, ...chain.map(({ b, ev, x, others }) => Say.compared(b, ev, x, others))];
    const differs = chain.findLast((c) => c.others !== undefined && this.mirror?.named(c.b) === this.mirror?.branch);
    if (differs) lines.push(Say.judged(await this.#linkTo(differs, text).catch((e: unknown) => (e as Error).message)));
    return [...lines.map((line) => `# ${line}`), text].join("\n");
  }

  /** A link to a moment that was compared: the command line runs it, and says whether it has the same hash there. */
  async #linkTo({ ev, x }: Compared, text: string): Promise<string> {
    const { buildDigits, encode } = await import("../layouts/overlays"), time = this.mirror?.run.timeOf(ev) ?? 0;
    const fragment = await encode({ build: this.state.build.slice(0, buildDigits), scenario: "", branch: main, event: ev, time, hash: x, text });
    return new URL(__PLAY_URL__ + fragment, location.href).href;
  }

  async script(): Promise<string> {
    return this.mirror?.script() ?? "";
  }

  async moment(): Promise<string> {
    const { player } = this.#display;
    return player ? (await this.request(`text ${player.session.id} ${player.k} ${Math.floor(player.t)}`)).text : "";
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
}
