// The top of the Class drawer: the join code, with its QR code and controls one press away, and the link to the projector view.

import { h, setAttr, setText } from "../../base/dom/dom";
import type { RoomBase } from "../../clients/room-client/room-base";
import { Words } from "../../base/words/class";
import { codeInGroups } from "./code";
import { Invitation, JoinControls } from "./join-code";
import { showDialog } from "./title-row";

export class JoinPanel {
  readonly #code = h("b", { class: "ql-typed" });
  readonly #projector = h("a", { class: "ql-b", target: "_blank", title: Words.screenHelp }, Words.screen);
  readonly #hint = h("p", { class: "small dim" }, Words.howToJoin);
  readonly element = h("section", { class: "ql-join-panel", "aria-label": Words.join },
    this.#code, h("button", { type: "button", class: "ql-b", "aria-haspopup": "dialog", click: () => this.#showWaysIn() }, Words.qrCode),
    this.#projector, this.#hint);

  constructor(private readonly room: RoomBase) {}

  update(): void {
    const { code, open, people } = this.room;
    setText(this.#code, open ? codeInGroups(code) : Words.locked);
    setAttr(this.#projector, "href", `/room/${code}/screen`);
    this.#hint.hidden = people.length > 1;
  }

  #showWaysIn(): void {
    const { room } = this, parts = [new Invitation(room, document.createDocumentFragment()), ...(room.classId ? [] : [new JoinControls(room)])];
    const update = (): void => parts.forEach((part) => part.update());
    update();
    showDialog(Words.join, h("div", { class: "ql-invite" }, ...parts.map((part) => part.element))).addEventListener("close", room.watch(update));
  }
}
