// The commands of a page that is shared as it is: one playhead for all who may drive, and incidents, settings and edits through the
// room's log. Those who may not drive have the ordinary commands of a room.

import { listMax } from "../../base/bridge/room-rules";
import type { IncidentPlace } from "../../base/bridge/schema";
import type { Basis, Company, Executor, ExecutorHost, Revision } from "../../figure/executor";
import { Refused } from "../../model/engine/failures";
import type { Player } from "../../model/playback/player";
import { Words } from "../../base/words/playing";
import { Words as RoomWords } from "../../base/words/room";
import type { Append } from "../../clients/room-client/frames";
import { SharedHands, type Shared } from "./hands";
import { positionOf } from "../../clients/room-client/mirror";
import { checkRunSize } from "./run-size";
import { ownScenario } from "../../clients/room-client/state";

/** A hand on the timeline passes many moments. The room goes to the one at which it rests for this long, in ms. */
const restMs = 150;

/** A list in an entry has at most this many items. Later actions lose their author. */
export const authorsMax = listMax;

export interface DriverHost extends Shared {
  readonly do: Append;
  /** Waits until the figure has the scenario that the room shows. */
  arrive(): Promise<void>;
}

export class Driver extends SharedHands implements Executor {
  /** A move of the playhead that only this page has seen so far. plays: playback continues from there. */
  #move: { timer: ReturnType<typeof setTimeout>; plays: boolean } | undefined;
  #moves = 0;
  /** Whether playback continued after the last move. It holds until the room has taken the playhead back. */
  #playedOn = false;

  constructor(deck: ExecutorHost, protected override readonly room: DriverHost, company: Company) {
    super(deck, room, company);
  }

  /** Whether this user's playhead is everyone's. */
  get #steers(): boolean {
    return this.room.mirror?.ahead === true && this.drives && !this.room.state.ended;
  }

  override get refuses(): string | undefined {
    return this.room.mirror?.ahead ? this.forbidsChanges : super.refuses;
  }

  /** Why this user may not cause incidents or change settings; undefined if they may. */
  get forbidsChanges(): string | undefined {
    if (this.room.state.ended) return RoomWords.over;
    const may = this.me?.may, unrestricted = may?.act && !may.lock.length && may.net === undefined;
    if (!unrestricted) return Words.mayNotChange;
    return this.drives ? undefined : Words.mayNotRerun;
  }

  /** Whether this is the one page that does what a run needs without being asked. */
  get leads(): boolean {
    return this.room.people.find((p) => p.here && p.may.drive && p.may.act)?.p === this.room.me;
  }

  get untouched(): boolean {
    const { mirror, state: { branches } } = this.room, root = branches[mirror?.root ?? 0];
    return mirror?.ahead === true && mirror.acts.length === 0 && root?.n === root?.text;
  }

  get basis(): Basis | undefined {
    const { mirror } = this.room;
    return mirror?.ahead ? { b: mirror.numberOf(mirror.branch), upto: mirror.upto } : undefined;
  }

  /** Shows a move at once, and sends it when the hand rests. t: a time to seek, which may not have been computed yet. */
  #preview(go: () => void, t?: number): void {
    const { player } = this.deck, plays = t !== undefined && (this.#move?.plays ?? (this.room.following ? player?.playing === true : this.#playedOn));
    const moves = ++this.#moves, rest = (): void => void player?.session.reach(t ?? 0).then(() => moves === this.#moves && this.#send(), () => undefined);
    clearTimeout(this.#move?.timer);
    this.#move = { timer: setTimeout(rest, restMs), plays };
    this.room.roam();
    go();
  }

  /** Sends the move that is waiting, if any. Entries keep their order, so what is sent next happens there. Returns whether it plays on. */
  #send(plays = this.#move?.plays ?? false): boolean {
    const { room, deck: { player } } = this, move = this.#move, moves = this.#moves;
    if (!move || !player) return false;
    clearTimeout(move.timer);
    [this.#move, this.#playedOn] = [undefined, plays];
    player.settle();
    const sought = room.seek(positionOf(player.session.run, player.k, player.t)), atEnd = player.t === player.teller?.story?.end;
    this.tell(sought);
    void (plays && !atEnd ? room.play() : sought).then(() => moves === this.#moves && room.follow());
    return move.plays;
  }

  override seek(t: number): void {
    if (this.#steers) this.#preview(() => this.alone.seek(t), t);
    else super.seek(t);
  }

  override show(k: number): void {
    if (this.#steers) this.#preview(() => this.alone.show(k));
    else super.show(k);
  }

  override back(): void {
    if (this.#steers) this.#preview(() => this.alone.back());
    else super.back();
  }

  override step(): void {
    if (this.#steers) this.#preview(() => this.alone.step());
    else super.step();
  }

  override toggle(): void {
    if (!this.#steers) return super.toggle();
    const plays = this.#move ? this.#send(false) : this.deck.player?.playing;
    this.tell(plays ? this.room.pause() : this.room.play());
  }

  play(): void {
    this.tell(this.room.play());
  }

  autoSpeed(): void {
    const { num, den } = this.room.state;
    this.tell(this.room.do("speed", { num, den, auto: true }));
  }

  override act(line: string): Promise<Refused | undefined> {
    if (!this.#steers) return super.act(line);
    this.#send();
    return this.echoed(line, this.room.act(line));
  }

  async incident(index: number): Promise<number | undefined> {
    const { room, refuses, basis, deck: { player } } = this;
    if (player?.session.planned) return player.session.planned.incident(index, player.k, player.t);
    if (refuses) throw new Refused({ line: 0, text: refuses });
    if (!player) return undefined;
    this.#send();
    const { session, k, t } = player, { at, rewound } = await session.ask(`incident ${session.id} ${k} ${Math.floor(t)} ${index}`) as IncidentPlace;
    const why = await room.do("incident", { ...basis, do: session.decl.sandbox?.incidents[index]?.name, at });
    if (why) throw new Refused({ line: 0, text: why });
    return rewound;
  }

  /** Skips the goal that the scenario waits for, or stops the scenario. */
  script(command: "skip" | "stop"): void {
    const { player } = this.deck;
    this.#send();
    if (player) this.tell(this.room.do("script", { ...this.basis, do: command, at: positionOf(player.session.run, player.k, player.t) }));
  }

  async annotate(scenario: string): Promise<boolean> {
    const { room, basis } = this, of = room.state.branches[room.mirror?.root ?? -1]?.text;
    return !this.refuses && basis !== undefined && !(await room.do("annotate", { b: basis.b, of, scenario, view: [ownScenario] }));
  }

  async revise({ session, k, t }: Player, { basis = this.basis, own, who, settings, afresh }: Revision): Promise<void> {
    const { room, refuses } = this;
    if (refuses) throw new Refused({ line: 0, text: refuses });
    checkRunSize(session);
    const opening = await session.opening(k, t, true);
    const why = await room.do("revise", { ...basis, ...opening, hold: true, who: who?.slice(0, authorsMax), do: settings, again: afresh, view: own ? [ownScenario] : [] });
    if (why) throw new Refused({ line: 0, text: why });
    await room.arrive();
  }
}
