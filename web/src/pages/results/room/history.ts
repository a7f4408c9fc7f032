// What a room's log says about its past. The fold has only the present, so this feeds it the log in pieces, and reads its state before
// each entry that may overwrite something.

import type { At, Deal, TableMember } from "../../../base/bridge/schema";
import type { Asks } from "../../../base/bridge/ask";
import { fold, foldIn, type Folded } from "../../../clients/room-client/engines";
import type { Entry } from "../../../clients/room-client/frames";
import { nowhere, playingVersion, versionOf, type RoomState } from "../../../clients/room-client/state";

/** The setting of a poll or a challenge. */
export interface Occasion {
  /** Its entry in the log. */
  readonly n: number;
  readonly branch: number;
  readonly at: At;
  /** The participants who were in the room at any time while it lasted. */
  readonly present: Set<number>;
}

/** One deal at one table, as far as it was played. */
export interface Take {
  /** The entry that began it. */
  readonly of: number;
  readonly shift: number;
  readonly members: readonly TableMember[];
  readonly deal: Deal;
}

/** One round at one table. Each rewind adds a take. */
export interface Play {
  readonly table: number;
  readonly takes: Take[];
}

/** The room's number in the engine, which has no other. */
const id = 1;
const overwriting: ReadonlySet<string> = new Set(["ask", "close", "challenge", "scenario", "tables", "deal"]);

export class History {
  /** Poll q is at q - 1, and likewise for challenges. */
  readonly polls: Occasion[] = [];
  readonly challenges: Occasion[] = [];
  readonly plays: Play[] = [];
  #folded: Omit<Folded, "outcomes"> = { module: "core", state: nowhere };
  /** The latest play at each table, by the tables entry and the table's number. */
  readonly #latest = new Map<string, Play>();
  /** The polls and the challenge that students can work on now. */
  #open: readonly Occasion[] = [];
  #hasTables = false;

  constructor(private readonly engine: Asks) {}

  get state(): RoomState {
    return this.#folded.state;
  }

  /** Reads the entries that are new. Calls must not overlap. */
  async read(log: readonly Entry[]): Promise<void> {
    while (this.state.n < log.length) {
      const from = this.state.n, first = log[from]?.is;
      let to = from + 1;
      // A poll or challenge is a piece by itself, so that the state after it is the one in which it began.
      if (first !== "ask" && first !== "challenge") while (to < log.length && !this.#overwrites(log[to])) to++;
      await this.#fold(log.slice(0, to));
      this.#noteOccasions();
      this.#hasTables ||= first === "tables";
      if (this.#hasTables) await this.#notePlays();
    }
  }

  #overwrites(entry: Entry | undefined): boolean {
    return entry?.is === "away" ? this.#open.length > 0 : overwriting.has(entry?.is ?? "");
  }

  async #fold(log: readonly Entry[]): Promise<void> {
    // From playingVersion on, any module can fold a log, so the scenarios' modules needn't be downloaded.
    const anyModule = versionOf(log) >= playingVersion;
    this.#folded = await (anyModule ? foldIn(this.engine, "core", id, log, 0, this.state) : fold(this.engine, id, log, 0, this.#folded));
  }

  #noteOccasions(): void {
    const { n, b, at, questions, challenges, branches, participants } = this.state, challenge = challenges[this.challenges.length];
    if (questions.length > this.polls.length) this.polls.push({ n, branch: b, at, present: new Set() });
    if (challenge) this.challenges.push({ n, branch: challenge.b, at: challenge.at, present: new Set() });
    // A challenge lasts until the next one, or until the room goes on to another scenario.
    const current = this.challenges.slice(-1).filter((c) => !branches.some((branch) => (branch.n ?? 0) > c.n));
    this.#open = [...this.polls.filter((_, i) => !questions[i]?.closed), ...current];
    for (const { present } of this.#open) participants.forEach(({ away, can }, i) => !away && can > 0 && present.add(i + 1));
  }

  async #notePlays(): Promise<void> {
    const { n, tables } = await this.engine.ask("core", `tables ${id}\n`);
    this.#hasTables = n > 0;
    for (const { table, of, shift, members, deal } of tables) {
      const key = `${n} ${table}`, play = this.#latest.get(key), last = play?.takes.at(-1), take = { of, shift, members, deal };
      if (play && last?.shift === shift && last.deal.round === deal.round && last.deal.seed === deal.seed) {
        play.takes[play.takes.length - (last.of === of ? 1 : 0)] = take;
      } else {
        const next = { table, takes: [take] };
        this.#latest.set(key, next);
        this.plays.push(next);
      }
    }
  }
}
