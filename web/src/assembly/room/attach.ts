// Puts a room on the page that is already open. The page's figure shows the shared run, and its title row gains avatars and the state
// of the connection. Import it lazily.

import { h, setAttr } from "../../base/dom/dom";
import { Words } from "../../base/words/player";
import { avatarStyles } from "./avatar";
import { Avatars } from "./avatars";
import type { Core } from "./core";
import { enter, type Lab } from "./door";
import { saveSession } from "./leaving";
import type { Pass, Room } from "../../clients/room-client/model";
import { holdSeat } from "./other-tabs";
import { addressAlone, addressOf, followPage } from "../../clients/room-client/page-path";
import { Outside, Status } from "./status";
import { hosting } from "./tab-marks";
import { hideBanner, rowStyles } from "./title-row";

/** lab: the page's <quorum-lab controls="full">. actions: the title row's buttons. */
export function attach(pass: Pass, lab: HTMLElement, actions: HTMLElement): Core {
  lab.setAttribute("room", "");
  hideBanner();
  const room = enter(pass, lab), avatars = new Avatars(room, () => void leave(room, lab as Lab));
  const status = new Status(room, () => ""), outside = new Outside(room, () => saveSession(room));
  const presence = h("div", { class: "ql-presence" }, status.element, avatars.element);
  actions.insertBefore(presence, actions.querySelector(":scope > [data-opens=room]"));
  outside.element.classList.add("on-page");
  document.querySelector(".ql-hand-in, main")?.before(outside.element);
  for (const styles of [avatarStyles, rowStyles]) styles.on(presence);
  let address = "", hosts: string | undefined;
  const update = (): void => {
    status.update();
    // Where the row shows only the icon.
    setAttr(status.element, "title", status.element.textContent ?? "");
    outside.update();
    avatars.update();
    // The code can change, and a reload must rejoin.
    const now = addressOf(location.pathname, room.code), hosted = room.me && room.line.is !== "ended" && room.line.is !== "out" ? room.code : undefined;
    if (now !== address) history.replaceState(history.state, "", (address = now));
    if (hosted !== hosts) hosting.set((hosts = hosted));
  };
  hosting.set(undefined);
  update();
  room.watch(update);
  followPage(room);
  holdSeat(room, pass);
  import("./page-controls").then((m) => m.showOnPage(room, pass, lab, actions)).catch(() => (lab as Lab).figure?.notice.show(Words.partMissing, true));
  return room;
}

/** Reloads the page with a copy of the run. The browser keeps the pass, so the link leads back in under the same name. */
async function leave(room: Room, lab: Lab): Promise<void> {
  // A link would reveal an incident that the teacher has hidden.
  const run = room.part?.hidden ? "" : await lab.runFragment()?.catch(() => "");
  hosting.set(undefined);
  location.replace(addressAlone() + (run ?? ""));
}
