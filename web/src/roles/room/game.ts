// What every screen of a room at tables works with.

import type { Roleplay } from "../../bridge/schema";
import { unreported } from "../../room-client/delivery";
import { rights } from "../../room/state";
import type { RolesPage } from "../page";
import type { TableRoom } from "./client";
import type { Views } from "./views";

export interface Game {
  readonly page: RolesPage;
  readonly room: TableRoom;
  readonly roleplay: Roleplay;
  readonly views: Views;
}

/** A full screen. It is updated whenever the room changes, and a few times a second. */
export interface Face {
  /** Returns the element to show, or undefined to keep the last one for now. */
  update(): HTMLElement | undefined;
}

/** Friends may all start the game. In a class, only the teacher may. */
export const guestRights = (inClass: boolean): number => rights.watch + (inClass ? 0 : rights.act + rights.drive);

/** Whether the room has tables for this page's protocol. */
export const hasBegun = ({ room, page }: Game): boolean => room.tables.n > 0 && room.tables.protocol === page.protocol;

/** Splits everyone into tables. It is no error if someone else was faster. */
export async function formTables({ room, page, roleplay }: Game): Promise<void> {
  const of = room.tables.n, refused = await room.do("tables", { do: page.protocol, limit: roleplay.seats.length, free: !room.isClass, of });
  if (unreported(refused) && room.tables.n === of) page.fail(refused);
}
