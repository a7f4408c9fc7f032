// A room on a page of "Play a node". It adds the tables to RoomClient, and the times by which a table stops waiting for a player.

import type { Table } from "../../../base/bridge/schema";
import { Refused } from "../../../model/engine/failures";
import { RoomClient } from "../../../clients/room-client/room-client";
import { elapsed } from "../../../clients/room-client/elapsed";
import { foldIn, type Folded } from "../../../clients/room-client/engines";
import type { Entry, FromServer, Presence } from "../../../clients/room-client/frames";
import type { Line, Person } from "../../../clients/room-client/model";
import { classTables, runEntry } from "../../../clients/room-client/state";
import { Absences } from "./patience";
import { noTables } from "./tables";

export class TableRoom extends RoomClient {
  tables = noTables;
  readonly absences = new Absences(elapsed);
  /** The server's clock minus elapsed(), in ms. */
  #offset = 0;
  #viewing = "";

  /** Whether teachers watch the tables instead of playing. */
  get isClass(): boolean {
    return runEntry(this.log[(this.part?.since ?? 0) - 1])?.view?.includes(classTables) ?? false;
  }

  /** Those who are connected and get a seat. */
  get players(): readonly Person[] {
    const { isClass } = this;
    return this.people.filter((p) => p.here && !p.out && !(isClass && p.may.teach));
  }

  /** The time since a table last moved, in ms. */
  waited({ since }: Table): number {
    return elapsed() + this.#offset - since / 1000;
  }

  /** Tells the room what this participant is viewing, or with "" that it is nothing in particular. */
  setViewing(text: string): void {
    if (text === this.#viewing) return;
    this.#viewing = text;
    this.presence.announce();
  }

  protected override viewpoint(): Presence {
    return this.#viewing ? { on: this.#viewing } : {};
  }

  override turn(status: Line | undefined): void {
    this.absences.reset(!status);
    super.turn(status);
  }

  override hear(frame: FromServer): void {
    if (frame.m === "welcome") this.#offset = -Infinity;
    // A room without new entries sends nothing, so the server's clock is extrapolated from the frame that was delayed least.
    if ("h" in frame && frame.h) this.#offset = Math.max(this.#offset, frame.h / 1000 - elapsed());
    if (frame.m === "who") for (const { p, gone } of frame.here ?? []) this.absences.note(p, !gone);
    super.hear(frame);
  }

  protected override async fold(log: readonly Entry[]): Promise<Folded> {
    const folded = await foldIn(this.engine, "core", this.id, log, this.me, this.state);
    this.tables = await this.engine.ask("core", `tables ${this.id}\n`).catch((why: unknown) => {
      if (!(why instanceof Refused)) throw why;
      this.older = true;
      return noTables;
    });
    return folded;
  }
}
