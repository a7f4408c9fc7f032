// What a room puts into the header at tables: the same avatars, Invite button and drawer button as in any page's title row.

import { h } from "../../../base/dom/dom";
import { Avatars } from "../../../assembly/room/avatars";
import { InviteDialog } from "../../../assembly/room/invite-dialog";
import { hosting } from "../../../assembly/room/tab-marks";
import { Words } from "../../../base/words/tables";
import type { TableRoom } from "./client";

/** The place in a screen's header that the toolbar moves to while that screen is shown. */
export const toolbarPlace = (): HTMLElement => h("div", { class: "rp-tools" });

export class Toolbar {
  readonly element = h("div", { class: "ql-page-hands" });
  readonly #avatars: Avatars;
  readonly #invite: HTMLElement;
  #hosted: string | undefined;

  constructor(private readonly room: TableRoom) {
    const invite = (): void => new InviteDialog(Words.invite).showRoom(room);
    this.#invite = h("button", { type: "button", class: "ql-b quiet", "data-do": "invite", click: invite }, Words.invite);
    this.#avatars = new Avatars(room, () => {
      hosting.set(undefined);
      location.assign(location.pathname);
    });
    this.element.append(this.#avatars.element, this.#invite);
  }

  update(screen: HTMLElement | undefined): void {
    const { isClass, me, code } = this.room, place = screen?.querySelector(".rp-tools");
    if (place && place !== this.element.parentNode) place.append(this.element);
    this.#avatars.update();
    this.#invite.hidden = isClass || !me;
    if (!me || code === this.#hosted) return;
    this.#hosted = code;
    hosting.set(code);
  }
}
