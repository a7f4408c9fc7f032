// What hands do to a figure in a room. What changes the run, or lets time go on, is asked of the room's log, and happens when
// that comes round. To look elsewhere is everybody's own matter, and changes nothing.

import type { ActResult, At } from "../../base/bridge/schema";
import { Refused } from "../../model/engine/failures";
import { Alone, type Company, type ExecutorHost, type Executor } from "../../figure/executor";
import type { PacedStory } from "../../model/view/paced";
import { Words } from "../../base/words/room";
import * as Say from "../../base/words/room";
import { positionOf, type Mirror } from "../../clients/room-client/mirror";
import type { Author } from "../../model/view/view";
import type { Done, May, Person } from "../../clients/room-client/model";
import type { Classes, RoomState } from "../../clients/room-client/state";
import { fraction } from "./pace";

const none: readonly ActResult[] = [];
/** What the owner of a node may do to it. */
const owners: readonly string[] = ["deliver", "drop", "delay", "fire", "manual", "decide"];

/** An act that the log has sooner, in ms, is seen before anybody could read that it was sent. */
const echoAfter = 300;
/** Whoever waits for an answer longer than this, in ms, is told by other means. */
const answerMax = 1500;

/** Why somebody may not do an action, as far as can be told without the log; undefined when he may. */
export function forbidden(line: string, classes: Classes, me: Person | undefined, to: (m: string) => string | undefined): string | undefined {
  const [verb = "", first = ""] = line.split(" "), lock = classes.find((c) => c.verbs.includes(verb))?.name ?? "cluster";
  if (!me) return Words.screenWatches;
  const { may, nodes } = me;
  if (may.own && owners.includes(verb) && nodes.includes(to(first) ?? first)) return undefined;
  if (may.net !== undefined && may.net > 0 && lock === "network") return undefined;
  if (may.lock.includes(lock)) return Say.locked(lock);
  return may.act ? undefined : Words.notWithYou;
}

/** The verbs that somebody may do at all; undefined for all of them. */
export function toolsOf(classes: Classes, { act, lock, net, own }: May, owns: boolean): ReadonlySet<string> | undefined {
  if (act && lock.length === 0) return undefined;
  const open = classes.filter(({ name }) => (act && !lock.includes(name)) || (name === "network" && (net ?? 0) > 0));
  return new Set([...open.flatMap((c) => c.verbs), ...(own && owns ? owners : [])]);
}

/** What it needs of the room. */
export interface Shared {
  readonly state: RoomState;
  readonly me: number;
  readonly people: readonly Person[];
  readonly mirror: Mirror | undefined;
  readonly following: boolean;
  /** The moment that the others see, or undefined while it is not computed. */
  readonly room: { readonly t: number; readonly k: number } | undefined;
  story(): PacedStory | undefined;
  play(): Done;
  pause(): Done;
  speed(num: number, den: number): Done;
  until(goal: string): Done;
  act(line: string): Done;
  branch(): Done;
  show(branch: number): Done;
  seek(at: At): Done;
  bring(): Done;
  /** The figure shows what the reader chooses from now on, and no more what the others see. */
  roam(): void;
  follow(): void;
  again(): void;
}

export abstract class SharedHands implements Omit<Executor, "play" | "incident"> {
  protected readonly alone: Alone;
  #told: { acts: readonly ActResult[] | readonly number[]; people: readonly Person[]; authors: Map<number, Author>; mine: Set<number> } | undefined;
  #pace: ReturnType<typeof setTimeout> | undefined;
  #tools: { me: Person | undefined; set: ReadonlySet<string> | undefined } | undefined;

  constructor(protected readonly deck: ExecutorHost, protected readonly room: Shared, readonly company: Company) {
    this.alone = new Alone(deck);
  }

  protected get me(): Person | undefined {
    return this.room.people[this.room.me - 1];
  }

  get refuses(): string | undefined {
    return Words.oneRun;
  }

  get drives(): boolean {
    return this.me?.may.drive ?? false;
  }

  get tools(): ReadonlySet<string> | undefined {
    const me = this.me;
    if (!this.#tools || this.#tools.me !== me) this.#tools = { me, set: me ? toolsOf(this.room.state.classes, me.may, me.nodes.length > 0) : new Set() };
    return this.#tools.set;
  }

  get mine(): ReadonlySet<number> {
    return this.#who().mine;
  }

  get authors(): ReadonlyMap<number, Author> {
    return this.#who().authors;
  }

  story(): PacedStory | undefined {
    return this.room.story();
  }

  /** Whose the events are that somebody has brought about. */
  #who(): { authors: Map<number, Author>; mine: Set<number> } {
    const { people, mirror, me } = this.room, acts = mirror?.authors ?? mirror?.acts ?? none;
    if (this.#told?.acts !== acts || this.#told.people !== people) {
      const authors = new Map<number, Author>(), mine = new Set<number>();
      for (const [event, by] of mirror?.authorsByEvent() ?? []) {
        const who = people[by - 1];
        if (who) authors.set(event, who);
        if (who && by === me) mine.add(event);
      }
      this.#told = { acts, people, authors, mine };
    }
    return this.#told;
  }

  /** Says what is in the way, if anything is. */
  protected tell(done: Done): void {
    void done.then((why) => why && this.deck.notice.brief(why));
  }

  async #answer(done: Done): Promise<Refused | undefined> {
    const late = new Promise<undefined>((go) => setTimeout(go, answerMax));
    const why = await Promise.race([done, late]);
    if (why === undefined) this.tell(done);
    return why === undefined ? undefined : new Refused({ line: 0, text: why });
  }

  /** What has ended is played by each reader alone, from its beginning for whoever stands at its end. */
  #replay(): void {
    const { player } = this.deck, end = this.room.room;
    if (!player || !end) return;
    player.stop = { t: end.t, place: undefined };
    if (!this.room.following && player.t < end.t) return this.alone.toggle();
    this.#look(0, () => {
      player.show(player.session.first);
      this.alone.toggle();
    });
  }

  toggle(): void {
    const { room } = this, { running, ended } = room.state;
    if (ended) return this.#replay();
    if (!room.following && (running || !this.#isAhead)) return this.alone.toggle();
    // Whoever can't stop the room stops his own picture of it.
    if (!this.drives) return running ? room.roam() : this.deck.notice.brief(Words.notDriving, false);
    if (running) return this.tell(room.pause());
    if (!room.following) this.tell(room.bring());
    this.tell(room.play());
  }

  /** Whether the reader looks at a moment that the room can go to: nobody has done anything after it. */
  get #isAhead(): boolean {
    const { player } = this.deck, { mirror, state } = this.room;
    return player !== undefined && mirror !== undefined && mirror.branch === mirror.named(state.b) && player.k >= (mirror.acts.at(-1)?.event ?? 0);
  }

  step(): void {
    const { room, deck } = this, { player } = deck, { mirror } = room;
    if (!player || !mirror) return;
    if (room.state.ended) return room.following ? undefined : this.alone.step();
    if (!room.following && this.#isWithOthers(mirror.run.next(player.k))) return room.follow();
    if (!room.following || room.state.running) {
      room.roam();
      return this.alone.step();
    }
    if (!this.drives) return deck.notice.brief(Words.notDriving, false);
    // Who drives takes all to the next event, which nobody has computed yet.
    void this.#next(mirror, player.k).then((at) => at && this.tell(room.seek(at)), (e: unknown) => deck.failed(e as Error));
  }

  async #next(mirror: Mirror, k: number): Promise<At | undefined> {
    const { run } = mirror;
    for (let ahead = 1000; ahead < 20_000_000; ahead *= 4) {
      const next = run.next(k);
      if (next !== undefined) return positionOf(run, next, run.timeOf(next));
      if (mirror.ended) return undefined;
      mirror.limit = Math.max(mirror.limit, mirror.now + ahead);
      await mirror.reach(mirror.limit);
    }
    return undefined;
  }

  back(): void {
    const { player } = this.deck, { mirror } = this.room;
    this.#look(mirror?.run.previous(player?.k ?? 0, mirror.begins), () => this.alone.back());
  }

  /** Looks at another moment than the others: after event k. Whoever has come late waits until he is told of it. */
  #look(k = 0, go: () => void): void {
    const { mirror } = this.room;
    this.room.roam();
    if (!mirror?.begins || k > mirror.begins) go();
    else void mirror.whole.then(go);
  }

  seek(t: number): void {
    const { room } = this, now = room.room;
    // Whoever goes to where the others are is with them again.
    if (now && t >= now.t) return room.follow();
    this.#look(room.mirror?.run.countAt(t), () => this.alone.seek(t));
  }

  show(k: number): void {
    if (this.#isWithOthers(k)) return this.room.follow();
    this.#look(k, () => this.alone.show(k));
  }

  /** Whether event k, or the end of what there is, is where the others are. */
  #isWithOthers(k = Infinity): boolean {
    const { room: now, mirror, state } = this.room;
    return now !== undefined && k >= now.k && mirror?.branch === mirror?.named(state.b);
  }

  speed(factor: number): void {
    if (!this.drives) return this.deck.notice.brief(Words.notDriving, false);
    const { num, den } = fraction(factor);
    // A hand on the slider passes many speeds, and means the last.
    clearTimeout(this.#pace);
    this.#pace = setTimeout(() => this.tell(this.room.speed(num, den)), 150);
  }

  async act(line: string): Promise<Refused | undefined> {
    const { room } = this;
    if (room.following) return this.echoed(line, room.act(line));
    if (!this.drives) return new Refused({ line: 0, text: Words.lookingBack });
    // What is done in the past makes another future beside the one that there is.
    const why = await room.branch();
    return why ? new Refused({ line: 0, text: why }) : this.echoed(line, room.act(line));
  }

  /** What takes longer than a moment is on its way, and the reader hears of that. */
  protected echoed(line: string, done: Done): Promise<Refused | undefined> {
    const { notice } = this.deck;
    let told = false;
    const echo = setTimeout(() => {
      told = true;
      notice.show(Say.sentTo(line), false);
    }, echoAfter);
    void done.then((why) => {
      clearTimeout(echo);
      if (told && !why) notice.hide();
    });
    return this.#answer(done);
  }

  advance(t: number): void {
    if (this.drives && !this.room.state.running) this.tell(this.room.seek([Math.ceil(t)]));
  }

  until(goal: string): Promise<Refused | undefined> {
    return this.#answer(this.room.until(goal));
  }

  fork(): void {
    this.tell(this.room.branch());
  }

  switchTo(branch: string): void {
    const { room } = this, b = room.mirror?.numberOf(branch) ?? 0;
    if (b === room.state.b && !room.following) room.follow();
    else if (this.drives) this.tell(room.show(b));
    else {
      room.roam();
      this.alone.switchTo(branch);
    }
  }

  rename(): void {
    this.deck.notice.brief(Words.branchStays, false);
  }

  prune(): void {
    this.deck.notice.brief(Words.branchStays, false);
  }

  again(): void {
    this.room.again();
  }
}
