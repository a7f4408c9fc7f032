// Where the page /roles/PROTOCOL enters a room. It is loaded on demand.

import css from "../../../styles/roles-room.css";
import { h } from "../../dom/dom";
import { LazyStyles } from "../../dom/lazy-styles";
import { passFor } from "../../room/admission";
import type { Pass, Refusal } from "../../room/model";
import { nickname, openKey } from "../../room/nickname";
import { kept, opened } from "../../room/passes";
import { tablesOpening } from "../../room/tables-opening";
import { action, rowStyles } from "../../room/title-row";
import { Words as Invite } from "../../words/invite";
import { Words as Room } from "../../words/room";
import * as Say from "../../words/tables";
import { Words } from "../../words/tables";
import type { RolesPage } from "../page";
import { showRoom } from "./faces";
import { guestRights } from "./game";
import { messageScreen, waysOut } from "./message";

/** Joining the room that the URL names, or opening a new one. */
export type Entrance = { room: string } | { open: "friends" | "class" };

const styles = new LazyStyles(css);

/** Pages that are entering a room. A second press must not open another. */
const entering = new WeakSet<RolesPage>();

export async function enter(page: RolesPage, entrance: Entrance): Promise<void> {
  if (entering.has(page)) return;
  entering.add(page);
  for (const sheet of [rowStyles, styles]) sheet.on(document.body);
  const joins = "room" in entrance;
  if (joins && new URLSearchParams(location.search).has("screen")) return showRoom(page, { code: entrance.room, of: kept(entrance.room) });
  page.show(messageScreen(page, joins ? Words.joining : Words.opening));
  await (joins ? passFor(entrance.room).then(({ pass }) => pass) : open(page, entrance.open === "class")).then((pass) => showRoom(page, pass), (why: Refusal) => {
    entering.delete(page);
    page.show(refusalScreen(page, why, joins, () => void enter(page, entrance)));
  });
}

function open(page: RolesPage, forClass: boolean): Promise<Pass> {
  const name = nickname.kept || (forClass ? Room.teacher : Invite.host), can = guestRights(forClass);
  return opened({ ...tablesOpening(page.protocol, Say.partTitle(page.title), forClass), name, can, rules: ["adopt", "freeze"], lesson: "", key: openKey.kept });
}

function refusalScreen(page: RolesPage, { code, say }: Refusal, joins: boolean, again: () => void): HTMLElement {
  const first = code === "key" ? [keyForm(again)] : !joins || code === "down" || code === "rate" ? [action(Invite.tryAgain, again, true)] : [];
  return messageScreen(page, joins ? Words.notJoined : Words.notOpened, code === "no room" ? Invite.noRoom : say, ...first, ...waysOut(page));
}

function keyForm(again: () => void): HTMLElement {
  const key = h("input", { class: "ql-in", type: "password", required: true, autocomplete: "off", "aria-label": Room.openKey });
  const submit = (e: Event): void => {
    e.preventDefault();
    openKey.keep(key.value);
    again();
  };
  return h("form", { class: "ql-field-row", submit }, key, h("button", { class: "ql-b main" }, Room.openRoom));
}
