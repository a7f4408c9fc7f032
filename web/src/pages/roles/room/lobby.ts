// A player's screen before the game starts. Friends invite each other and start it, and students wait for their teacher.

import { h, setText } from "../../../base/dom/dom";
import { Words as Roles } from "../../../base/words/roles";
import * as Say from "../../../base/words/tables";
import { Words } from "../../../base/words/tables";
import { Frame } from "../frame";
import { formTables, type Face, type Game } from "./game";
import { toolbarPlace } from "./toolbar";
import { namedNotice, Notice, trouble } from "./notice";
import { nameForm, Roster, Ways } from "./people";

/** The button that forms the tables. */
export class StartButton {
  readonly element = h("button", { type: "button", class: "ql-b main", "data-do": "tables", click: () => void formTables(this.game) });

  constructor(private readonly game: Game) {}

  update(): void {
    const { room, roleplay } = this.game, players = room.players.length;
    this.element.disabled = !players || (room.line.is !== "well" && room.line.is !== "crowded");
    setText(this.element, Say.startTables(Math.ceil(players / roleplay.seats.length)));
  }
}

export class Lobby implements Face {
  readonly #frame: Frame;
  readonly #notice = new Notice();
  readonly #parts: readonly { update(): void }[];

  constructor(private readonly game: Game) {
    const { room, page, roleplay } = game, friends = !room.isClass, roster = new Roster(room), ways = new Ways(room), start = new StartButton(game);
    this.#parts = friends ? [roster, ways, start] : [roster];
    this.#frame = new Frame(page.title, undefined, { button: toolbarPlace(), notice: this.#notice.element });
    const content = h("div", { class: "rp-lobby" },
      h("h1", { tabindex: -1 }, friends ? Words.inviteFriends : Words.youAreIn),
      h("p", {}, friends ? `${Say.seats(roleplay.seats.length)} ${Words.friendsHelp}` : Words.teacherStarts),
      h("p", {}, namedNotice(room.isClass)),
      friends && ways.element, !room.classId && nameForm(room),
      !friends && h("div", { class: "rp-guarantee" }, h("h2", {}, Roles.guarantee), h("p", {}, roleplay.guarantee)),
      roster.element,
      friends && h("div", { class: "rp-go" }, start.element, h("small", {}, Words.anyoneStarts)));
    this.#frame.show(content);
    this.#frame.settle(content.querySelector("h1"));
  }

  update(): HTMLElement {
    for (const part of this.#parts) part.update();
    this.#notice.show(trouble(this.game.room.line));
    return this.#frame.element;
  }
}
