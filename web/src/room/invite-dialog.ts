// The Invite dialog: a room's link, QR code and join code, and the ways to share a run that need no room.

import { fill, h, setText } from "../dom/dom";
import { icon, type IconName } from "../draw/index";
import type { Shared } from "../share/menu";
import * as Say from "../words/invite";
import { Words } from "../words/invite";
import { Words as RoomWords } from "../words/room";
import type { RoomBase } from "../room-client/room-base";
import { openKey } from "./nickname";
import { hasTables } from "./page-path";
import { showDialog } from "./title-row";
import { waysIn } from "./ways-in";

export class InviteDialog {
  readonly #body = h("div", { class: "ql-invite" });
  readonly #dialog: HTMLDialogElement;

  /** Without a figure, there is no run to share in other ways. */
  constructor(figure: Shared | undefined, title: string = Words.invite) {
    this.#dialog = showDialog(title, this.#body, ...(figure ? [this.#otherWays(figure)] : []));
    this.wait();
  }

  wait(): void {
    fill(this.#body, h("p", { class: "dim", role: "status" }, Words.opening));
  }

  close(): void {
    this.#dialog.close();
  }

  #otherWays(figure: Shared): HTMLElement {
    const embed = document.getElementById("embedding"), button = document.querySelector<HTMLElement>("[data-opens=room]");
    const entry = (label: string, sign: IconName, go: () => unknown, title?: string): HTMLElement =>
      h("button", { type: "button", class: "ql-b quiet", title, click: () => {
        this.close();
        void go();
      } }, icon(sign), label);
    const menu = (): Promise<typeof import("../share/menu")> => import("../share/menu");
    // A lesson figure has none of these. Its link to the playground leads to them.
    return h("footer", { role: "group", "aria-label": Words.withoutRoom, hidden: !figure.options.whole },
      entry(Words.copyLink, "link", () => figure.link(), Words.copyLinkHelp),
      embed && entry(Words.embed, "paste", async () => (await menu()).showEmbed(embed)),
      button && entry(Words.export, "disk", async () => (await menu()).openShare(figure, button)));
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
