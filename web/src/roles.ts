// The script of "Play a node", /roles/PROTOCOL.

import { Engine } from "./engine/engine";
import { claimPreload } from "./engine/preload";
import { RolesPage } from "./roles/page";
import type { Entrance } from "./roles/room/entry";

function serve(start: HTMLElement): void {
  claimPreload();
  const page = new RolesPage(start, new Engine());
  const enter = (entrance: Entrance): void => {
    import("./roles/room/entry").then((room) => room.enter(page, entrance)).catch((why: unknown) => page.fail(why, () => enter(entrance)));
  };
  for (const open of ["friends", "class"] as const) start.querySelector(`[data-play=${open}]`)?.addEventListener("click", () => enter({ open }));
  const room = new URLSearchParams(location.search).get("room");
  if (room) enter({ room });
}

const start = document.querySelector<HTMLElement>("[data-roles]");
if (start) serve(start);
