// Keeps a copy of a room's log over a connection that reconnects by itself.

import { Connection, type Hears } from "./connection";
import type { Entry, FromServer } from "./frames";
import type { Line, Pass, Screen } from "./model";

export abstract class LogFollower implements Hears {
  protected readonly connection: Connection;
  #log: Entry[] = [];

  /** Starts to connect. Nothing is heard before a subclass's constructor has returned. */
  constructor(pass: Pass | Screen) {
    this.connection = new Connection(pass, this);
    this.connection.open();
  }

  /** Entry n is log[n - 1]. The array is replaced if the server starts the log over, and otherwise only grows. */
  get log(): readonly Entry[] {
    return this.#log;
  }

  get length(): number {
    return this.#log.length;
  }

  /** Connects now, even if another tab has taken over. */
  resume(): void {
    this.connection.open();
  }

  abstract turn(status: Line | undefined): void;

  hear(frame: FromServer): void {
    if (frame.m === "log") this.take(frame.n, frame.e ?? []);
  }

  /** Adds the entries from number n on, skipping those that the log has. */
  protected take(n: number, entries: readonly Entry[]): void {
    if (n === 1) this.#log = [];
    const known = this.#log.length - (n - 1);
    // Some entries are missing, and a new connection brings them.
    if (known < 0) return this.connection.open();
    const fresh = entries.slice(known);
    for (const entry of fresh) this.#log.push(entry);
    if (fresh.length > 0) this.appended(fresh);
  }

  /** Called with the entries that the log now ends with. */
  protected abstract appended(fresh: readonly Entry[]): void;
}
