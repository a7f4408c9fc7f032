// The API through which a lesson's script controls a figure: seek, play up to an event, swap the scenario, and hide parts of the run.

import type { Judgement, RunEvent } from "../../base/bridge/schema";
import { Refused } from "../../model/engine/failures";
import type { Figure } from "../../figure/figure";
import { named } from "../../model/engine/names";
import { glide } from "../../model/playback/glide";
import type { Player } from "../../model/playback/player";
import { eventAt, parseMoment, type Moment } from "../../model/engine/time";
import type { View } from "../../model/view/view";
import { judge } from "../../model/engine/check-attempt";
import type { OnSeeds, Watching } from "../../model/engine/hidden-seeds";

/** Without an explicit speed, playing up to an event takes at most this long, in real ms. */
const maxPlayMs = 9000;

export interface PlayOptions {
  branch?: string | undefined;
  from?: string | undefined;
}

export interface ShowOptions {
  /** Whether to undo only the reader's actions, and not their switches and sliders. */
  keepsSettings?: boolean;
  branch?: string | undefined;
  /** Whether to highlight the event's causes. */
  why?: boolean;
  /** The view to bring to the front; by default, the first. */
  view?: string | undefined;
}

export interface FollowOptions extends Omit<ShowOptions, "why" | "keepsSettings"> {
  /** Whether to animate the way there, if it leads forward within a branch. */
  glides: boolean;
}

export class Conductor {
  /** The playUntil call in progress. */
  #playback: { from: number; to: Moment; arrived(reached: boolean): void; usual: number } | undefined;
  /** The page's scenario, both as it was opened and as the engine prints it. */
  #original: { readonly opened: string; readonly text: string } | undefined;
  /** Whether the run is the reader's own attempt at a challenge. */
  #attempt = false;
  /** Counts scenario changes, so that only the latest one is applied. */
  #openCount = 0;
  /** Counts the commands. Each one supersedes those that have not moved the playhead yet, and so does the reader. */
  #commandCount = 0;
  /** The latest change of scenario or branch. The engine can't abandon one, so they take turns. */
  #turn: Promise<unknown> = Promise.resolve();

  constructor(
    private readonly figure: Figure,
    private readonly speed: number | undefined,
    private readonly stop: Moment | undefined,
  ) {
    // Resume playUntil when the figure scrolls back into view.
    figure.returned = () => this.#playback && !this.playing && this.play();
  }

  /** Called whenever a newly loaded scenario is ready to render. */
  alive(): void {
    const { player } = this.figure;
    if (!player) return;
    if (this.speed) [player.speed, player.auto] = [this.speed, false];
    player.stop ??= this.stop;
    const { opened, text } = player.session;
    this.#original ??= { opened, text };
  }

  /** Whether the run started from the page's scenario, regardless of later actions. */
  get brought(): boolean {
    return this.#player?.session.opened === this.#original?.opened;
  }

  /** Whether the run is the page's, without any change by the reader. */
  get unchanged(): boolean {
    return this.text === this.#original?.text;
  }

  get text(): string {
    return this.#player?.session.text ?? "";
  }

  get branch(): string {
    return this.#player?.session.branch ?? "";
  }

  get events(): readonly RunEvent[] {
    return this.#player?.session.run.events.slice(0, this.event) ?? [];
  }

  get event(): number {
    return this.#player?.k ?? 0;
  }

  get time(): number {
    return this.#player?.t ?? 0;
  }

  /** Whether the playhead is at the gate. */
  get shut(): boolean {
    const player = this.#player;
    return player?.gate !== undefined && player.k >= player.last;
  }

  /** Whether a curtain hides part of the run. */
  get veiled(): boolean {
    return this.figure.veil.client !== undefined;
  }

  get playing(): boolean {
    return this.#player?.playing ?? false;
  }

  get #player(): Player | undefined {
    return this.figure.player;
  }

  /**
   * Runs another scenario. Without at, it keeps the current moment and zoom, and if calls arrive faster than they complete, only the latest
   * one runs.
   */
  async open(text: string, at?: string): Promise<Refused | undefined> {
    this.#supersede();
    const ticket = ++this.#openCount;
    return this.#inTurn(async () => {
      if (ticket !== this.#openCount) return undefined;
      return at === undefined ? this.#rerun(text) : this.figure.opener.open(text, at);
    });
  }

  /** Runs another scenario up to the playhead. If the runs diverge before that, the next playback starts there, to show the difference. */
  async #rerun(text: string): Promise<Refused | undefined> {
    const old = this.#player, refused = await this.figure.opener.rerun(text), player = this.#player;
    if (!old || !player || player === old) return refused;
    const t = Math.min(old.start?.t ?? Infinity, divergence(old, player)), first = parseMoment(this.figure.options.at), start = first && first.t > t ? first : { t, place: undefined };
    if (start.t < player.t) player.start = start;
    return refused;
  }

  async show(at: string, { branch, why = false, view, keepsSettings }: ShowOptions = {}): Promise<void> {
    const wanted = this.#supersede(), moment = parseMoment(at);
    this.figure.bringToFront(view);
    const player = await this.#prepare(moment, branch, wanted, keepsSettings);
    if (!player || !moment) return;
    if (why) player.show(eventAt(player.session.run, moment));
    else player.goTo(moment);
    this.figure.why(undefined);
    if (why) this.figure.why(player.k);
  }

  /** Like show, for a reader who is only scrolling: it announces nothing. */
  async follow(at: string, { branch, view, glides }: FollowOptions): Promise<void> {
    const wanted = this.#supersede(), sameBranch = branch === this.branch, moment = parseMoment(at);
    this.figure.element.classList.add("scrolled");
    const player = await this.#prepare(moment, branch, wanted);
    if (!player || !moment) return;
    this.figure.why(undefined);
    this.figure.bringToFront(view);
    const leadsForward = sameBranch && moment.t > player.t;
    if (glides && leadsForward && !player.calm) await glide(player, moment.t, wanted);
    if (wanted()) player.goTo(moment);
  }

  /** Abandons the command in progress, and lets the figure announce events again. */
  stopFollowing(): void {
    this.#commandCount++;
    this.figure.element.classList.remove("scrolled");
  }

  play(): void {
    this.#player?.play();
  }

  pause(): void {
    this.#player?.pause();
  }

  /** Plays up to the event at a moment. Resolves to true on arrival, or to false if another command interrupts it. */
  async playUntil(at: string, { branch, from }: PlayOptions = {}): Promise<boolean> {
    const to = parseMoment(at), start = parseMoment(from ?? ""), player = await this.#prepare(to, branch, this.#supersede());
    if (!player || !to) return false;
    this.figure.why(undefined);
    if (start) player.goTo(start);
    const begun = player.t;
    // With reduced motion, jump straight there instead of stepping through hundreds of events.
    if (player.calm || player.k >= eventAt(player.session.run, to)) {
      player.goTo(to);
      this.#zoomToFit(begun);
      return true;
    }
    const usual = player.speed;
    player.stop = to;
    player.hurry = { from: begun, ms: maxPlayMs };
    if (!this.speed || this.#attempt) player.speed = Math.max(usual, (to.t - player.t) / 1000 / maxPlayMs);
    return new Promise((arrived) => {
      this.#playback = { from: begun, to, arrived, usual };
      player.play();
    });
  }

  /** Skips to the end of a playUntil in progress. */
  arrive(): void {
    const player = this.#player, playback = this.#playback;
    if (!player || !playback) return;
    player.pause();
    player.goTo(playback.to);
  }

  /** Blocks the reader from going past a moment, and from going back before floor. Without an argument, removes the gate. */
  gate(at?: string, floor?: string): void {
    const gate = (this.figure.gate = at === undefined ? undefined : parseMoment(at)), player = this.#player;
    this.figure.floor = floor === undefined ? undefined : parseMoment(floor);
    if (!player) return;
    player.gate = gate;
    player.floor = this.figure.floor;
    if (player.k > player.last) player.show(player.last);
    else if (player.floor && player.t < player.floor.t) player.goTo(player.floor);
    this.figure.redraw();
  }

  /** Withholds the end card, or allows it again. The whole run can be played either way. */
  withholdVerdict(withheld: boolean): void {
    this.figure.undecided = withheld;
    this.figure.redraw();
  }

  act(line: string): Promise<Refused | undefined> {
    this.#supersede();
    return this.figure.act(line);
  }

  /** A text with its nodes called as the figure calls them. */
  named(text: string): string {
    const nodes = this.figure.shown()?.nodes;
    return nodes ? named(text, nodes) : text;
  }

  /** Pauses, and opens the menu for one verb or command beside a button. */
  offer(verb: string, anchor: HTMLElement): void {
    this.pause();
    void this.figure.sheet("break", anchor, verb);
  }

  /** Restarts under a challenge's rules, where the reader takes over. If there are lines, it applies them and returns to the previous time. */
  async challenge(rules: string, lines: readonly string[] = []): Promise<Refused | undefined> {
    this.#supersede();
    const player = this.#player;
    if (!player) return undefined;
    player.pause();
    this.#attempt = true;
    this.figure.why(undefined);
    const { t } = player;
    return refusal(async () => {
      player.show(await player.session.challenge(rules));
      for (const line of lines) await this.figure.act(line);
      if (lines.length && t > player.t) {
        await player.session.reach(t);
        player.seek(t);
      }
    });
  }

  /** Chooses where a challenge's playback pauses, given the times that the run suggests. Without an argument, it plays to the deadline. */
  pauseAt(times?: Player["pauses"]): void {
    if (this.#player) this.#player.pauses = times;
  }

  /** What has just happened, if the run suggests a pause at the playhead. */
  get pauseReason(): string | undefined {
    return this.#player?.teller?.story?.pauses?.find((p) => p.t === this.time)?.reason;
  }

  /** Whether a challenge can't be played further: its time is up, or its run has ended. */
  get over(): boolean {
    const session = this.#player?.session;
    return session !== undefined && (this.time >= (session.deadline ?? Infinity) || session.over(this.event, session.run));
  }

  /** Checks the actions up to the playhead in a fresh simulation. */
  async judge(watching?: Watching): Promise<OnSeeds | undefined> {
    const player = this.#player;
    player?.pause();
    return player && judge(player.session, player.k, watching);
  }

  /** Checks an attempt that is unrelated to this run. words: the arguments of the bridge's judge request. */
  beside(words: string, body?: string): Promise<Judgement> | undefined {
    const session = this.#player?.session;
    return session?.ask(`judge ${session.id} ${words}`, body);
  }

  /** Jumps to event k and highlights its causes. */
  async showEvent(k: number): Promise<void> {
    this.#supersede();
    const player = this.#player;
    if (!player) return;
    player.pause();
    await player.session.reachEvent(k - 1);
    player.show(k);
    this.figure.why(undefined);
    this.figure.why(player.k);
  }

  /** Applies `at T ACTION` lines, and then returns to the first of them. */
  async script(lines: string): Promise<void> {
    this.#supersede();
    const player = this.#player;
    if (!player) return;
    const { session } = player;
    let first: number | undefined;
    for (const line of lines.split("\n")) {
      const [, at = "", action] = /^at\s+(\S+)\s+(.*)$/.exec(line.trim()) ?? [], moment = parseMoment(at);
      if (!moment || action === undefined) continue;
      await session.reach(moment.t);
      // Unlike a lesson's moment, an action's position doesn't count other actions, and comes before the events of its time by default.
      player.show((await session.ask(`count ${session.id} ${moment.t} ${moment.place ?? 0}`)).count);
      player.t = moment.t;
      first ??= player.k;
      if (await this.figure.act(action)) return;
    }
    if (first !== undefined) player.show(first);
  }

  /** Shows a notice in the figure, with an optional button. */
  say(text: string, label?: string, go?: () => void): void {
    this.figure.tell(text, ...(label !== undefined && go ? [{ label, go }] : []));
  }

  /** Shows only what this client can see. Without an argument, shows everything. */
  veil(client?: string): void {
    this.figure.veil.client = client;
    this.figure.redraw();
  }

  /** Called after each render. */
  moved(view: View): void {
    const playback = this.#playback;
    // The last event may come before the target time, so keep playing until that time.
    if (playback && view.k >= eventAt(view.session.run, playback.to) && (view.t >= playback.to.t || !view.playing)) this.#finishPlayback(true);
  }

  /** Zooms out to show everything played since the given time. The playhead is at 60% of the window. */
  #zoomToFit(begun: number): void {
    requestAnimationFrame(() => {
      const wider = (this.time - begun) / (0.6 * this.figure.sight);
      if (wider > 1) this.figure.zoom(1.05 * wider);
    });
  }

  /**
   * Pauses, restores the page's run if the reader has changed it, switches to the branch, and computes up to the moment. Returns the
   * player, unless the command is no longer wanted.
   */
  async #prepare(moment: Moment | undefined, branch: string | undefined, wanted: () => boolean, keepsSettings = false): Promise<Player | undefined> {
    this.pause();
    await this.#inTurn(async () => {
      const original = keepsSettings ? this.#player?.session : this.#original;
      if (wanted() && original && !this.#attempt && !this.unchanged) await this.figure.opener.rerun(original.opened, wanted);
      if (wanted() && branch !== undefined && branch !== this.branch) await this.#player?.session.switchTo(branch);
    });
    if (wanted()) await this.#player?.session.reach(moment?.t ?? 0);
    return wanted() ? this.#player : undefined;
  }

  #inTurn<T>(change: () => Promise<T>): Promise<T> {
    const done = this.#turn.then(change);
    this.#turn = done.catch(() => undefined);
    return done;
  }

  /** Begins a command. Returns a function that tells whether it is still the latest. */
  #supersede(): () => boolean {
    this.stopFollowing();
    this.#finishPlayback(false);
    const command = this.#commandCount;
    return () => command === this.#commandCount;
  }

  #finishPlayback(reached: boolean): void {
    const playback = this.#playback, player = this.#player;
    if (!playback) return;
    this.#playback = undefined;
    if (player) {
      player.speed = playback.usual;
      player.stop = player.hurry = undefined;
    }
    if (reached) this.#zoomToFit(playback.from);
    playback.arrived(reached);
  }
}

/** The last time at which two runs are identical; Infinity if they are identical up to their playheads. */
function divergence({ session: { run }, k }: Player, { session: { run: other }, k: k2 }: Player): number {
  for (let i = 1; i <= Math.max(k, k2); i++) {
    const a = run.event(i), b = other.event(i);
    if (JSON.stringify(a) !== JSON.stringify(b)) return Math.max(0, Math.min(a?.t ?? Infinity, b?.t ?? Infinity) - 1);
  }
  return Infinity;
}

/** Runs an operation and returns the engine's refusal, if any. */
async function refusal(operation: () => Promise<void>): Promise<Refused | undefined> {
  try {
    await operation();
    return undefined;
  } catch (e) {
    if (e instanceof Refused) return e;
    throw e;
  }
}
