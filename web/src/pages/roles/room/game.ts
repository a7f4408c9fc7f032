// What every screen of a room at tables works with.

import type { Roleplay, Table } from "../../../base/bridge/schema";
import { unreported } from "../../../clients/room-client/delivery";
import type { RolesPage } from "../page";
import { nextSeed } from "../solo-game";
import type { TableRoom } from "./client";
import type { Views } from "./views";

export interface Game {
  readonly page: RolesPage;
  readonly room: TableRoom;
  readonly roleplay: Roleplay;
  readonly views: Views;
  /** The round that the teacher has selected on this page, if any. */
  round?: number;
}

/** A full screen. It is updated whenever the room changes, and a few times a second. */
export interface Face {
  /** Returns the element to show, or undefined to keep the last one for now. */
  update(): HTMLElement | undefined;
}

/** Whether the room has tables for this page's protocol. */
export const hasBegun = ({ room, page }: Game): boolean => room.tables.n > 0 && room.tables.protocol === page.protocol;

/** The selected round. Without a selection, as after a reload, a class stays with the round of its slowest table. */
export function chosenRound(game: Game): number {
  const playing = game.room.isClass && hasBegun(game) ? game.room.tables.tables.map((t) => t.deal.round) : [];
  return game.round ?? (playing.length > 0 ? Math.min(...playing) : 0);
}

/** Splits everyone into tables, which start the chosen round. It is no error if someone else was faster. */
export async function formTables(game: Game): Promise<void> {
  const { room, page, roleplay } = game, of = room.tables.n, round = chosenRound(game);
  const refused = await room.do("tables", { do: page.protocol, limit: roleplay.seats.length, free: !room.isClass, of, round });
  // The engine of an older room starts every table at the first round.
  if (!refused && round > 0) await moveTables(game, round);
  if (unreported(refused) && room.tables.n === of) page.fail(refused);
}

/** Starts a round at a table that is not in it. It tries again if the table's own deal came first. */
async function moveTable({ room, page }: Game, number: number, round: number): Promise<void> {
  const current = (): Table | undefined => room.tables.tables[number - 1];
  for (let table = current(); table && table.deal.round !== round; table = current()) {
    const refused = await room.do("deal", { table: number, of: table.of, round, seed: nextSeed(table.deal), shift: table.shift });
    if (!unreported(refused)) return;
    if (current()?.of === table.of) return page.fail(refused);
  }
}

/** Moves one table at a time, so that a large class doesn't send the server a burst. */
export async function moveTables(game: Game, round: number): Promise<void> {
  for (const { table } of game.room.tables.tables) await moveTable(game, table, round);
}
