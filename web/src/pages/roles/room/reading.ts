// Which deal a player's phone shows. When a table-mate starts the next one, a player keeps their debrief until they continue.

import type { Deal, Table } from "../../../base/bridge/schema";
import type { Stored } from "../../../clients/room-client/stored";

/** The deal that a player is looking at. It is stored, so a reload or a locked phone doesn't cost them a debrief. */
export interface Bookmark {
  /** The log entry that formed the tables. */
  readonly tables: number;
  readonly table: number;
  /** The log entry that began the deal, and its index among the table's deals. */
  readonly of: number;
  readonly index: number;
  readonly seat: number;
  readonly shift: number;
}

export interface Shown {
  readonly deal: Deal;
  /** The log entry that began it. */
  readonly of: number;
  readonly seat: number;
  readonly shift: number;
  /** What the table has done since, if the deal is not its current one. */
  readonly since?: "round" | "swap" | "rewind";
}

export class Reading {
  constructor(private readonly bookmark: Pick<Stored<Bookmark>, "read" | "write">) {}

  /** Returns the deal to show. dealtByMe: whether this player began the table's current deal. */
  shown(tables: number, table: Table, seat: number, dealtByMe: boolean): Shown {
    const mark = this.bookmark.read(), { of, played, shift } = table, same = mark?.tables === tables && mark.table === table.table;
    // A table keeps only so many earlier deals, and then drops the oldest.
    const earlier = same && mark.of !== of && !dealtByMe ? played[Math.min(mark.index, played.length - 1)] : undefined;
    if (mark && earlier) return { deal: earlier, of: mark.of, seat: mark.seat, shift: mark.shift, since: earlier.round !== table.deal.round ? "round" : mark.shift !== shift ? "swap" : "rewind" };
    if (!same || mark.of !== of) this.bookmark.write({ tables, table: table.table, of, index: played.length, seat, shift });
    return { deal: table.deal, of, seat, shift };
  }

  /** Leaves the debrief for the table's current deal. */
  continue(): void {
    this.bookmark.write(undefined);
  }
}
