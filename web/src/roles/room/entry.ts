// Where the page /roles/PROTOCOL enters a room. It is loaded on demand.

import type { RolesPage } from "../page";

/** Joining the room that the URL names, or opening a new one. */
export type Entrance = { room: string } | { open: "friends" | "class" };

/** The page reports a rejection, and offers to try again. */
export async function enter(_page: RolesPage, entrance: Entrance): Promise<void> {
  location.assign("room" in entrance ? `/room/${encodeURIComponent(entrance.room)}` : "/room");
}
