// Follows a room for the results page. It connects as a screen of the teacher's, which leaves their seat to the tab that they teach in.

import { LogFollower } from "../../../clients/room-client/log-follower";
import type { Entry, EntryKind } from "../../../clients/room-client/frames";
import type { Line, Pass, Refusal } from "../../../clients/room-client/model";
import { roomResults, type RoomResults } from "../../../assembly/room/records";
import { Words } from "../../../base/words/room-results";

/** Answers and attempts are not in the log, so they are fetched this often, in ms. */
const fetchEvery = 2500;
/** They are fetched at once after one of these entries, so that a poll isn't graded on old answers. */
const urgent: ReadonlySet<EntryKind> = new Set(["ask", "reveal", "end"]);

export class Feed extends LogFollower {
  #timer: ReturnType<typeof setTimeout> | undefined;
  #lineTrouble: string | undefined;
  #fetchTrouble: string | undefined;
  #closed = false;

  constructor(private readonly pass: Pass, public results: RoomResults, private readonly changed: () => void) {
    super({ code: pass.code, of: pass });
    this.#fetchLater();
  }

  /** Why the results may be out of date. */
  get trouble(): string | undefined {
    return this.#fetchTrouble ?? this.#lineTrouble;
  }

  protected appended(fresh: readonly Entry[]): void {
    if (this.log.length > this.results.n && fresh.some(({ is }) => urgent.has(is))) void this.fetch();
    this.changed();
  }

  turn(line: Line | undefined): void {
    this.#lineTrouble = !line || line.is === "ended" ? line?.say : line.is === "lost" ? Words.reconnecting : (line.say ?? Words.reconnecting);
    this.changed();
  }

  async fetch(): Promise<void> {
    const before = JSON.stringify([this.results, this.#fetchTrouble]);
    try {
      const results = await roomResults(this.pass);
      // A slow response must not bring back a student who was deleted since.
      if (results.n >= this.results.n) this.results = results;
      this.#fetchTrouble = undefined;
    } catch (e) {
      const { code, say } = e as Refusal, temporary = code === "down" || code === "rate";
      this.#fetchTrouble = temporary ? Words.reconnecting : say;
      if (!temporary) this.results = { n: 0, people: [], polls: [], attempts: [] };
    }
    if (JSON.stringify([this.results, this.#fetchTrouble]) !== before) this.changed();
  }

  close(): void {
    this.#closed = true;
    clearTimeout(this.#timer);
    this.connection.close();
  }

  #fetchLater(): void {
    if (this.#closed) return;
    this.#timer = setTimeout(() => void (document.hidden ? Promise.resolve() : this.fetch()).then(() => this.#fetchLater()), fetchEvery);
  }
}
