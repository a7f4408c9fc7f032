// The Invite dialog: a room's link, QR code and join code.

import { fill, h, setText } from "../../base/dom/dom";
import * as Say from "../../base/words/invite";
import { Words } from "../../base/words/invite";
import { Words as RoomWords } from "../../base/words/room";
import type { RoomBase } from "../../clients/room-client/room-base";
import { openKey } from "../../clients/room-client/nickname";
import { hasTables } from "../../clients/room-client/page-path";
import { showDialog } from "./title-row";
import { waysIn } from "./ways-in";

export class InviteDialog {
  readonly #body = h("div", { class: "ql-invite" });
  readonly #dialog: HTMLDialogElement;

  constructor(title: string, ...footer: HTMLElement[]) {
    this.#dialog = showDialog(title, this.#body, ...footer);
    this.wait();
    // Back may restore this page as it is.
    addEventListener("pagehide", () => this.close(), { once: true });
  }

  wait(): void {
    fill(this.#body, h("p", { class: "dim", role: "status" }, Words.opening));
  }

  close(): void {
    this.#dialog.close();
  }

  /** Shows a message in place of the invitation, with the buttons that answer it. */
  say(text: string, ...actions: HTMLElement[]): void {
    fill(this.#body, h("p", { role: "alert" }, text), actions.length > 0 && h("div", { class: "ql-choices" }, ...actions));
    actions[0]?.focus();
  }

  /** Asks for the site's access key, keeps it, and calls back. */
  askKey(why: string, again: () => void): void {
    const key = h("input", { class: "ql-in", type: "password", required: true, autocomplete: "off", "aria-label": RoomWords.openKey });
    const submit = (e: Event): void => {
      e.preventDefault();
      openKey.keep(key.value);
      again();
    };
    fill(this.#body, h("p", { role: "alert" }, why), h("form", { class: "ql-field-row", submit }, key, h("button", { class: "ql-b main" }, RoomWords.openRoom)));
    key.focus();
  }

  /** Shows how to join a room, and keeps that up to date while the dialog is open. */
  showRoom(room: RoomBase): void {
    const about = h("p"), ways = h("div"), news = h("p", { class: "small good", role: "status" });
    let shown = "", known: number | undefined;
    const update = (): void => {
      const { code, open, usual, people, line } = room, now = line.is === "ended" ? Words.endedHere : open ? code : Words.locked;
      setText(about, now !== code ? now : hasTables(room.part?.page) ? Words.aboutTables : usual?.act === false ? Words.aboutWatching : Words.about);
      if (known && people.length > known) setText(news, Say.joined(people.at(-1)?.name ?? ""));
      known = people.length;
      if (now === shown) return;
      shown = now;
      if (now !== code) fill(ways);
      else void waysIn(code).then((parts) => {
        if (shown !== code) return;
        fill(ways, ...parts);
        ways.querySelector("button")?.focus();
      });
    };
    fill(this.#body, about, ways, news);
    update();
    if (this.#dialog.open) this.#dialog.addEventListener("close", room.watch(update));
  }
}
