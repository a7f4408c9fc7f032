// A room's tables, as the bridge's request tables has them. Package protocols/play/roomlog defines what they mean.

import type { Table, TableMember, Tables } from "../../../base/bridge/schema";
import { ofKind, type Entry } from "../../../clients/room-client/frames";

export const noTables: Tables = { n: 0, protocol: "", size: 0, tables: [] };

/** Returns a participant's table and their place at it. */
export function placeOf({ tables }: Tables, p: number): { table: Table; member: TableMember } | undefined {
  for (const table of tables) {
    const member = table.members.find((m) => m.p === p);
    if (member) return { table, member };
  }
  return undefined;
}

/** Reports whether the protocol has had to decide for a member since they last chose for themselves. */
export function wasTimedOut(log: readonly Entry[], { n, size }: Tables, table: Table, { p, seat }: TableMember): boolean {
  const choices = log.slice(n).filter((e) => e.is === "choice").filter((e) => e.table === table.table);
  const last = choices.findLastIndex((e) => e.by === p), own = choices[last];
  const seatAt = (e: Entry<"choice">): number => (seat + size - (table.shift % size) + (ofKind(log[(e.of ?? 0) - 1], "deal")?.shift ?? 0)) % size;
  // The log also has timeouts that lost a race against the member's own choice.
  const lost = (e: Entry<"choice">): boolean => own !== undefined && e.of === own.of && e.q === own.q;
  return choices.slice(last + 1).some((e) => !e.do && (e.seat ?? 0) === seatAt(e) && !lost(e));
}

/** The members' names by seat, in a deal with this shift. */
export function namesAt({ size }: Tables, table: Table, shift = table.shift): (string | undefined)[] {
  return Array.from({ length: size }, (_, seat) => table.members.find((m) => m.seat === (seat + table.shift - shift + size) % size)?.name);
}
