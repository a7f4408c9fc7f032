// What the figure shows of a room: the moment to which the room's clock has come, as far as it is computed. Each frame of the
// animation asks the fold for it. A reader may look elsewhere meanwhile; others look where the teacher does.

import type { At, GoalSearch } from "../../base/bridge/schema";
import type { EngineRequest, EngineResponse, ModuleName } from "../../base/bridge/ask";
import inside from "../../../styles/room-run.css";
import type { Figure } from "../../figure/figure";
import { operator } from "../../figure/hidden-future";
import type { Player } from "../../model/playback/player";
import type { View } from "../../model/view/view";
import type { Moment } from "../../model/engine/time";
import type { PacedStory } from "../../model/view/paced";
import * as Say from "../../base/words/playing";
import type { Clock } from "../../clients/room-client/clock";
import { ofKind, type Entry, type EntryMembers, type Presence } from "../../clients/room-client/frames";
import type { Driver } from "./driver";
import { eventsAt, Mirror } from "../../clients/room-client/mirror";
import { Pacer, type PacerHost } from "./pacer";
import { PlannedRun, type PlannedRunHost } from "./planned-run";
import { ScenarioNotes } from "./scenario-notes";
import { momentOf, originOf, ownScenario, playingVersion, rootOf, shownAttempt } from "../../clients/room-client/state";
import { RoomStory } from "./story";

/** How much real time is computed ahead of what is shown, µs: enough for one answer of the engine. */
const ahead = 150_000;
/** A display that is so far behind the room, in µs of real time, is catching up. */
const behindMax = 300_000;
/** What nobody looks at yet keeps up with the room, and is drawn again after so long, in ms: somebody types his name meanwhile. */
const unseenEach = 500;

/** The entries that put the playhead somewhere, and how many of the latest entries are searched for one. */
const moves: readonly string[] = ["seek", "incident", "revise"], movesMax = 20;
/** The most that a display lags behind the log, in µs. */
const lagMax = 1_000_000;

/** What it needs of the room. */
export interface Rooms extends PacerHost, PlannedRunHost {
  readonly id: number;
  readonly me: number;
  readonly log: readonly Entry[];
  /** Whether this page only watches. */
  readonly watches: boolean;
  readonly pulse: Clock;
  readonly module: ModuleName;
  /** Where the teacher looks while the room stands, for those who follow. */
  readonly lead: Presence | undefined;
  request<R extends EngineRequest>(request: R): Promise<EngineResponse<R>>;
  /** The display has come to a moment of the log's clock. */
  reached(t: number): void;
  /** The room's goal is reached there, as this page sees it. */
  claim(stop: EntryMembers["stop"]): void;
  changed(): void;
  failed(why: Error): void;
}

const before = (a: Moment, b: Moment): boolean => a.t < b.t || (a.t === b.t && (a.place ?? Infinity) < (b.place ?? Infinity));

export class Display {
  mirror: Mirror | undefined;
  player: Player | undefined;
  /** Whether the figure shows what the others see. */
  following = true;
  /** Where the room is, as this page can show it. */
  at: { readonly t: number; readonly k: number } | undefined;
  /** Whether there is more to be computed than a moment's worth. */
  behind = true;
  #hands: Driver | undefined;
  #story: RoomStory | undefined;
  #pacer: Pacer | undefined;
  #notes: ScenarioNotes | undefined;
  /** Whether the moment shown is moving. */
  #playing = false;
  /** The scenario that is on its way into the figure. */
  #boarding: { readonly root: number; readonly module: ModuleName; readonly done: Promise<void> } | undefined;
  /** Counts the calls of leave, each of which cancels the runs that are on their way. */
  #leaves = 0;
  /** The last of this user's acts whose refusal has been shown. */
  #refused = 0;
  /** The last event of the branch shown that the room has reached. Undefined until this page has computed it. */
  #reached: number | undefined;
  #frame = 0;
  #unseen: ReturnType<typeof setTimeout> | undefined;
  #asking = false;
  #again = false;
  /** found: the last act that was known when it was. A later one makes the room look for it anew. */
  #goal: { readonly of: number; readonly stop: Moment; readonly found?: number } | undefined;
  #looking = false;
  #waits = false;
  /** The branch that the reader has chosen, once the room has ended, and where it stood. */
  #visited: { readonly b: number; readonly at: At } | undefined;

  constructor(private readonly room: Rooms, readonly figure: Figure, private seen: boolean) {}

  /** Puts the room's run into the figure. */
  board(hands: Driver): Promise<void> {
    const { state: { branches, b }, module } = this.room, root = rootOf(branches, b), was = this.#boarding;
    if (was?.root === root && was.module === module) return was.done;
    // They take turns, so that an earlier scenario can't arrive last.
    const leaves = this.#leaves, done = (was?.done.catch(() => undefined) ?? Promise.resolve()).then(() => this.#board(hands, leaves)).finally(() => {
      if (this.#boarding?.done === done) this.#boarding = undefined;
    });
    this.#boarding = { root, module, done };
    return done;
  }

  /** Waits until the figure has the scenario that the room shows. */
  async arrive(): Promise<void> {
    const { branches, b } = this.room.state;
    if (this.#hands && this.mirror?.root !== rootOf(branches, b)) await this.board(this.#hands);
  }

  async #board(hands: Driver, leaves: number): Promise<void> {
    const { room, figure } = this, { state, module } = room, { begun, written } = originOf(state, room.log, state.b), ahead = begun?.["auto"] === true && !room.watches;
    const revised = this.mirror && written !== begun ? written : undefined, own = (written?.view ?? []).includes(ownScenario);
    const was = ofKind(revised, "revise")?.do ? await this.player?.teller?.totals().catch(() => undefined) : undefined;
    let mirror: Mirror | undefined;
    this.#hands = hands;
    if (leaves !== this.#leaves) return;
    this.behind = true;
    const make = (changed: () => void, failed: (why: Error) => void): Mirror => {
      mirror = new Mirror(figure.engine, module, changed, failed);
      mirror.writer = this.#writerOf(written);
      if (ahead) Object.assign(mirror, { ahead, text: written?.["scenario"], opened: written?.["scenario"], described: written === begun && !own && !figure.options.sandbox });
      const planned = begun && begun.auto !== true && (state.v ?? 1) >= playingVersion;
      if (planned) mirror.planned = new PlannedRun(room, mirror, begun, hands, figure.notice);
      return mirror;
    };
    const player = await figure.opener.board(make, async () => (await mirror?.join(room.id, state.b, rootOf(state.branches, state.b), state.at)) ?? 0, hands, own, revised && !(revised.is === "revise" && (revised.do || revised.again)));
    if (!player || !mirror || leaves !== this.#leaves) return;
    [this.mirror, this.player, this.following] = [mirror, player, true];
    [this.#story, this.#reached, this.#refused] = [new RoomStory(mirror, figure), undefined, state.n];
    this.#pacer = ahead ? new Pacer(room, mirror, player, () => this.at && { t: this.at.t, playing: this.#playing }) : undefined;
    const may = (): boolean => hands.drives && !hands.tools;
    this.#notes = new ScenarioNotes({ notice: figure.notice, get may() { return may(); }, script: (command) => hands.script(command), release: () => void figure.act("release") }, mirror);
    this.at = undefined;
    if (player.teller) player.teller.was = was;
    if (revised && revised.by !== room.me) this.#announce(revised);
    this.#dress();
    await this.sync(); // what was folded meanwhile went to the mirror before it
  }

  #writerOf(written: Entry | undefined): Mirror["writer"] {
    const by = written?.by || 1;
    return { name: this.room.state.participants[by - 1]?.name ?? Say.Words.someone, me: by === this.room.me };
  }

  /** Takes in new comments on the scenario, which leave its run as it is. */
  #annotate(mirror: Mirror): void {
    const { written } = originOf(this.room.state, this.room.log, mirror.root);
    if (!mirror.ahead || written?.is !== "annotate" || written["scenario"] === mirror.opened) return;
    [mirror.opened, mirror.writer] = [String(written["scenario"]), this.#writerOf(written)];
    this.figure.element.dispatchEvent(new Event("ql-annotated", { composed: true }));
  }

  /** Says why the run has been replaced. */
  #announce(revised: Entry): void {
    const { by = 0 } = revised, { do: settings, again, view } = ofKind(revised, "revise") ?? {};
    const name = this.room.state.participants[by - 1]?.name ?? Say.Words.someone, declared = this.mirror?.decl.sandbox?.settings ?? [];
    if (view?.includes(shownAttempt)) return; // the headline says so
    const named = typeof settings === "string" && settings.replace(/[^\s=]+(?==)/g, (param) => declared.find((s) => s.param === param)?.name ?? param);
    this.figure.notice.brief(named ? Say.changedSetting(name, named) : again ? Say.startedOver(name) : Say.changedScenario(name), false);
  }

  /** The figure has drawn a moment of the room's run. */
  painted(view: View): void {
    const { mirror, room } = this;
    if (view.session !== mirror) return;
    this.#notes?.update(view);
    if (this.following && this.#hands?.drives) this.#pacer?.update();
    const refused = mirror.ahead || mirror.planned ? mirror.acts.findLast((a) => a.refused && a.by === room.me && a.n > this.#refused) : undefined;
    if (!refused) return;
    this.#refused = refused.n;
    this.figure.notice.brief(Say.notApplied(refused.refused ?? ""));
  }

  /** The player has what a room needs, and not what it can't do. */
  #dress(): void {
    const { element } = this.figure, root = element.getRootNode();
    if (element.classList.contains("shared") || !(root instanceof ShadowRoot)) return;
    const sheet = new CSSStyleSheet();
    sheet.replaceSync(inside);
    root.adoptedStyleSheets.push(sheet);
    element.classList.add("shared");
  }

  /** The figure shows something else: there is no run of the room in this page. */
  leave(): void {
    this.#leaves++;
    this.figure.element.classList.remove("asks", "awaits-poll");
    this.mirror = this.player = this.at = this.#story = this.#pacer = this.#notes = this.#boarding = undefined;
  }

  /** The story of the branch shown, as far as the room has come. */
  story(): PacedStory | undefined {
    // An outcome would answer an open poll, and the projector has no place for one.
    const { running, questions } = this.room.state, { at } = this;
    const concludes = !running && at?.k === this.#reached && questions.every((q) => q.closed) && !this.figure.element.classList.contains("projected");
    return this.seen && this.#reached !== undefined ? this.#story?.upTo(this.#reached, concludes ? at?.t : undefined) : undefined;
  }

  /** Hides what was done to the cluster, or shows it. */
  curtain(down: boolean): void {
    const { veil } = this.figure, client = down ? operator : undefined;
    if (veil.client === client) return;
    veil.client = client;
    this.figure.redraw();
  }

  /** The log has more. */
  async sync(): Promise<void> {
    if (this.mirror) this.#annotate(this.mirror);
    await this.mirror?.sync();
    this.wake();
  }

  /** Looks again where the room is, until it stands and is shown. */
  wake(): void {
    this.#again = true;
    if (this.#frame || this.#asking) return;
    if (this.seen) this.#frame = requestAnimationFrame(this.#tick);
    else this.#unseen ??= setTimeout(this.#tick, unseenEach);
  }

  /** The room has ended, and the reader looks at another of its branches. */
  visit(b: number, at: At, hands: Driver): void {
    const elsewhere = this.mirror?.root !== rootOf(this.room.state.branches, b);
    this.#visited = { b, at };
    this.following = true;
    this.player?.pause();
    if (elsewhere) void this.board(hands).catch((e: unknown) => this.room.failed(e as Error));
    else this.wake();
  }

  /** Somebody looks from now on. */
  see(): void {
    clearTimeout(this.#unseen);
    this.seen = true;
    this.figure.redraw();
    this.wake();
  }

  readonly #tick = (): void => {
    this.#frame = 0;
    this.#unseen = undefined;
    this.#asking = true;
    this.#again = false;
    this.#show().then(
      (more) => {
        this.#asking = false;
        if (more || this.#again) this.wake();
      },
      (e: unknown) => {
        this.#asking = false;
        this.room.failed(e as Error);
      },
    );
  };

  /** Whether the room shows another scenario than this page. Then that is put into the figure, unless it is there already and the
   * display, which lags, has yet to come to it. */
  async #goesOn(mirror: Mirror, b: number): Promise<boolean> {
    const { branches, b: now } = this.room.state;
    if (rootOf(branches, b) === mirror.root) return false;
    if (this.#hands && rootOf(branches, now) !== mirror.root) await this.board(this.#hands);
    return true;
  }

  /** Shows the moment that it is. Tells whether there will be another one soon. */
  async #show(): Promise<boolean> {
    const { room, mirror, player } = this;
    if (!mirror || !player) return false;
    // One playhead goes at once to where someone has put it, instead of lagging.
    const { pulse, state } = room, moved = mirror.ahead ? room.log.slice(Math.max(0, state.n - movesMax), state.n).findLast((e) => moves.includes(e.is))?.t : undefined;
    const lagging = pulse.at(performance.now() * 1000), t = Math.max(lagging, Math.min(moved ?? 0, lagging + lagMax)), { b, at } = this.#visited ?? (await room.request(`shown ${room.id} ${Math.floor(t)}`));
    const { running, num, den } = state, pace = num / den, led = this.following && !mirror.ahead ? room.lead : undefined, lead = led && rootOf(state.branches, led.b ?? 0) === mirror.root ? led : undefined, [branch, wanted] = lead?.at ? [lead.b ?? 0, lead.at] : [b, at];
    if (this.mirror !== mirror || (await this.#goesOn(mirror, b))) return true;
    // Who looks at an earlier moment needs all that comes after it.
    mirror.since = this.following && !mirror.ahead ? at[0] : 0;
    // A pace may skip a wait much faster than the plain speed.
    const paced = !state.auto || !state.pace ? 0 : mirror.ahead ? state.pace.to : Math.min(state.pace.to, 4 * at[0] - 3 * (this.at?.t ?? at[0]));
    mirror.limit = Math.max(at[0] + (running ? ahead * pace : 0), running ? paced : 0);
    if (this.following && mirror.branch !== mirror.named(branch)) await mirror.switchTo(mirror.named(branch));
    mirror.computeTo(mirror.limit);
    // What this page has looked through is no bound where the room stands: there all know of the goal.
    if (running) void this.#look(mirror);
    else this.#goal = undefined;
    let to = momentOf(wanted);
    if (!lead && this.#goal?.of === state.until?.n && this.#goal && before(this.#goal.stop, to)) to = this.#goal.stop;
    const missing = mirror.ended ? 0 : to.t - mirror.now, was = this.behind;
    if (missing > 0) to = { t: mirror.now, place: undefined };
    // The room's clock knows nothing of a run that has ended, and goes on.
    const last = mirror.run.timeOf(mirror.run.count);
    if (mirror.ended && to.t > last) to = { t: last, place: undefined };
    // Where the room stands all see the same event.
    const count = running || missing > 0 ? eventsAt(mirror.run, to) : await mirror.countAt(to);
    if (this.mirror !== mirror) return true;
    // Others may look at what this page is not told of yet.
    const k = Math.max(mirror.first, count), untold = k <= mirror.begins;
    this.behind = untold || missing > Math.max(0, behindMax * pace) || (missing > 0 && !running);
    if (mirror.branch === mirror.named(b) && !lead) this.at = { t: to.t, k };
    // Looking back with the teacher keeps the chapters that the room has been through.
    const reached = untold ? undefined : lead && mirror.branch === mirror.named(b) ? eventsAt(mirror.run, momentOf(at)) : k;
    if (reached !== this.#reached && !running) this.figure.redraw();
    this.#reached = reached;
    [player.speed, player.auto] = [pace, state.auto ?? false];
    // The log says that the clock has stopped only with its next entry.
    this.#playing = running && this.#goal?.found === undefined && !(mirror.ahead && state.stop && !state.until && at[0] >= state.stop[0]);
    this.#hide(player, !running && state.questions.some((q) => !q.closed) ? { t: at[0], place: undefined } : undefined);
    this.figure.element.classList.toggle("awaits-poll", mirror.planned?.awaitsPoll ?? false);
    this.#stand(mirror, state.ended || running || this.#hands?.drives ? Infinity : k);
    if (this.following && !untold) player.follow(k, to.t, this.#playing);
    // Whoever has come to where the others are, is with them again.
    else if (player.playing && this.at && player.t >= this.at.t) this.following = true;
    const waits = running && pulse.waits(performance.now() * 1000);
    if (was !== this.behind || waits !== this.#waits) room.changed();
    this.#waits = waits;
    if (!this.behind) room.reached(t);
    if (this.following && this.#hands?.drives) this.#pacer?.update();
    return running || untold || missing > 0 || lagging < pulse.horizon;
  }

  /** While the room stands and something is asked, what is computed already is nobody's to see. */
  #hide(player: Player, from: Moment | undefined): void {
    // The class outlasts a player, which each scenario replaces.
    this.figure.element.classList.toggle("asks", from !== undefined);
    if (JSON.stringify(from) === JSON.stringify(player.gate)) return;
    player.gate = from;
    this.figure.redraw();
  }

  /** Where the room stands there is nothing to play and no next step, but for who drives. */
  #stand(mirror: Mirror, at: number): void {
    if (at === mirror.stands) return;
    mirror.stands = at;
    this.figure.redraw();
  }

  /** Looks whether the room's goal is reached in what is computed: nobody is shown more than that before the room knows. */
  async #look(mirror: Mirror): Promise<void> {
    const { room } = this, { until } = room.state;
    if (!until || until.found) {
      this.#goal = undefined;
      return;
    }
    if (this.#looking) return;
    this.#looking = true;
    try {
      let goal: GoalSearch | null;
      do goal = await mirror.goal();
      while (goal && "more" in goal && goal.more);
      if (!goal) this.#goal = undefined;
      else if ("clear" in goal) this.#goal = { of: goal.of, stop: { t: goal.clear, place: 0 } };
      else {
        const { of, upto, at } = goal, known = this.#goal?.of === of && this.#goal.found === upto;
        this.#goal = { of, stop: momentOf(at), found: upto };
        if (!known) room.claim({ of, upto, at });
      }
    } catch (e) {
      room.failed(e as Error);
    } finally {
      this.#looking = false;
    }
  }

  /** Where this page has stopped, since the room's goal is reached there. */
  get stopped(): Moment | undefined {
    return this.#goal?.found !== undefined && this.#goal.of === this.room.state.until?.n ? this.#goal.stop : undefined;
  }
}
