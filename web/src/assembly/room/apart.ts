// Tells a participant that their figure shows their own attempt or another moment, and offers the way back to the room.

import { fill, h, setText } from "../../base/dom/dom";
import { icon } from "../../drawing/draw/index";
import * as Faces from "../../base/words/faces";
import { Words as Elsewhere } from "../../base/words/room";
import { Words } from "../../base/words/seat";
import { AttemptPanel } from "./attempt-panel";
import type { Room } from "../../clients/room-client/model";
import { roomSign } from "./signs";

export class Apart {
  readonly element = h("div", { class: "ql-apart", role: "status", hidden: true });
  readonly #sign = h("span");
  readonly #says = h("b");
  readonly #left = h("small");
  readonly #panel: AttemptPanel;
  #was: boolean | undefined;

  constructor(private readonly room: Room) {
    this.#panel = new AttemptPanel(room);
    this.element.append(this.#sign, h("span", {}, this.#says, this.#left), h("button", { type: "button", class: "ql-b", click: () => room.follow() }, Faces.Words.backToRoom), this.#panel.element);
  }

  update(): void {
    const { trying, following, aside } = this.room, tries = trying !== undefined;
    this.element.hidden = following && !tries;
    if (this.element.hidden) return;
    if (tries !== this.#was) fill(this.#sign, tries ? icon("branch") : roomSign("eye"));
    this.#was = tries;
    this.#panel.update();
    setText(this.#says, trying ? `${Faces.Words.yourAttempt} ${Faces.attempt(trying.acts, trying.goal)}` : aside ? Elsewhere.ownRun : Elsewhere.lookingBack);
    setText(this.#left, trying ? (trying.kept ? Words.kept : Words.notKept) : "");
  }
}
