// The switch with which a teacher chooses whether new polls are named. It also applies to a class plan's polls and to Ask again.

import { h, setText } from "../../base/dom/dom";
import { Words } from "../../base/words/class";
import type { RoomBase } from "../../clients/room-client/room-base";
import type { Pass } from "../../clients/room-client/model";
import { namedPolls } from "../../clients/room-client/nickname";
import { readyFor } from "../../clients/room-client/ready";
import { Stored } from "../../clients/room-client/stored";

export class NamedSwitch {
  readonly #box = h("input", { type: "checkbox", role: "switch", autocomplete: "off", change: () => this.#choose() });
  readonly #help = h("p", { class: "small dim" });
  readonly element = h("div", { class: "ql-naming" }, h("label", { class: "ql-switch" }, this.#box, Words.namedPolls), this.#help);
  /** The teacher's last choice in this browser, or "" if they have made none. */
  #chosen: string;
  /** A meeting has a choice of its own, so that one anonymous poll doesn't leave the term's gradebook empty. */
  readonly #inMeeting: Stored<boolean> | undefined;

  constructor(private readonly room: RoomBase, pass: Pass | undefined, private readonly changed: () => void) {
    this.#inMeeting = pass?.class ? new Stored(pass.who, "named") : undefined;
    this.#chosen = this.#inMeeting ? String(this.#inMeeting.read() ?? true) : namedPolls.kept;
  }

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
    this.#chosen = String(this.#box.checked);
    if (this.#inMeeting) this.#inMeeting.write(this.#box.checked);
    else namedPolls.keep(this.#chosen);
    this.changed();
  }
}
