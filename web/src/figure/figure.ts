// A figure: one session, one playhead, and the parts that display them. It renders at most once per animation frame and has at most one
// frame request in flight.

import type { Frame } from "../bridge/schema";
import type { Asks, ModuleName } from "../bridge/ask";
import { Alone, type Basis, type Company, type ExecutorHost, type Executor, type Revision } from "./executor";
import { nodesOf } from "../engine/names";
import type { Surface } from "./surface";
import { isTyping, containKey } from "../dom/keyboard";
import type { Features, Overlays } from "./features";
import { h } from "../dom/dom";
import { Lazy } from "../dom/lazy";
import { abroad } from "../dom/site";
import { bringPicture } from "../picture/renderers";
import type { Ref } from "../view/scene";
import { Engine } from "../engine/engine";
import { Barred, Dead, Refused, Unreachable } from "../engine/failures";
import { isStarter } from "../engine/program";
import { ended as sentenceOf } from "../engine/sentences";
import { Session } from "../engine/session";
import { parseMoment, type Moment } from "../engine/time";
import { endingOf } from "../view/paced";
import { Teller } from "../playback/teller";
import * as Say from "../words/player";
import { Words } from "../words/player";
import { Causes } from "./causes";
import { FrameClock } from "../playback/frame-clock";
import { HiddenFuture } from "./hidden-future";
import { openSession, playerAt, openScenario, type OpenedRun, type SessionFactory } from "./open-run";
import { Notice, type NoticeAction } from "./notice";
import type { FigureOptions } from "./options";
import { Incomplete, Parts } from "./parts";
import { Player, speedOf } from "../playback/player";
import { scenarioTitle } from "./narration";
import type { SpaceTime } from "./spacetime";
import { TimeWindow } from "./time-window";
import { approximateFrame, markLocked, sameRef, type SheetName, type View, type Move, type Hands } from "../view/view";
import { violationText } from "./violation";
import { narrowBelow, narrowInColumnBelow } from "./widths";

/** During playback, the time between frame requests per node, and its upper limit, in ms. Frames of large clusters are expensive. */
const fetchMsPerNode = 2.5, maxFetchIntervalMs = 600;

/** Most browsers don't retry a failed script import until the page is reloaded. */
const reloadPage: NoticeAction = { label: Words.loadAgain, go: () => location.reload() };

const noTools: ReadonlySet<string> = new Set();

/** All figures on the page. */
export const figures = new Set<Figure>();

/** Loads the code that checks scenarios other than the page's own. */
const loadScenarioCheck = (): Promise<typeof import("../engine/scenario-check")> => import("../engine/scenario-check");

export class Figure implements Hands, ExecutorHost {
  readonly element: HTMLElement;
  readonly notice = new Notice();
  readonly #features: Features;
  readonly #overlays = new Lazy(() => this.#features.overlays());
  /** Hides what the reader may not see yet. */
  readonly veil = new HiddenFuture();
  /** The reader can't go past this moment, whichever scenario is loaded. */
  gate: Moment | undefined;
  floor: Moment | undefined;
  /** Whether the end card is withheld, because it would answer a question on the page. */
  undecided = false;
  /** Called when the figure scrolls back into view. */
  returned: (() => void) | undefined;
  /** Lets the page put the run that it wants to share into the figure, before Invite opens a room on it. */
  beforeInvite: (() => Promise<unknown>) | undefined;
  /** The same, before Share makes a link. */
  beforeLink: (() => Promise<unknown>) | undefined;
  /** Whether the page shows the run in its own way, so that the parts needn't be drawn. */
  unseen = false;
  readonly #resize = new ResizeObserver(() => this.#measure());
  readonly #parts: Parts;
  readonly #visibility: IntersectionObserver;

  #session: Session | undefined;
  #player: Player | undefined;
  #view: View | undefined;
  #frame: Frame | undefined;
  #fetching = false;
  #fetchedAt = 0;
  readonly #clock: FrameClock;
  #how: Move = "seek";
  #narrow = false;
  #selected: Ref | undefined;
  #focus: Ref | undefined;
  readonly #causes = new Causes();
  readonly #window: TimeWindow;
  #executor: Executor = new Alone(this);
  /** The most recently chosen goal. */
  #goal = "";
  /** Whether the reader has replaced the page's scenario. */
  #customScenario = false;
  /** The page's scenario as the engine prints it. It equals the session's text until the reader changes the run. */
  #originalText: string | undefined;
  #speed: number | undefined;
  #varying: Promise<Refused | undefined> = Promise.resolve(undefined);
  /** Whether the notice is about a violation or the end of the run. */
  #endNotice = false;
  /** Counts the calls of board. Of two runs on their way, only the later is shown, whichever is ready first. */
  #boardings = 0;
  #engineDead = false;
  #closed = false;

  constructor(
    readonly engine: Asks & Pick<Engine, "restart">,
    readonly options: FigureOptions,
    features: (figure: Figure) => Features,
  ) {
    figures.add(this);
    // The tabindex lets the figure receive keys after a click in browsers that don't focus buttons.
    this.element = h("div", { class: options.whole ? "lab whole" : options.view ? `lab figure ${options.layout === "framed" ? "framed" : "lesson"}` : "lab figure", role: "group", "aria-label": scenarioTitle(options.text) ?? (options.name || Words.aRun), tabindex: -1 });
    this.#window = new TimeWindow(options.window);
    this.#clock = new FrameClock(options.hero || options.picture || matchMedia("(pointer: coarse)").matches);
    // Added first, so that errors can be shown before the parts have loaded.
    this.element.append(this.notice.element);
    this.#features = features(this);
    this.#parts = new Parts(this, this.#features, this.#resize);
    // Prefetch the overlays on hover or focus, so that the first click needn't wait. Readers who never interact don't load them.
    for (const near of ["pointerenter", "focusin"]) this.element.addEventListener(near, () => void this.#overlays.get().catch(() => undefined), { once: true });
    this.element.addEventListener("keydown", (e) => {
      if (e.defaultPrevented || isTyping(e)) return;
      // A run that was just opened has no view until it renders, and the key must not be lost.
      if (!this.#view) this.#paint();
      if (!this.#view) return;
      // Comparing branches is read-only, so only navigation keys work.
      if (this.#overlays.now?.compares && !/^( |Arrow\w+|[[\]t?])$/.test(e.key)) return;
      // Use the current selection: a fast user can select a node and crash it before the next render.
      const view = { ...this.#view, chosen: this.#selected, focus: this.#focus };
      if (this.#features.list.some((feature) => feature.key?.(e, view))) e.preventDefault();
    });
    this.element.addEventListener("keydown", containKey);
    this.#resize.observe(this.element);
    // Pause when scrolled out of view.
    this.#visibility = new IntersectionObserver((entries) => {
      const seen = entries.at(-1)?.isIntersecting ?? true;
      if (seen) this.returned?.();
      else this.#player?.pause();
    });
    this.#visibility.observe(this.element);
  }

  /** Loads the engine and opens the scenario. */
  async start(): Promise<void> {
    if (!Engine.possible) {
      this.lacks(Words.noWebAssembly);
      return;
    }
    await this.visit(this.options.fragment);
    if (!this.element.classList.contains("failed")) await this.begin();
  }

  /** Supplies a scenario that was not in the page. With overrides, it is no longer the site's version. */
  bring(text: string, module: string | undefined, overrides: string): void {
    Object.assign(this.options, { text, overrides, module: this.options.module ?? module }, overrides && { scenario: "" });
    const title = scenarioTitle(text);
    if (title) this.element.setAttribute("aria-label", title);
  }

  #setFailed(failed: boolean): void {
    this.element.classList.toggle("failed", failed);
    if (failed) this.element.classList.remove("alive");
    this.options.failed?.(failed);
    if (failed) this.options.drawn?.();
  }

  /** Marks the figure as failed and shows the reason. */
  lacks(why: string, ...doings: NoticeAction[]): void {
    this.#setFailed(true);
    this.notice.show(why, true, ...doings);
  }

  /** Opens a moment link. Other fragments are ignored. */
  async visit(fragment: string): Promise<void> {
    if (/^#\d+\./.test(fragment)) await (await this.#loadOverlays())?.visit(fragment);
  }

  /** Opens the page's scenario, unless a run is already loaded. */
  async begin(): Promise<void> {
    if (!this.#session) await this.#open(this.options.text, this.options.at);
  }

  close(): void {
    this.#closed = true;
    figures.delete(this);
    this.#overlays.now?.dispose();
    this.#player?.pause();
    this.#session?.close();
    this.#resize.disconnect();
    this.#visibility.disconnect();
    this.#clock.cancel(this.#paint);
  }

  #measure(): void {
    const width = this.element.clientWidth;
    if (!width) return;
    const narrow = width < (this.options.layout ? narrowInColumnBelow : narrowBelow);
    if (narrow !== this.#narrow) {
      this.#narrow = narrow;
      this.#window.turn(narrow);
      this.#overlays.now?.close();
    }
    this.#parts.measure();
    this.element.classList.toggle("narrow", narrow);
    this.element.classList.toggle("mid", !narrow && width < 1100);
    this.#schedulePaint("seek");
  }

  // ---- opening

  async #open(text: string, at: string, own = this.#customScenario): Promise<void> {
    this.#engineDead = false;
    this.#setFailed(false);
    try {
      await this.put(text, own, (session) => playerAt(this, session, at));
    } catch (e) {
      this.failed(e as Error);
      // The editor would cover an embedding page and take its focus. There, the notice offers it.
      if (e instanceof Refused && (this.options.whole || !(abroad || this.options.show))) void this.#edit(text, undefined, e);
    }
  }

  /** Runs a scenario in place of the current one, starting at the moment that seek selects. With an executor, it is not shared. */
  async put(text: string, own: boolean, seek: (session: Session) => Promise<Player>, executor?: Executor): Promise<OpenedRun | undefined> {
    if (!executor) return this.revise(text, { own }, seek);
    this.#boardings++;
    return this.#put(text, seek, (opened) => this.#showNewRun(opened, own, executor));
  }

  /** Like put. On a shared page it changes everyone's run, and throws Refused if someone else has changed it first. */
  revise(text: string, revision: Revision, seek: (session: Session) => Promise<Player>): Promise<OpenedRun | undefined> {
    return this.#put(text, seek, (opened) => this.#showNewRun(opened, revision.own ?? false), revision);
  }

  /** Opens a scenario, and shows it or, with a revision of a shared run, hands it to the room. */
  async #put(text: string, seek: (session: Session) => Promise<Player>, show: (opened: OpenedRun) => void, revision?: Revision): Promise<OpenedRun | undefined> {
    const executor = this.#executor, { basis } = executor;
    if (!basis) this.#player?.pause();
    const opened = await openScenario(this, await this.#module(text), text, seek);
    if (!opened) return undefined;
    if (!basis || !revision) {
      show(opened);
      return opened;
    }
    try {
      await executor.revise?.(opened.player, { basis, ...revision });
    } finally {
      opened.player.session.close();
    }
    return this.#player && this.#frame && { player: this.#player, frame: this.#frame };
  }

  /** Shows a new run, with the window and selection reset. */
  #showNewRun(opened: OpenedRun, own: boolean, executor?: Executor): void {
    this.#window.reset();
    this.#selected = this.#focus = undefined;
    this.#attach(opened, own, executor);
  }

  /** Runs another scenario and shows the given moment. */
  async open(text: string, at: string): Promise<Refused | undefined> {
    const problem = await this.#check(text);
    if (!problem) await this.#open(text, at);
    return problem;
  }

  /** Runs another scenario, keeping the current moment, branch and view, if it is still wanted once ready. Returns any refusal. */
  async rerun(text: string, wanted = (): boolean => true): Promise<Refused | undefined> {
    const old = this.#player;
    if (!old) return undefined;
    try {
      const { branch } = old.session, { t } = old;
      const opened = await openScenario(this, await this.#module(text), text, async (session) => {
        if (session.branches.some((b) => b.name === branch) && branch !== session.branch) await session.switchTo(branch);
        await session.reach(t);
        const player = this.playerOf(session);
        player.stop = old.stop;
        player.seek(t);
        return player;
      });
      // Another run may have been opened in the meantime.
      if (opened && this.#player === old && wanted()) this.#attach(opened, this.#customScenario);
      else opened?.player.session.close();
      return undefined;
    } catch (e) {
      if (e instanceof Refused) return e;
      this.failed(e as Error);
      return undefined;
    }
  }

  /** Like put, but keeps the window and the selection. For a run that is nearly the same, such as after an edit of its program. */
  async replace(text: string, seek: (session: Session) => Promise<Player>): Promise<void> {
    const own = this.#customScenario;
    await this.#put(text, seek, (opened) => this.#attach(opened, own), { own });
    this.#engineDead = false;
  }

  /** Runs a scenario without showing it, for as long as use takes. Throws Refused. */
  async rehearse<T>(text: string, use: (session: Session) => Promise<T>): Promise<T> {
    const session = new Session(this.engine, await this.#module(text), () => undefined, () => undefined);
    try {
      await session.open(text);
      return await use(session);
    } finally {
      session.close();
    }
  }

  /**
   * Replaces the current run with a shared one, starting at the event that open returns. own: a reader supplied its scenario. edited: it is
   * an edit of the current one, which keeps the window and the selection, as does sharing the current one.
   */
  async board(make: SessionFactory, open: () => Promise<number>, executor: Executor, own = false, edited = false): Promise<Player | undefined> {
    const request = ++this.#boardings, opened = await openSession(this, make, async (session) => {
      session.shared = true;
      const at = await open(), player = this.playerOf(session);
      player.show(at);
      return player;
    });
    if (request !== this.#boardings) opened?.player.session.close();
    if (!opened || request !== this.#boardings) return undefined;
    this.#engineDead = false;
    this.#setFailed(false);
    const was = this.#session, now = opened.player.session, invited = was?.shared === false && was.opened === now.opened;
    if (invited || (edited && now.decl.name === was?.decl.name)) this.#attach(opened, own, executor);
    else this.#showNewRun(opened, own, executor);
    return opened.player;
  }

  /**
   * Waits until the parts can draw the frame. If the page has a prerendered figure, also waits for the end of the script and for the story,
   * which that figure shows. So does a recording, which opens with its verdict.
   */
  async drawable(player: Player, frame: Frame): Promise<boolean> {
    const { session } = player;
    await Promise.all([this.#parts.ready(session, frame), bringPicture(frame), bringPicture(this.veil.frame(frame))]);
    if (this.options.first?.() || session.decl.recording) await Promise.all([this.#awaitStory(player), this.#parts.bring(frame, session)]);
    return !this.#closed;
  }

  playerOf(session: Session): Player {
    const player: Player = new Player(session, (how) => player === this.#player && this.#schedulePaint(how), () => this.options.stopped?.(), this.#clock);
    player.speed = this.#speed ?? speedOf(session.decl);
    player.auto = this.#speed === undefined;
    player.gate = this.gate;
    player.floor = this.floor;
    if (session.ahead && !this.options.picture) {
      const { sandbox = false, whole, view, at } = this.options, live = !session.decl.recording;
      player.teller = new Teller(session, { sandbox: sandbox && live, fixes: !view && live, opensAt: whole || !live ? 0 : (parseMoment(at)?.t ?? 0) }, () => player === this.#player && this.#schedulePaint("seek", true));
    }
    return player;
  }

  async #awaitStory(player: Player): Promise<void> {
    do {
      await player.session.reachScriptEnd();
      await this.#refreshStory(player);
    } while (player.teller?.stale && !this.#closed);
  }

  /** Brings the story up to date, as far as the reader may see it. A challenge has its own deadline and verdict, so it gets no ending. */
  #refreshStory({ teller, gate, last, session }: Player): Promise<void> | undefined {
    const { deadline } = session;
    return teller?.refresh(gate ? { event: last, t: gate.t } : deadline === undefined ? undefined : { event: Infinity, t: deadline }, this.veil.client !== undefined);
  }

  #attach({ player, frame }: OpenedRun, own: boolean, executor: Executor = new Alone(this)): void {
    const { session } = player;
    this.#session?.close();
    this.#customScenario = own;
    [this.#session, this.#player, this.#frame, this.#view] = [session, player, frame, undefined];
    this.#executor = executor;
    this.#originalText = session.opened === this.options.text ? session.text : undefined;
    this.why(undefined);
    this.notice.hide();
    session.computeTo(player.t);
    this.element.classList.add("alive");
    this.options.alive();
    this.#schedulePaint("seek");
  }

  /** The page names the module for its own scenario. For any other, look it up, trying the loaded module first. */
  async #module(text: string): Promise<ModuleName> {
    const first = this.module, isNamed = text === this.options.text && first === this.options.module;
    return first && isNamed ? first : (await loadScenarioCheck()).moduleOf(this.engine, text, first);
  }

  /** The module to try first: the page's starter, which stays loaded, or else the one in use. */
  get module(): ModuleName | undefined {
    const named = this.options.module, inUse = this.#session?.module ?? named;
    if (this.engine.build) return isStarter(inUse) ? undefined : inUse; // a room's stored build has no starters
    return isStarter(named) ? named : inUse;
  }

  async #check(text: string): Promise<Refused | undefined> {
    return (await loadScenarioCheck()).check(this.engine, text, this.module);
  }

  async reopen(text: string): Promise<Refused | undefined> {
    const { refuses } = this.#executor, problem = refuses ? new Refused({ line: 0, text: refuses }) : await this.#check(text);
    if (problem) return problem;
    if (this.basis) {
      return this.#rerunWith(async () => {
        await this.put(text, true, (session) => playerAt(this, session, ""));
      });
    }
    await this.#open(text, "", true);
    return undefined;
  }

  failed(why: Error): void {
    if (this.#closed) return;
    // With no run to show, fall back to the page's scenario text.
    if (!this.#session) this.#setFailed(true);
    if (why instanceof Barred) {
      this.lacks(Words.noWebAssembly);
    } else if (why instanceof Refused) {
      const line = why.line ? Say.onLine(why.line) : "";
      this.notice.show(`${line}${why.message}`, true, { label: Words.editTheScenario, go: () => void this.#edit(this.#session?.text ?? this.options.text, undefined, why) });
    } else if (why instanceof Incomplete) {
      this.lacks(Words.partMissing, reloadPage);
    } else if (why instanceof Unreachable) {
      this.notice.show(Say.noEngine(why.message), true, { label: Words.tryAgain, go: () => void this.anew() });
    } else {
      this.#engineDead = true;
      this.#player?.pause();
      const reason = why instanceof Dead ? why.message : String(why.message);
      this.notice.show(Say.engineStopped(reason), true, { label: Words.startAgain, go: () => void this.anew() });
    }
  }

  /** Restarts the engine and recomputes the run. */
  async anew(): Promise<void> {
    if (this.#executor.again) return this.#executor.again();
    const { left } = this;
    this.engine.restart();
    this.#session = undefined;
    this.#setFailed(false);
    if (left) await this.#open(left.text, left.at);
    else await this.start();
  }

  /** The current scenario and moment: enough to restore the figure later. */
  get left(): Pick<FigureOptions, "text" | "at" | "scenario"> | undefined {
    const t = this.#player?.t ?? 0, session = this.#session;
    return session && { text: session.text, at: t ? `${Math.round(t)}us` : this.options.at, scenario: session.text === this.#originalText ? this.origin : "" };
  }

  // ---- drawing

  changed(session: Session): void {
    if (session !== this.#session) return;
    this.#player?.mend();
    if (session.text) this.#overlays.now?.keep(session.text);
    this.#causes.again();
    this.#schedulePaint("seek", true);
  }

  /** background: during playback, it can wait for playback's next frame. */
  #schedulePaint(how: Move, background = how === "play"): void {
    // Another update in the same animation frame must not override a step.
    if (this.#how !== "step") this.#how = how;
    if (this.element.dataset["frame"] && this.#outdated) this.element.dataset["frame"] = "-1";
    this.#clock.request(this.#paint, !(background && this.#player?.playing));
  }

  /** Whether the last render shows another run, or another moment than the paused playhead. */
  get #outdated(): boolean {
    const view = this.#view, player = this.#player;
    if (!view || !player) return true;
    return !player.playing && (view.playing || view.k !== player.k || view.t !== player.t || !player.session.known(player.k));
  }

  readonly #paint = (): void => {
    const session = this.#session, player = this.#player, executor = this.#executor;
    if (!session || !player || !this.#frame || this.#closed) return;
    const how = this.#how;
    this.#how = player.playing ? "play" : "seek";
    const known = session.known(player.k);
    if (known) this.#frame = known;
    this.#fetchFrame(session, player, how);
    this.#window.follow(player, how);
    this.#causes.update(session.run);
    const k = player.k;
    const before = player.playing || this.veil.client ? undefined : session.known(session.run.previous(k, session.first) ?? -1);
    const gate = player.gate?.t ?? Infinity, run = this.veil.run(session.run, player.last);
    const frame = this.veil.frame(markLocked(approximateFrame(this.#frame, session.run, k)));
    void this.#refreshStory(player);
    const { teller, atEnd } = player, story = teller ? teller.story : this.veil.client === undefined ? executor.story?.() : undefined;
    const ending = teller ? (atEnd ? teller.ending() : undefined) : k === story?.last && !player.playing ? endingOf(story) : undefined;
    const view: View = {
      session,
      run,
      decl: session.decl,
      k,
      t: player.t,
      frame,
      before,
      playing: player.playing,
      calm: player.calm,
      speed: player.pace,
      auto: teller && player.auto,
      story,
      ending: this.undecided ? undefined : ending,
      replays: this.#replays,
      stepped: player.stepped,
      chosen: this.#selected,
      focus: this.#focus,
      lit: this.#causes.event,
      causes: this.#causes.causes,
      consequences: this.#causes.consequences,
      from: this.#window.from,
      to: this.#window.from + this.#window.length,
      end: Math.min(session.now, gate, session.decl.recording?.end ?? Infinity),
      wanted: Math.min(session.wanted, gate),
      gate: player.gate?.t,
      floor: player.floor?.t,
      narrow: this.#narrow,
      nodes: nodesOf(frame, session.decl.recording !== undefined),
      mine: executor.mine,
      authors: executor.authors,
      own: this.#customScenario,
      whole: this.options.whole,
      tools: session.decl.recording ? noTools : (executor.tools ?? this.options.tools),
      goal: this.#goalOf(session),
      how,
    };
    this.#view = view;
    if (!this.#parts.begun && this.element.classList.contains("waiting")) {
      void this.#parts.first(view).then(() => this.#schedulePaint("seek"));
      return;
    }
    if (!this.unseen) this.#parts.update(view);
    this.#overlays.now?.update(view);
    this.notice.moved(k);
    this.#showEndNotice(view);
    // Tests wait on these attributes: the current event, and the event whose frame is fully rendered, including its differences from the
    // previous one.
    const whole = how !== "film" && (before ?? (player.playing || this.veil.client || session.run.previous(k, session.first) === undefined));
    this.element.dataset["k"] = String(k);
    this.element.dataset["frame"] = String(known && whole ? known.event : -1);
    this.element.dataset["hash"] = frame.hash;
    // The footer's height is known only after it renders, and the layout above depends on it.
    if (this.element.classList.contains("waiting") && this.#parts.measure()) this.#measure();
    else this.options.drawn?.();
    this.options.moved(view);
  };

  // Makes one request at a time: the current frame first, then the previous one, to show what the last step changed.
  #fetchFrame(session: Session, player: Player, how: Move): void {
    if (this.#fetching || this.#engineDead) return;
    const { k } = player;
    const before = session.run.previous(k, session.first), known = session.known(k);
    let want: number | undefined;
    if (!known || known.judging) want = k;
    else if (!player.playing && how !== "film" && before !== undefined && !session.known(before)) want = before;
    const now = performance.now();
    // Throttle during playback. Between frames, node statuses are derived from events.
    if (want === undefined || (player.playing && now < this.#fetchedAt + Math.min(fetchMsPerNode * (this.#frame?.nodes.length ?? 0), maxFetchIntervalMs))) return;
    this.#fetching = true;
    this.#fetchedAt = now;
    session.frame(want).then(
      (frame) => {
        this.#fetching = false;
        // During playback the playhead has moved on, and this is the closest frame available.
        if (session === this.#session && player.playing && frame.event <= player.k) this.#frame = frame;
        this.#schedulePaint(how, true);
      },
      (e: unknown) => {
        this.#fetching = false;
        // An action may have changed the run during the request.
        if (e instanceof Refused) this.#schedulePaint("seek");
        else this.failed(e as Error);
      },
    );
  }

  // Shows a notice for a violation or for the end of the run, with suggested next steps.
  #showEndNotice(view: View): void {
    // The visible run may end before the computed one. Don't announce the end until the reader gets there.
    const { session, k } = view, problem = violationText(view), ended = k >= session.run.count ? session.ended : undefined;
    // The end card says the same. During playback the chapters do, and a notice that comes and goes would move the stage. A room
    // keeps playing after its run has ended.
    const shows = Boolean(problem ?? ended) && !this.unseen && !(view.decl.recording && view.story?.outcome) && !view.ending && !(view.playing && view.story && session.ahead);
    if (this.#endNotice && !shows) this.notice.hide();
    this.#endNotice = shows;
    this.element.classList.toggle("over", Boolean(problem ?? ended));
    if (!shows) return;
    const back = { label: Words.stepBack, go: () => this.back() };
    if (problem) this.notice.outcome(sentenceOf(problem), true, back, { label: Words.why, go: () => this.why(k) });
    else this.notice.outcome(ended?.text ?? "", false, back, ...(this.options.view ? [] : [{ label: Words.editTheScenario, go: () => this.scenario() }]));
  }

  // ---- commands (Hands)

  /** Tells the page that the reader is moving or changing the run, and returns the executor for that. */
  #takeControl(): Executor {
    this.options.taken?.();
    return this.#executor;
  }

  step(): void {
    this.#takeControl().step();
  }

  back(): void {
    this.#takeControl().back();
  }

  toggle(): void {
    if (this.#replays) this.#executor.show(0);
    this.#takeControl().toggle();
  }

  play(): void {
    this.#takeControl().play();
  }

  incident(index: number): Promise<number | undefined> {
    return this.#executor.incident(index);
  }

  get refuses(): string | undefined {
    return this.#executor.refuses;
  }

  get basis(): Basis | undefined {
    return this.#executor.basis;
  }

  async annotate(text: string): Promise<boolean> {
    return (await this.#executor.annotate?.(text)) ?? false;
  }

  get leads(): boolean {
    return this.#executor.leads ?? true;
  }

  /** Whether Play starts from the beginning. In a sandbox it continues the run, if it can. */
  get #replays(): boolean {
    const player = this.#player;
    return player !== undefined && player.atEnd && !player.start && (!this.options.sandbox || player.session.over(player.k, player.session.run));
  }

  seek(t: number): void {
    // A part may seek to the present time, after it has loaded more events.
    if (t !== this.#player?.t) this.#takeControl();
    this.#executor.seek(t);
  }

  show(k: number): void {
    this.#takeControl().show(k);
  }

  speed(factor: number): void {
    this.#executor.speed(factor);
  }

  keepSpeed(speed: number): void {
    this.#speed = speed;
    if (this.#player) [this.#player.speed, this.#player.auto] = [speed, false];
    this.#schedulePaint("seek");
  }

  autoSpeed(): void {
    if (this.#executor.autoSpeed) return this.#executor.autoSpeed();
    const player = this.#player;
    this.#speed = undefined;
    if (player) [player.speed, player.auto] = [speedOf(player.session.decl), true];
    this.#schedulePaint("seek");
  }

  vary(settings: string): Promise<Refused | undefined> {
    return this.#rerunWith((m, player) => m.vary(this, player, settings));
  }

  async startOver(): Promise<void> {
    await this.#rerunWith((m, player) => m.startOver(this, player));
  }

  /** Plays another run of the same sandbox. */
  async watch(text: string): Promise<void> {
    await this.#rerunWith((m) => m.watch(this, text));
  }

  /** Replaces the run with a variation of it. Requests take turns, so that each builds on the one before. */
  #rerunWith(change: (m: typeof import("./variation"), player: Player) => Promise<void>): Promise<Refused | undefined> {
    return (this.#varying = this.#varying.then(async () => {
      const m = await import("./variation").catch(() => this.notice.show(Words.partMissing, true, reloadPage));
      try {
        if (this.#executor.refuses) throw new Refused({ line: 0, text: this.#executor.refuses });
        if (m && this.#player) await change(m, this.#player);
      } catch (e) {
        if (!(e instanceof Refused)) this.failed(e as Error);
        else {
          this.notice.brief(e.message);
          return e;
        }
      }
      return undefined;
    }));
  }

  zoom(factor: number, held?: number): void {
    if (!this.#player) return;
    this.#window.zoom(this.#player, factor, held);
    this.#schedulePaint("seek");
  }

  showWindow(from: number, length: number): void {
    this.#window.set(from, length);
    this.#schedulePaint("seek");
  }

  pan(by?: number): void {
    if (!this.#player) return;
    this.#window.pan(this.#player, by);
    this.#schedulePaint("seek");
  }

  choose(ref: Ref | undefined): void {
    this.#selected = ref;
    this.#schedulePaint("seek");
  }

  point(ref: Ref | undefined): void {
    if (sameRef(ref, this.#focus)) return;
    this.#focus = ref;
    this.#schedulePaint("seek");
  }

  why(event: number | undefined): void {
    this.#causes.turn(event);
    this.#schedulePaint("seek");
  }

  async act(line: string): Promise<Refused | undefined> {
    const refused = await this.#takeControl().act(line);
    if (refused && !this.#overlays.now?.chooses) this.notice.brief(refused.message);
    return refused;
  }

  advanceRoom(t: number): void {
    this.#executor.advance?.(t);
  }

  acted(line: string, t: number): void {
    this.#overlays.now?.acted(line, t);
  }

  async until(goal: string): Promise<Refused | undefined> {
    const refused = await this.#takeControl().until(goal);
    if (!refused) this.#goal = goal;
    else if (!this.#overlays.now?.chooses) this.notice.brief(refused.message);
    return refused;
  }

  /** The playhead and its session, for code that controls the figure. */
  get player(): Player | undefined {
    return this.#player;
  }

  /** The length of the visible time window, in µs. */
  get sight(): number {
    return this.#window.length;
  }

  /** Reports that the reader must answer something before the run can continue. */
  stopped(): void {
    this.options.stopped?.();
  }

  /** Shows a notice until the playhead moves to another event. */
  tell(text: string, ...doings: NoticeAction[]): void {
    this.notice.here(this.#player?.k, text, false, ...doings);
  }

  /** Schedules a render. */
  redraw(): void {
    this.#schedulePaint("seek", true);
  }

  /** Falls back to a default if the loaded protocol doesn't have the last chosen goal. */
  #goalOf({ decl: { goals = [] } }: Session): string {
    const name = this.#goal.split(" ", 1)[0];
    return name === "violated" || goals.some((g) => g.name === name) ? this.#goal : (goals[0]?.name ?? "violated");
  }

  untilLast(): void {
    if (this.#view?.whole && !this.#view.decl.recording) void this.until(this.#view.goal);
  }

  fork(): void {
    this.#takeControl().fork();
  }

  async compare(left?: string, right?: string): Promise<void> {
    await (await this.#loadOverlays())?.compare(left, right);
  }

  async against(name = ""): Promise<void> {
    await (await this.#loadOverlays())?.against(name);
  }

  switchTo(branch: string): void {
    this.#takeControl().switchTo(branch);
  }

  rename(name: string): void {
    this.#executor.rename(name);
  }

  prune(branch: string): void {
    this.#executor.prune(branch);
  }

  async menu(ref: Ref, at: { x: number; y: number } | undefined): Promise<void> {
    if (this.#session?.decl.recording) {
      // A recording has no actions to offer, so a message shows its causes instead.
      if (ref.kind === "message") this.why(this.#session.run.message(ref.id)?.sent);
    } else if (!this.options.tools || this.options.tools.size) (await this.#loadOverlays())?.menu(ref, at ?? this.#parts.where(ref));
  }

  /** The URL suffix for the current moment, relative to the scenario's page; "" at the start. */
  async address(short = true): Promise<string> {
    const player = this.#player, hands = player && (await this.#loadOverlays());
    return hands ? hands.address(player, short) : "";
  }

  get origin(): string {
    return this.#customScenario ? "" : this.options.scenario;
  }

  get untouched(): boolean {
    const session = this.#session;
    if (session?.shared) return this.origin !== "" && this.#executor.untouched === true;
    return session !== undefined && this.origin !== "" && this.addressed && session.text === this.#originalText;
  }

  /** Draws another view in the diagram that owns an element, until the next render. closedWidth: its width if it is hidden. */
  drawOnce(element: Element | null, view: View, closedWidth: number): void {
    this.#parts.drawOnly(element, view, closedWidth);
    this.#schedulePaint("seek");
  }

  /** A view without what a lesson's figure hides. */
  trimmed(view: View): View {
    return this.#parts.layout?.trim?.(view) ?? view;
  }

  /** Brings one of a lesson figure's views to the front, if they are tabs; by default, the first. */
  bringToFront(view: string | undefined): void {
    this.#parts.layout?.bringToFront?.(view);
  }

  get diagram(): SpaceTime {
    return this.#parts.spacetime;
  }

  /** Whether the page's URL can refer to the current run. In a room it refers to the room instead. */
  get addressed(): boolean {
    return !this.#executor.refuses && !this.#session?.shared;
  }

  /** Invites people to the run, in a room that opens at the current moment. */
  async openRoom(): Promise<void> {
    await this.beforeInvite?.();
    if (this.#player) await this.options.invite?.().catch(() => this.notice.show(Words.partMissing, true, reloadPage));
  }

  async link(): Promise<void> {
    await this.beforeLink?.();
    if (!this.#blockedByCurtain()) await (await this.#loadOverlays())?.link();
  }

  async sheet(name: SheetName, anchor: HTMLElement | undefined, verb?: string): Promise<void> {
    const box = anchor?.getBoundingClientRect(), ref = this.#focus ?? this.#selected;
    (await this.#loadOverlays())?.sheet(name, anchor, box ? { x: box.left - 14, y: box.bottom + 18, above: box.top } : this.#parts.where(ref), verb);
  }

  async draw(): Promise<void> {
    (await this.#loadOverlays())?.draw();
  }

  async again(): Promise<void> {
    (await this.#loadOverlays())?.again();
  }

  async search(): Promise<void> {
    // A student must solve a room's challenge without the model checker.
    const { refuses, company } = this.#executor;
    // The panel opens in the side column, which a room's drawer may cover.
    this.element.dispatchEvent(new Event("ql-uncover", { bubbles: true, composed: true }));
    if (refuses && !company) this.notice.brief(refuses, false);
    else if (!this.#blockedByCurtain()) await (await this.#loadOverlays())?.search();
  }

  get company(): Company | undefined {
    return this.#executor.company;
  }

  // ---- used by menus

  shown(): View | undefined {
    return this.#view;
  }

  held(): HTMLElement {
    const active = (this.element.getRootNode() as ShadowRoot | Document).activeElement;
    return active instanceof HTMLElement ? active : this.picture;
  }

  get picture(): HTMLElement {
    return this.#parts.cluster.focusable;
  }

  get surface(): Surface {
    return this.#parts.cluster.surface;
  }

  hint(text: string | undefined): void {
    if (text) this.notice.show(text, false);
    else this.notice.hide();
  }

  async scenario(): Promise<void> {
    // A lesson's scenario text may give away the answer. The playground, one click away, has the editor.
    if (!this.options.view && !this.#blockedByCurtain()) await this.#edit((await this.#session?.script()) ?? this.options.text, this.held());
  }

  /** Whether a curtain is hiding part of the run, in which case it shows a notice. The scenario text and links would reveal that part. */
  #blockedByCurtain(): boolean {
    const is = this.veil.client !== undefined;
    if (is) this.notice.brief(Words.curtained, false);
    return is;
  }

  async help(): Promise<void> {
    (await this.#loadOverlays())?.help();
  }

  async #edit(text: string, back: HTMLElement | undefined, problem?: Refused): Promise<void> {
    (await this.#loadOverlays())?.edit(text, back, problem);
  }

  /** Loads the overlays. On failure, shows a notice and returns undefined. */
  async #loadOverlays(): Promise<Overlays | undefined> {
    try {
      return await this.#overlays.get();
    } catch {
      this.notice.show(Words.partMissing, true, reloadPage);
      return undefined;
    }
  }
}
