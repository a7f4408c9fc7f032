// A room's run as this page computes it: what its log says, and no further than anybody may see.

import type { ActResult, At, Deeds, GoalSearch, Run, RunHash, ScenarioNote } from "../../base/bridge/schema";
import type { ModuleName } from "../../base/bridge/ask";
import { editScenario } from "../../model/engine/program";
import { RunModel } from "../../model/engine/run";
import { Session } from "../../model/engine/session";
import type { Moment } from "../../model/engine/time";
import { runSince } from "./past";
import { momentOf } from "./state";

/** So many events of the past are told in each frame of the animation. */
const pastMost = 500;

/** The name of a branch that begins a scenario. */
export const main = "main";

/** How many events of a run have happened at a position: those before its moment, and of that moment those up to its place. */
export function eventsAt(run: RunModel, { t, place }: Moment): number {
  let k = run.countAt(t);
  if (place !== undefined) while (run.timeOf(k) === t && k > 0 && (run.event(k)?.p ?? 0) > place) k--;
  return k;
}

/** The position at which k events have happened, when it is t. */
export function positionOf(run: RunModel, k: number, t: number): At {
  const moment = Math.floor(t), last = run.event(k);
  return run.countAt(moment) > k ? [moment, last?.t === moment ? (last.p ?? 0) : 0] : [moment];
}

export class Mirror extends Session {
  /** Unless the mirror runs ahead, nothing after it is computed: what will come is for nobody to see. µs. */
  limit = 0;
  /** The moment that is to be shown. Whoever comes late is told of what led there last, µs. */
  since = 0;
  /** What has become of acts of the branch shown, in their order. */
  acts: ActResult[] = [];
  /** Where the scenario plays: in pairs, an action's event and the participant behind it. */
  authors: readonly number[] | undefined;
  incidents: NonNullable<Run["incidents"]> = [];
  notes: readonly ScenarioNote[] = [];
  /** Whether the scenario is an author's account of a run, which an action may contradict. */
  described = false;
  override ahead = false;
  /** The room's branch that begins the scenario: the mirror has those that come from it. */
  root = 0;
  /** The event at which the room stands, for a reader who can't let it go on. */
  stands = Infinity;
  /** Nothing is known of what was before this event; 0 when all is. */
  begins = 0;
  /** Settles when all is. */
  whole = Promise.resolve();
  /** The run from its first event on, as far as it is told, while the one shown begins later. */
  #past: RunModel | undefined;

  /** The participant behind each action, by its event. */
  authorsByEvent(): Map<number, number> {
    const pairs = this.authors ?? this.acts.flatMap((a) => (a.refused ? [] : [a.event, a.by])), authors = new Map<number, number>();
    for (let i = 0; i < pairs.length; i += 2) authors.set(pairs[i] ?? 0, pairs[i + 1] ?? 0);
    return authors;
  }

  /** Mirrors a room's branch, up to the moment that it shows. Gives the last event before that. */
  async join(room: number, b: number, root: number, at: At = [0]): Promise<number> {
    this.root = root;
    this.since = this.limit = at[0];
    await this.begin(`join ${this.id} ${room} ${b}`);
    await this.reach(at[0]);
    return eventsAt(this.run, momentOf(at));
  }

  /** The entry of the last act that it has computed; 0 for none. */
  get upto(): number {
    return this.acts.at(-1)?.n ?? 0;
  }

  /** What it calls a branch of the room, and the other way round. */
  named(b: number): string {
    return b === this.root ? main : `b${b}`;
  }

  numberOf(name: string): number {
    return name === main ? this.root : Number(name.slice(1));
  }

  /** Takes in what has been folded since. */
  async sync(): Promise<void> {
    this.fold(await this.ask(`sync ${this.id} events=200${this.late}`));
    this.computeTo(this.limit);
  }

  /** How many events have happened at a position. Where masses are told in sums only the engine knows that to the event. */
  async countAt(at: Moment): Promise<number> {
    if (!this.decl.masses) return eventsAt(this.run, at);
    // A slice can end amid the many events of one moment, and then reports that moment as reached.
    for (let before = -1; this.now === at.t && before !== this.run.count;) {
      before = this.run.count;
      this.fold(await this.ask(`extend ${this.id} ${at.t} events=${this.slice}${this.late}`));
    }
    return (await this.ask(`count ${this.id} ${Math.floor(at.t)}${at.place === undefined ? "" : ` ${at.place}`}`)).count;
  }

  async goal(): Promise<GoalSearch | null> {
    return (await this.ask(`goal ${this.id}`)).goal;
  }

  hashAt(k: number): Promise<RunHash> {
    return this.ask(`hash ${this.id} ${k}`);
  }

  override async script(all = false): Promise<string> {
    const { text } = await this.ask(`text ${this.id}${all ? " all" : ""}`);
    // A lesson's description of its scenario may say how the run ends.
    return this.planned ? editScenario(text, (scenario) => scenario.replace(/^#.*\n/gm, "")) : text;
  }

  override get scripted(): string {
    return main;
  }

  override computeTo(t: number): void {
    super.computeTo(this.ahead ? t : Math.min(t, this.limit));
  }

  /** Steps look for the next event: there is none before the limit has moved. */
  override async reachEvent(k: number): Promise<void> {
    if (this.ahead) await super.reachEvent(k);
    else if (this.now < this.limit) await this.reach(this.limit);
  }

  override over(k: number, run: RunModel): boolean {
    // A mirror that runs ahead has the whole story, and would show its outcome to a watcher at every pause.
    return (!this.ahead && k >= this.stands) || super.over(k, run);
  }

  protected override get late(): string {
    return ` since=${Math.floor(this.since)}`;
  }

  protected override fold(run: Run): void {
    if (run.branch !== this.branch || run.decl) [this.acts, this.run, this.begins, this.#past] = [[], new RunModel(), 0, undefined];
    if (run.acts?.length) this.acts = [...this.acts, ...run.acts];
    // An act changes the story even if it withdraws no event.
    if (run.acts?.length && this.ahead && run.keep >= this.run.count) this.edited(run.keep);
    if (String(run.authors) !== String(this.authors)) this.authors = run.authors;
    this.incidents = run.incidents ?? [];
    this.notes = run.notes ?? [];
    // It has not come to the moment that is to be shown yet: there is nothing new to be drawn.
    if (run.now < this.since && run.now >= this.now && run.keep === this.run.count && !run.events.length && !run.decl && !run.ended) {
      this.more = run.more ?? false;
      return;
    }
    const recalls = this.#past !== undefined;
    // An action can rewind the run into the part that has not arrived yet.
    if (run.since || run.keep < this.begins) {
      if (run.keep < this.run.count) this.edited(run.keep);
      this.#past ??= this.run;
      this.#past.fold(Math.min(this.#past.count, run.keep), []);
      [this.run, this.begins] = [runSince(run.since, run.keep), run.keep];
    }
    super.fold(run);
    if (this.#past && !recalls) this.whole = this.#recall().catch(this.failed);
  }

  /** Has the engine tell of the past, until that has come to where the run begins that is shown. */
  async #recall(): Promise<void> {
    for (let past = this.#past; past; past = this.#past) {
      const k = past.count;
      if (k >= this.begins) {
        past.fold(k, this.run.events.slice(k));
        [this.run, this.begins, this.#past] = [past, 0, undefined];
        return this.changed();
      }
      // The present goes first: what it asks for must not wait.
      await new Promise(requestAnimationFrame);
      if (past !== this.#past || k >= this.begins) continue;
      const { events } = await this.ask(`past ${this.id} ${k} events=${pastMost}`);
      // What was asked for may be void by now.
      if (past === this.#past && past.count === k) past.fold(k, events);
    }
  }

  override close(): void {
    this.#past = undefined;
    super.close();
  }
}

/** A try at a challenge of a room: a run of one's own. */
export class Attempt extends Session {
  override ahead = false;

  constructor(engine: Session["engine"], module: ModuleName, changed: () => void, failed: (why: Error) => void, readonly c: number, readonly p: number) {
    super(engine, module, changed, failed);
  }

  /** Begins where the challenge does, or after what was done before. Gives the event to show. */
  async start(room: number, deeds: string): Promise<number> {
    const at = await this.begin(`attempt ${this.id} ${room} ${this.c}`, deeds);
    await this.reachScriptEnd();
    return Math.max(at, this.run.actions.at(-1) ?? 0);
  }

  deeds(): Promise<Deeds> {
    return this.ask(`deeds ${this.id}`);
  }
}
