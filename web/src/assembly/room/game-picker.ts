// The Class drawer's list of protocols for "Play a node". Choosing one takes the whole room to its tables.

import { fill, h, setText } from "../../base/dom/dom";
import type { RoomBase } from "../../clients/room-client/room-base";
import { Words } from "../../base/words/class";
import { Words as RoomWords } from "../../base/words/room";
import type { Pass, Refusal } from "../../clients/room-client/model";
import { hasTables } from "../../clients/room-client/page-path";
import { openTables } from "./tables-opening";
import { action } from "./title-row";

export class GamePicker {
  readonly #games = h("div", { class: "ql-ctl" });
  readonly #help = h("p", { class: "small dim" });
  readonly #error = h("p", { class: "fault small", role: "alert" });
  readonly element = h("section", { class: "ql-asks ql-games", hidden: true },
    h("h2", { class: "ql-h" }, Words.playANode), this.#help, this.#games, this.#error,
    h("button", { type: "button", class: "ql-b quiet", click: () => this.close() }, Words.notNow));

  constructor(private readonly room: RoomBase, private readonly pass: Pass | undefined) {}

  async open(): Promise<void> {
    this.element.hidden = false;
    setText(this.#help, hasTables(this.room.part?.page) ? Words.newTablesHelp : Words.playANodeHelp);
    const html = await fetch("/roles").then((response) => response.text()).catch(() => "");
    const links = [...new DOMParser().parseFromString(html, "text/html").querySelectorAll<HTMLAnchorElement>(".rp-games h2 a")];
    setText(this.#error, links.length ? "" : RoomWords.noAnswer);
    fill(this.#games, ...links.map((link) => action(link.text, () => this.#play(link))));
    this.#games.querySelector("button")?.focus();
  }

  close(): void {
    this.element.hidden = true;
  }

  #play(link: HTMLAnchorElement): void {
    const protocol = link.getAttribute("href")?.split("/").at(-1) ?? "", forClass = this.room.classId !== undefined || !this.room.usual?.drive;
    openTables(protocol, link.text, forClass, this.pass).then(() => this.close(), ({ say }: Refusal) => setText(this.#error, say));
  }
}
