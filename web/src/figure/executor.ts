// An Executor carries out the user's commands on a run and its playhead. Alone handles a run that is not shared. In a room,
// room/hands.ts applies them to everyone's run instead.

import { Refused } from "../model/engine/failures";
import type { Session } from "../model/engine/session";
import type { Notice } from "./notice";
import { speedMax, speedMin, type Player } from "../model/playback/player";
import { hasFlag, type Author, type Hands, type View } from "../model/view/view";
import type { PacedStory } from "../model/view/paced";
import { Words } from "../base/words/player";
import * as Say from "../base/words/player";

export interface Executor extends Pick<Hands, "step" | "back" | "toggle" | "seek" | "show" | "speed" | "act" | "until" | "fork" | "switchTo" | "rename" | "prune"> {
  /** The events that this user's actions caused in the current branch. */
  readonly mine: ReadonlySet<number>;
  /** The action verbs that the user may use; undefined means those that the figure allows. */
  readonly tools?: ReadonlySet<string> | undefined;
  /** In a shared run, the author of each action, by event number. */
  readonly authors?: ReadonlyMap<number, Author> | undefined;
  /** In a shared run, the story as far as the room has come. */
  story?(): PacedStory | undefined;
  /** Why no other scenario can be loaded here; undefined if one can. */
  readonly refuses?: string | undefined;
  /** Plays on, if the run is paused. */
  play(): void;
  /** Lets the story set the speed of a shared run. */
  autoSpeed?(): void;
  /** Causes a sandbox's incident at the playhead, and plays on. Returns the time to which that rewound the run, if it did. Throws Refused. */
  incident(index: number): Promise<number | undefined>;
  /** The state of a shared run that can be revised; undefined for any other run. */
  readonly basis?: Basis | undefined;
  /** Replaces the shared run with a player's run, paused at its playhead. Throws Refused. */
  revise?(player: Player, revision: Revision): Promise<void>;
  /** Gives a shared run's scenario other comments, and keeps the run. Resolves to whether the room took them. */
  annotate?(text: string): Promise<boolean>;
  /** Whether a shared run is still its page's scenario, in which nobody has acted. */
  readonly untouched?: boolean;
  /** False if another user's page does what a shared run needs without being asked. */
  readonly leads?: boolean;
  /** Moves a paused room on to time t, if the user controls its playback. */
  advance?(t: number): void;
  /** Restarts after the engine has died. If absent, the figure does this itself. */
  again?(): void;
  /** The room that shares the run, if the user may search it for a bad run. */
  readonly company?: Company;
}

/** What a user had seen of a shared run: its branch, and the entry of its last action. A change that is based on less is refused. */
export interface Basis {
  readonly b: number;
  readonly upto: number;
}

/** What others are told about a run that replaces a shared one. */
export interface Revision {
  /** By default, the run as it is now. */
  readonly basis?: Basis | undefined;
  /** Whether the reader supplied the scenario. */
  readonly own?: boolean;
  /** The participant behind each action. */
  readonly who?: readonly number[] | undefined;
  /** The settings that were changed. */
  readonly settings?: string;
  /** Whether the run starts over. */
  readonly afresh?: boolean;
}

/** A point in a shared run: a branch, and the last entry of the room's log that it includes. */
export interface Place {
  readonly from: number;
  readonly upto: number;
}

/** Where a run diverges from a shared one. fork is the moment, and text is the shared run's scenario up to it. */
export interface Leaves extends Place {
  readonly fork: string;
  readonly text: string;
}

/** The room, as seen by a user who searches its run for a bad one. */
export interface Company {
  /** The playhead's position in the shared run. */
  readonly place: Place;
  /** Tells the room whether this user is searching. */
  searches(on: boolean): void;
  /** Shows a scenario to this user only, in place of the shared run. */
  aside(text: string, seek: (session: Session) => Promise<Player>): Promise<void>;
  /** Whether such a private run is showing. */
  readonly shown: boolean;
  /** Returns to the shared run. */
  back(): void;
  /** Why the user can't present a run to the room; undefined if they can. another: it is a different scenario. */
  forbids(another: boolean): string | undefined;
  /** Presents a run to the room, as a branch of its run or as a new scenario. Returns the branch's name, or the reason for a refusal. */
  present(scenario: string, leaves: Leaves | undefined): Promise<{ branch?: string; why?: string }>;
}

/** What an executor needs from the figure. */
export interface ExecutorHost {
  readonly player: Player | undefined;
  readonly notice: Notice;
  /** The length of the visible time window, in µs. */
  readonly sight: number;
  shown(): View | undefined;
  /** Sets the playback speed, also for runs opened later. */
  keepSpeed(speed: number): void;
  failed(why: Error): void;
  /** Reports that the reader must answer something first. */
  stopped(): void;
  /** Called after an action at time t, so that a compared run can apply it too. */
  acted(line: string, t: number): void;
}

export class Alone implements Executor {
  readonly #mine = new Map<string, Set<number>>();

  constructor(private readonly host: ExecutorHost) {}

  get mine(): ReadonlySet<number> {
    return this.#eventsIn(this.host.player?.session.branch ?? "");
  }

  #eventsIn(branch: string): Set<number> {
    return this.#mine.get(branch) ?? new Set();
  }

  step(): void {
    const { player } = this.host, next = player?.session.run.next(player.k);
    if (next) void player?.session.frame(next).catch(() => undefined);
    player?.step().then((moved) => moved || this.#explainNoStep(), (e: unknown) => this.host.failed(e as Error));
  }

  /** Explains why a step found no next event, and what to do instead. */
  #explainNoStep(): void {
    const { player, notice } = this.host;
    if (player?.session.ended) return;
    const byHand = this.host.shown()?.frame.nodes.some((n) => hasFlag(n, "manual"));
    notice.brief(player?.session.decl.recording ? Words.endOfRecording : Say.nothingMore(byHand ?? false), false);
  }

  back(): void {
    this.host.player?.back();
  }

  toggle(): void {
    const { player } = this.host;
    if (player?.playing) player.pause();
    else player?.play();
  }

  play(): void {
    this.host.player?.play();
  }

  async incident(index: number): Promise<number | undefined> {
    const { player } = this.host;
    if (!player) return undefined;
    player.pause();
    player.settle();
    player.show(await player.session.act(player.k, player.t, index));
    player.play();
    return player.session.rewound;
  }

  seek(t: number): void {
    this.host.player?.seek(t);
  }

  show(k: number): void {
    this.host.player?.pause();
    this.host.player?.show(k);
  }

  speed(factor: number): void {
    this.host.keepSpeed(Math.min(speedMax, Math.max(speedMin, factor)));
  }

  async act(line: string): Promise<Refused | undefined> {
    const { host } = this, { player } = host;
    if (!player) return undefined;
    player.settle();
    const { k, t, session } = player;
    // Actions are blocked at a gate.
    if (k >= player.last) {
      host.stopped();
      return undefined;
    }
    try {
      const at = await session.act(k, t, line);
      host.acted(line, t);
      // At the very start, the action follows the scenario's workload.
      this.#markMine(session.branch, Math.max(k, session.kept), at);
      player.show(at);
      session.computeTo(player.t + host.sight);
      return undefined;
    } catch (e) {
      return this.#asRefusal(e);
    }
  }

  #asRefusal(e: unknown): Refused | undefined {
    if (e instanceof Refused) return e;
    this.host.failed(e as Error);
    return undefined;
  }

  /** Records the events after k, up to and including at, as caused by this user. */
  #markMine(branch: string, k: number, at: number): void {
    const mine = new Set([...this.#eventsIn(branch)].filter((i) => i <= k));
    for (let i = k + 1; i <= at; i++) mine.add(i);
    this.#mine.set(branch, mine);
  }

  async until(goal: string): Promise<Refused | undefined> {
    const { player, notice } = this.host;
    if (!player) return undefined;
    player.pause();
    const stop = new AbortController();
    // Delay the notice, since most goals are reached before anyone could read it.
    const noticeTimer = setTimeout(() => notice.show(Say.runningUntil(Say.goal(player.session.decl, goal)), false, { label: Words.stop, go: () => stop.abort() }), 300);
    try {
      const { at, reached } = await player.session.until(player.k, goal, stop.signal);
      clearTimeout(noticeTimer);
      notice.hide();
      player.show(at);
      if (!reached && !player.session.ended) notice.brief(Words.stoppedBefore);
      return undefined;
    } catch (e) {
      clearTimeout(noticeTimer);
      return this.#asRefusal(e);
    }
  }

  fork(): void {
    const { player } = this.host;
    if (!player) return;
    const { session, k } = player, taken = new Set(session.branches.map((b) => b.name));
    let n = 1;
    while (taken.has(`branch-${n}`)) n++;
    const name = `branch-${n}`;
    this.#mine.set(name, new Set([...this.mine].filter((i) => i <= k)));
    this.#afterBranchChange(session.fork(k, name), k);
  }

  switchTo(branch: string): void {
    const session = this.host.player?.session;
    if (session && branch !== session.branch) this.#afterBranchChange(session.switchTo(branch), undefined);
  }

  rename(name: string): void {
    const session = this.host.player?.session, mine = this.#mine.get(session?.branch ?? "");
    if (mine) this.#mine.set(name, mine);
    session?.rename(name).catch((e: unknown) => this.#showError(e));
  }

  prune(branch: string): void {
    const session = this.host.player?.session;
    if (session) this.#afterBranchChange(session.prune(branch), undefined);
  }

  #afterBranchChange(done: Promise<number>, k: number | undefined): void {
    const { player } = this.host, t = player?.t ?? 0;
    player?.pause();
    done.then(
      () => {
        if (k === undefined) player?.seek(t);
        else player?.show(k);
      },
      (e: unknown) => this.#showError(e),
    );
  }

  #showError(e: unknown): void {
    const refused = this.#asRefusal(e);
    if (refused) this.host.notice.brief(refused.message);
  }
}
