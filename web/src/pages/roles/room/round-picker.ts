// The teacher's choice of round: the one that new tables start with, and a button that moves the existing tables to it.

import { h } from "../../../base/dom/dom";
import { roundTitled } from "../../../base/words/roles";
import { Words } from "../../../base/words/tables";
import { chosenRound, hasBegun, moveTables, type Game } from "./game";

export class RoundPicker {
  readonly element: HTMLElement;
  readonly #select = h("select", { class: "ql-in", "aria-label": Words.round, change: () => this.#choose() });
  readonly #move = h("button", { type: "button", class: "ql-b", "data-do": "round", click: () => void this.#moveAll() }, Words.moveAll);
  #shown = 0;
  #moving = false;

  constructor(private readonly game: Game) {
    this.#select.append(...game.roleplay.rounds.map(({ title }, i) => h("option", {}, roundTitled(i + 1, title))));
    this.element = h("div", { class: "rp-round" }, this.#select, this.#move);
  }

  update(): void {
    const { room } = this.game;
    const round = chosenRound(this.game);
    const allThere = room.tables.tables.every((t) => t.deal.round === round);
    // Setting it on every update would disturb an open list.
    if (round !== this.#shown) this.#select.selectedIndex = round;
    this.#shown = round;
    this.#move.hidden = !hasBegun(this.game);
    this.#move.disabled = allThere || this.#moving || room.line.is !== "well";
  }

  #choose(): void {
    this.game.round = this.#select.selectedIndex;
    this.game.room.changed();
  }

  async #moveAll(): Promise<void> {
    this.#moving = true;
    this.#select.focus();
    await moveTables(this.game, chosenRound(this.game));
    this.#moving = false;
  }
}
