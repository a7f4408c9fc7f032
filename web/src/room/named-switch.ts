// The switch with which a teacher chooses whether new polls are named. It also applies to a class plan's polls and to Ask again.

import { h, setText } from "../dom/dom";
import { Words } from "../words/class";
import type { RoomBase } from "../room-client/room-base";
import { namedPolls } from "./nickname";
import { readyFor } from "./ready";

export class NamedSwitch {
  readonly #box = h("input", { type: "checkbox", role: "switch", autocomplete: "off", change: () => this.#choose() });
  readonly #help = h("p", { class: "small dim" });
  readonly element = h("div", { class: "ql-naming" }, h("label", { class: "ql-switch" }, this.#box, Words.namedPolls), this.#help);
  /** The teacher's last choice in this browser, or "" if they have made none. */
  #chosen = namedPolls.kept;

  constructor(private readonly room: RoomBase, private readonly changed: () => void) {}

  /** Whether the next poll is named. By default it is in a class, but not among invited equals. */
  get on(): boolean {
    const { namesPolls, code, usual, part } = this.room;
    if (!namesPolls) return false;
    return this.#chosen ? this.#chosen === String(true) : readyFor(code).plan !== undefined || !part?.page || !usual?.drive;
  }

  update(): void {
    const { on, room: { namesPolls } } = this;
    this.#box.checked = on;
    this.#box.disabled = !namesPolls;
    setText(this.#help, on ? Words.namedHelp : namesPolls ? Words.anonymousHelp : Words.olderPolls);
  }

  #choose(): void {
    namedPolls.keep((this.#chosen = String(this.#box.checked)));
    this.changed();
  }
}
