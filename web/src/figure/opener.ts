// Opens runs for a figure. A run is prepared out of sight (open-run.ts), and replaces the current one once it can be drawn.

import type { Asks, ModuleName } from "../base/bridge/ask";
import type { Frame } from "../base/bridge/schema";
import { abroad } from "../base/dom/site";
import type { Engine } from "../model/engine/engine";
import { Refused } from "../model/engine/failures";
import { isStarter } from "../model/engine/program";
import { Session } from "../model/engine/session";
import { parseMoment, type Moment } from "../model/engine/time";
import type { FrameClock } from "../model/playback/frame-clock";
import { Player, speedOf } from "../model/playback/player";
import { Teller } from "../model/playback/teller";
import type { Move } from "../model/view/view";
import { Words } from "../base/words/player";
import type { CurrentRun } from "./current-run";
import type { Executor, Revision } from "./executor";
import { reloadPage, type Failures } from "./failures";
import type { Notice } from "./notice";
import { openScenario, openSession, playerAt, type Loader, type OpenedRun, type SessionFactory } from "./open-run";
import type { FigureOptions } from "./options";

/** Loads the code that checks scenarios other than the page's own. */
const loadScenarioCheck = (): Promise<typeof import("../model/engine/scenario-check")> => import("../model/engine/scenario-check");

/** Computes a new session's run as far as the moment to show, and returns a player that is there. */
type Seek = (session: Session) => Promise<Player>;

/** What the opener needs from the figure. */
interface Host {
  readonly engine: Asks & Pick<Engine, "restart">;
  readonly options: FigureOptions;
  readonly element: HTMLElement;
  readonly notice: Notice;
  readonly gate: Moment | undefined;
  readonly floor: Moment | undefined;
  start(): Promise<void>;
  failed(why: Error): void;
  edit(text: string, returnFocus: undefined, problem: Refused): Promise<void>;
}

/** What the opener needs from the painter. */
interface Display extends Pick<Loader, "changed" | "drawable"> {
  readonly clock: FrameClock;
  readonly frame: Frame | undefined;
  begin(frame: Frame, keepView: boolean): void;
  schedule(how?: Move, background?: boolean): void;
}

export class Opener {
  /** The speed that the reader has chosen; undefined while the story sets it. */
  #speed: number | undefined;
  /** The last variation that was requested. */
  #varying: Promise<Refused | undefined> = Promise.resolve(undefined);
  /** Counts the calls of board. Of two runs on their way, only the later is shown, whichever is ready first. */
  #boardings = 0;
  readonly #host: Host;
  readonly #run: CurrentRun;
  readonly #failures: Pick<Failures, "dead" | "mark">;
  readonly #display: Display;
  readonly #loader: Loader;

  constructor(host: Host, run: CurrentRun, failures: Pick<Failures, "dead" | "mark">, display: Display) {
    this.#host = host;
    this.#run = run;
    this.#failures = failures;
    this.#display = display;
    this.#loader = {
      engine: host.engine,
      options: host.options,
      element: host.element,
      changed: (session) => display.changed(session),
      failed: (why) => host.failed(why),
      playerOf: (session) => this.playerOf(session),
      drawable: (player, frame) => display.drawable(player, frame),
    };
  }

  /** Opens the page's scenario, unless a run is already loaded. */
  async begin(): Promise<void> {
    if (!this.#run.session) await this.#open(this.#host.options.text, this.#host.options.at);
  }

  async #open(text: string, at: string, own = this.#run.own): Promise<Refused | undefined> {
    this.#failures.dead = false;
    this.#failures.mark(false);
    try {
      await this.put(text, own, (session) => this.playerAt(session, at));
      return undefined;
    } catch (e) {
      this.#host.failed(e as Error);
      if (!(e instanceof Refused)) return undefined;
      e.scenario = text;
      // The editor would cover an embedding page and take its focus. There, the notice offers it.
      const { whole, show } = this.#host.options;
      if (whole || !(abroad || show)) void this.#host.edit(text, undefined, e);
      return e;
    }
  }

  /** Runs a scenario in place of the current one, starting at the moment that seek selects. With an executor, it is not shared. */
  async put(text: string, own: boolean, seek: Seek, executor?: Executor): Promise<OpenedRun | undefined> {
    if (!executor) return this.revise(text, { own }, seek);
    this.#boardings++;
    return this.#put(text, seek, (opened) => this.#attach(opened, own, false, executor));
  }

  /** Like put. On a shared page it changes everyone's run, and throws Refused if someone else has changed it first. */
  revise(text: string, revision: Revision, seek: Seek): Promise<OpenedRun | undefined> {
    return this.#put(text, seek, (opened) => this.#attach(opened, revision.own ?? false, false), revision);
  }

  /** Opens a scenario, and shows it or, with a revision of a shared run, hands it to the room. */
  async #put(text: string, seek: Seek, show: (opened: OpenedRun) => void, revision?: Revision): Promise<OpenedRun | undefined> {
    const executor = this.#run.executor, { basis } = executor;
    if (!basis) this.#run.player?.pause();
    const opened = await openScenario(this.#loader, await this.#module(text), text, seek);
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
    const { player } = this.#run, { frame } = this.#display;
    return player && frame && { player, frame };
  }

  /** Makes an opened run the current one. keepView: keep the window and the selection. */
  #attach({ player, frame }: OpenedRun, own: boolean, keepView: boolean, executor?: Executor): void {
    const { element, notice, options } = this.#host;
    this.#run.replace(player, own, executor);
    this.#display.begin(frame, keepView);
    notice.hide();
    player.session.computeTo(player.t);
    element.classList.add("alive");
    options.alive();
    this.#display.schedule();
  }

  /** Runs another scenario and shows the given moment. */
  async open(text: string, at: string): Promise<Refused | undefined> {
    const problem = await this.#check(text);
    if (!problem) await this.#open(text, at);
    return problem;
  }

  /** Runs another scenario, keeping the current moment, branch and view, if it is still wanted once ready. Returns any refusal. */
  async rerun(text: string, wanted = (): boolean => true): Promise<Refused | undefined> {
    const old = this.#run.player;
    if (!old) return undefined;
    try {
      const { branch } = old.session, { t } = old;
      const opened = await openScenario(this.#loader, await this.#module(text), text, async (session) => {
        if (branch !== session.branch) await session.reachScriptEnd();
        if (session.branches.some((b) => b.name === branch) && branch !== session.branch) await session.switchTo(branch);
        await session.reach(t);
        const player = this.playerOf(session);
        player.stop = old.stop;
        player.seek(t);
        return player;
      });
      // Another run may have been opened in the meantime.
      if (opened && this.#run.player === old && wanted()) this.#attach(opened, this.#run.own, true);
      else opened?.player.session.close();
      return undefined;
    } catch (e) {
      if (e instanceof Refused) return e;
      this.#host.failed(e as Error);
      return undefined;
    }
  }

  /** Like put, but keeps the window and the selection. For a run that is nearly the same, such as after an edit of its program. */
  async replace(text: string, seek: Seek): Promise<void> {
    const own = this.#run.own;
    await this.#put(text, seek, (opened) => this.#attach(opened, own, true), { own });
    this.#failures.dead = false;
  }

  /** Runs a scenario without showing it, for as long as use takes. Throws Refused. */
  async rehearse<T>(text: string, use: (session: Session) => Promise<T>): Promise<T> {
    const session = new Session(this.#host.engine, await this.#module(text), () => undefined, () => undefined);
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
    const request = ++this.#boardings, opened = await openSession(this.#loader, make, async (session) => {
      session.shared = true;
      const at = await open(), player = this.playerOf(session);
      player.show(at);
      return player;
    });
    if (request !== this.#boardings) opened?.player.session.close();
    if (!opened || request !== this.#boardings) return undefined;
    this.#failures.dead = false;
    this.#failures.mark(false);
    const was = this.#run.session, now = opened.player.session, invited = was?.shared === false && was.opened === now.opened;
    this.#attach(opened, own, invited || (edited && now.decl.name === was?.decl.name), executor);
    return opened.player;
  }

  /** A player for a session that may become the current run. It causes no render until then. */
  playerOf(session: Session): Player {
    const { options, gate, floor } = this.#host, display = this.#display;
    const moved = (how: Move, background?: boolean): void => {
      if (player === this.#run.player) display.schedule(how, background);
    };
    const player: Player = new Player(session, (how) => moved(how), () => options.stopped?.(), display.clock);
    this.#applySpeed(player);
    player.gate = gate;
    player.floor = floor;
    if (session.ahead && !options.picture) {
      const { sandbox = false, whole, view, at } = options, live = !session.decl.recording;
      const opensAt = whole || !live ? 0 : (parseMoment(at)?.t ?? 0);
      player.teller = new Teller(session, { sandbox: sandbox && live, fixes: !view && live, opensAt }, () => moved("seek", true));
    }
    return player;
  }

  /** A player positioned at a moment such as "381ms". */
  playerAt(session: Session, at: string): Promise<Player> {
    return playerAt(this.#loader, session, at);
  }

  /** Sets the speed of the current player and of later ones. With undefined, the story sets it. */
  keepSpeed(speed: number | undefined): void {
    this.#speed = speed;
    if (this.#run.player) this.#applySpeed(this.#run.player);
    this.#display.schedule();
  }

  #applySpeed(player: Player): void {
    player.speed = this.#speed ?? speedOf(player.session.decl);
    player.auto = this.#speed === undefined;
  }

  /** The page names the module for its own scenario. For any other, look it up, trying the loaded module first. */
  async #module(text: string): Promise<ModuleName> {
    const first = this.module, isNamed = text === this.#host.options.text && first === this.#host.options.module;
    return first && isNamed ? first : (await loadScenarioCheck()).moduleOf(this.#host.engine, text, first);
  }

  /** The module to try first: the page's starter, which stays loaded, or else the one in use. */
  get module(): ModuleName | undefined {
    const named = this.#host.options.module, inUse = this.#run.session?.module ?? named;
    if (this.#host.engine.build) return isStarter(inUse) ? undefined : inUse; // a room's stored build has no starters
    return isStarter(named) ? named : inUse;
  }

  async #check(text: string): Promise<Refused | undefined> {
    return (await loadScenarioCheck()).check(this.#host.engine, text, this.module);
  }

  /** Runs a scenario that the reader has written. Returns any refusal. */
  async reopen(text: string): Promise<Refused | undefined> {
    const { refuses } = this.#run.executor, problem = refuses ? new Refused({ line: 0, text: refuses }) : await this.#check(text);
    if (problem) return problem;
    if (this.#run.executor.basis) {
      return this.vary(async () => {
        await this.put(text, true, (session) => this.playerAt(session, ""));
      });
    }
    return this.#open(text, "", true);
  }

  /** Replaces the run with a variation of it. Requests take turns, so that each builds on the one before. */
  vary(change: (m: typeof import("./variation"), player: Player) => Promise<void>): Promise<Refused | undefined> {
    return (this.#varying = this.#varying.then(async () => {
      const m = await import("./variation").catch(() => this.#host.notice.show(Words.partMissing, true, reloadPage));
      try {
        if (this.#run.executor.refuses) throw new Refused({ line: 0, text: this.#run.executor.refuses });
        if (m && this.#run.player) await change(m, this.#run.player);
      } catch (e) {
        if (!(e instanceof Refused)) this.#host.failed(e as Error);
        else {
          this.#host.notice.brief(e.message);
          return e;
        }
      }
      return undefined;
    }));
  }

  /** Restarts the engine and recomputes the run. */
  async anew(): Promise<void> {
    const run = this.#run;
    if (run.executor.again) return run.executor.again();
    const { left } = run;
    this.#host.engine.restart();
    run.session = undefined;
    this.#failures.mark(false);
    if (left) await this.#open(left.text, left.at);
    else await this.#host.start();
  }
}
