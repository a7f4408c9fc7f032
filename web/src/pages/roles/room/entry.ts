// Where the page /roles/PROTOCOL enters a room. It is loaded on demand.

import css from "../../../../styles/roles-room.css";
import { LazyStyles } from "../../../base/dom/lazy-styles";
import { passFor } from "../../../assembly/room/admission";
import { avatarStyles } from "../../../assembly/room/avatar";
import { controlStyles } from "../../../assembly/room/controls";
import { InviteDialog } from "../../../assembly/room/invite-dialog";
import type { Refusal } from "../../../clients/room-client/model";
import { screenFor } from "../../../assembly/room/projector-pass";
import { chooseRoom } from "../../../assembly/room/room-choice";
import { openTables } from "../../../assembly/room/tables-opening";
import { action, rowStyles } from "../../../assembly/room/title-row";
import { Words as Invite } from "../../../base/words/invite";
import { Words } from "../../../base/words/tables";
import type { RolesPage } from "../page";
import { showRoom } from "./faces";
import { messageScreen, waysOut } from "./message";

/** Joining the room that the URL names, or playing in the host's room or a new one. */
export type Entrance = { room: string } | { open: "friends" | "class" };

const styles = new LazyStyles(css);

export function enter(page: RolesPage, entrance: Entrance): Promise<void> {
  for (const sheet of [avatarStyles, controlStyles, rowStyles, styles]) sheet.on(document.body);
  return "room" in entrance ? join(page, entrance.room) : open(page, entrance.open === "class");
}

async function open(page: RolesPage, forClass: boolean): Promise<void> {
  // The second press of a double click must not open another room.
  if (document.querySelector(".ql-invite, .rp-screen")) return;
  const dialog = new InviteDialog(Words.playANode);
  await chooseRoom(dialog, async (within) => {
    const pass = await openTables(page.protocol, page.title, forClass, within);
    dialog.close();
    showRoom(page, pass);
  }, forClass ? { plan: "", title: page.title } : undefined);
}

async function join(page: RolesPage, room: string): Promise<void> {
  if (new URLSearchParams(location.search).has("screen")) {
    const screen = await screenFor(room, (...message) => page.show(messageScreen(page, ...message)));
    if (screen) showRoom(page, screen);
    return;
  }
  page.show(messageScreen(page, Words.joining));
  await passFor(room).then(({ pass }) => showRoom(page, pass), ({ code, say }: Refusal) => {
    const retry = code === "down" || code === "rate" ? [action(Invite.tryAgain, () => void join(page, room), true)] : [];
    page.show(messageScreen(page, Words.notJoined, code === "no room" ? Invite.noRoom : say, ...retry, ...waysOut(page)));
  });
}
