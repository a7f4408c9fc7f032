// The page that shows a room. Its path comes from another participant, so it is checked before the browser goes there.

import { pagePath } from "../../base/bridge/room-pages";
import type { Room } from "./model";

/** The site's base path, such as "/lab", or "". The server puts it before every site path in a script. */
const base = "/design".replace(/\/design$/, "");

export const isPage = (path: string | undefined): path is string =>
  path !== undefined && path.startsWith(base) && pagePath.test(path.slice(base.length));

/** The part of this page's query that stays when a room opens or closes: its design exercise. */
function ownQuery(): string {
  const exercise = new URLSearchParams(location.search).get("exercise");
  return exercise === null ? "" : `?exercise=${encodeURIComponent(exercise)}`;
}

/** This page's address without a room. */
export const addressAlone = (): string => location.pathname + ownQuery();

export function addressOf(page: string, code: string): string {
  const query = page === globalThis.location?.pathname ? ownQuery() : "";
  return `${page}${query}${query ? "&" : "?"}room=${encodeURIComponent(code)}`;
}

/** Goes to a room's page, unless that is this one or is invalid. Returns whether it does. */
export function goToPage(page: string | undefined, code: string): boolean {
  if (!isPage(page) || page === location.pathname) return false;
  // Back would return to a page that only leads here again.
  location.replace(addressOf(page, code));
  return true;
}

/** Whether a page is one of "Play a node". These show tables instead of a run. */
export const hasTables = (page = ""): boolean => page.startsWith("/roles/");

/**
 * The address at which a room belongs, or undefined if this page can show it. The projector view shows any run, but tables need their
 * own page, which in turn shows nothing else.
 */
export function destination(here: string, page: string | undefined, code: string, projector: boolean): string | undefined {
  if (page === here) return undefined;
  if (isPage(page) && (!projector || hasTables(page))) return addressOf(page, code) + (projector ? "&screen" : "");
  const belongsOnOwnPage = page === "" && !here.startsWith("/room/");
  return hasTables(here) || belongsOnOwnPage ? `/room/${encodeURIComponent(code)}${projector ? "/screen" : ""}` : undefined;
}

/** Follows the room when it goes on with a scenario that another page shows. */
export function followPage(room: Pick<Room, "watch" | "current" | "line" | "part" | "code">, projector = false): void {
  const stop = room.watch(() => {
    // Until the log has been read to its end, the part may be an earlier one.
    const address = room.current && room.line.is !== "ended" && destination(location.pathname, room.part?.page, room.code, projector);
    if (!address) return;
    stop();
    location.replace(address);
  });
}
