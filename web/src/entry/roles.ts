// The script of "Play a node", /roles/PROTOCOL.

import { claimPreload } from "../model/engine/preload";
import { RolesPage } from "../pages/roles/page";
import type { Entrance } from "../pages/roles/room/entry";
import { Solo } from "../pages/roles/solo";

function serve(start: HTMLElement): void {
  claimPreload();
  const page = new RolesPage(start), solo = new Solo(page);
  const attempt = (action: () => Promise<void>): void => void action().catch((why: unknown) => page.fail(why, () => attempt(action)));
  const enter = (entrance: Entrance): void => {
    solo.stop();
    attempt(async () => (await import("../pages/roles/room/entry")).enter(page, entrance));
  };
  const onPlay = (how: string, listener: () => void): void => start.querySelector(`[data-play=${how}]`)?.addEventListener("click", listener);
  onPlay("alone", () => attempt(() => solo.start(Number(start.querySelector<HTMLInputElement>("[name=seat]:checked")?.value ?? 0))));
  for (const open of ["friends", "class"] as const) onPlay(open, () => enter({ open }));
  // The server offers those two only if it has rooms.
  const room = start.querySelector("[data-play=friends]") && new URLSearchParams(location.search).get("room");
  if (room) enter({ room });
  else attempt(() => solo.resume());
}

const start = document.querySelector<HTMLElement>("[data-roles]");
if (start) serve(start);
