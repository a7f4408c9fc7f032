// The join code: the server-rendered invitation, and the teacher's controls to change the code or lock the room.

import { fill, h, setAttr, setText } from "../../base/dom/dom";
import * as Say from "../../base/words/class";
import { Words } from "../../base/words/class";
import { codeInGroups } from "./code";
import type { RoomBase } from "../../clients/room-client/room-base";

/** Fetches the invitation for a join code: the code, a QR code and a link. */
export async function fetchInvitation(code: string): Promise<DocumentFragment | undefined> {
  const page = new DOMParser().parseFromString(await (await fetch(`/room/${code}`)).text(), "text/html");
  return page.querySelector<HTMLTemplateElement>("template#invitation")?.content;
}

export class Invitation {
  readonly element = h("div");
  #code: string;

  constructor(private readonly room: Pick<RoomBase, "code" | "open">, first: DocumentFragment) {
    // The page may have been rendered for an earlier join code.
    this.#code = (first.querySelector(".ql-typed")?.textContent ?? "").replace(/\s/g, "");
    this.element.append(first);
  }

  update(): void {
    const { code, open } = this.room;
    this.element.hidden = !open;
    if (code === this.#code) return;
    this.#code = code;
    // Show the code alone until the QR code has loaded.
    fill(this.element, h("b", { class: "ql-typed" }, codeInGroups(code)));
    void fetchInvitation(code).then((all) => all && code === this.#code && fill(this.element, document.importNode(all, true)), () => undefined);
  }
}

/** The teacher's buttons to change the join code and to lock or unlock the room. */
export class JoinControls {
  readonly element = h("div", { class: "ql-door-hands" });
  readonly #status = h("p", { role: "status" });
  readonly #renew = h("button", { type: "button", class: "ql-b", title: Words.newCodeHelp, click: () => this.room.door(true) });
  readonly #close = h("button", { type: "button", class: "ql-b", title: Words.closeDoorHelp, click: () => this.room.door(false) }, Words.closeDoor);
  readonly #code: string;

  constructor(private readonly room: RoomBase, /** Shown until the code changes. */ private readonly first = "") {
    this.#code = room.code;
    this.element.append(this.#status, h("div", { class: "ql-ctl" }, this.#renew, this.#close));
    this.update();
  }

  update(): void {
    const { code, open } = this.room;
    setText(this.#renew, open ? Words.newCode : Words.openDoor);
    this.#close.hidden = !open;
    setAttr(this.#status, "class", open ? "small dim" : "small doubt");
    setText(this.#status, !open ? Words.doorClosed : code === this.#code ? this.first : Say.codeIsNow(codeInGroups(code)));
  }
}
