// The avatars of the people who are here, yourself first. Yours opens a dialog to rename yourself or leave.

import { status } from "../../clients/class-client/api";
import { holderOf } from "../../clients/class-client/meeting";
import { fill, h, setAttr, setText } from "../../base/dom/dom";
import * as Say from "../../base/words/invite";
import { Words } from "../../base/words/invite";
import * as Meeting from "../../base/words/meeting";
import { avatar, moreAvatars } from "./avatar";
import type { RoomBase } from "../../clients/room-client/room-base";
import { wayOut } from "./meeting-exit";
import type { Refusal } from "../../clients/room-client/model";
import { nameForm } from "./name-prompt";
import { kept } from "../../clients/room-client/passes";
import { named, whoKey } from "./person";
import { action, showDialog } from "./title-row";

/** The title row has space for four avatars, and on a phone for two. */
const phone = matchMedia("(max-width: 719px)");

export class Avatars {
  readonly element = h("div", { class: "ql-avatars", role: "group", "aria-label": Words.people });
  readonly #mine = h("button", { type: "button", hidden: true, "aria-haspopup": "dialog", click: () => this.#open() });
  readonly #others = h("span");
  readonly #more = h("button", { type: "button", hidden: true, "aria-haspopup": "dialog", click: () => this.#open() });
  readonly #list = h("ul", { class: "ql-present" });
  #rendered = "";

  constructor(private readonly room: RoomBase, private readonly leave: () => void) {
    this.element.append(this.#mine, this.#others, this.#more);
    phone.addEventListener("change", () => this.update());
  }

  update(): void {
    const { people, me } = this.room, self = people[me - 1], others = people.filter((p) => p.here && !p.out && p.p !== me);
    const places = phone.matches ? 1 : 3, key = [places, whoKey(self), ...others.map(whoKey)].join("\n");
    if (!self || key === this.#rendered) return;
    this.#rendered = key;
    const shown = others.length > places ? others.slice(0, places - 1) : others, rest = others.length - shown.length;
    this.#mine.hidden = false;
    fill(this.#mine, avatar(self, true));
    for (const name of ["aria-label", "title"]) setAttr(this.#mine, name, this.room.classId ? Say.you(self.name) : Say.yourAvatar(self.name));
    fill(this.#others, ...shown.map(({ name, tag }) => h("span", { role: "img", "aria-label": name, title: name }, avatar({ tag }))));
    this.#more.hidden = !rest;
    setAttr(this.#more, "aria-label", Say.more(rest));
    fill(this.#more, moreAvatars(rest));
    fill(this.#list, h("li", {}, avatar(self, true), named(Say.you(self.name))), ...others.map((p) => h("li", {}, avatar(p), named(p.name))));
  }

  /** Names come from the class's roster. A student finds here the digits that tell their devices apart. */
  #openInMeeting(): void {
    const me = holderOf(kept(this.room.code)), digits = h("span", { class: "small dim" });
    showDialog(Words.people, this.#list, h("footer", {}, h("a", { class: "ql-b", href: wayOut(me) }, Meeting.Words.leave), digits));
    if (me?.role !== "student") return;
    status(me).then((own) => setText(digits, Meeting.yourDigits(own.digits)), ({ say }: Refusal) => setText(digits, say));
  }

  #open(): void {
    if (this.room.classId) return this.#openInMeeting();
    const { room } = this, { field, parts } = nameForm(room, "ql-field-row", Words.yourName, Words.rename, () => dialog.close());
    field.autofocus = !phone.matches;
    field.value = room.people[room.me - 1]?.name ?? "";
    const dialog: HTMLDialogElement = showDialog(Words.people,
      this.#list,
      ...parts,
      h("footer", {}, action(Words.leave, this.leave), h("span", { class: "small dim" }, Words.leaveHelp)));
    if (!phone.matches) field.select();
  }
}
