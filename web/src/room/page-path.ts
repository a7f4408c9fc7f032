// The page that shows a room. Its path comes from another participant, so it is checked before the browser goes there.

import type { Room } from "./model";

/** server/rooms/page.go has the same pattern. */
const pagePath = /^\/(design|(play|labs|roles)(\/(\w|%[89A-F][0-9A-F])([\w.~-]|%[89A-F][0-9A-F])*){1,6})$/;

export const isPage = (path: string | undefined): path is string => path !== undefined && pagePath.test(path);

export const addressOf = (page: string, code: string): string => `${page}?room=${encodeURIComponent(code)}`;

/** Goes to a room's page, unless that is this one or is invalid. Returns whether it does. */
export function goToPage(page: string | undefined, code: string): boolean {
  if (!isPage(page) || page === location.pathname) return false;
  // Back would return to a page that only leads here again.
  location.replace(addressOf(page, code));
  return true;
}

/** Follows the room when it goes on with a scenario that another page shows. */
export function followPage(room: Room): void {
  const stop = room.watch(() => {
    // Until the log has been read to its end, the part may be an earlier one.
    if (room.current && room.line.is !== "ended" && goToPage(room.part?.page, room.code)) stop();
  });
}
