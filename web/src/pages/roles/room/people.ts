// The parts of a lobby: how to join, who is here, and the form for your name.

import { nameMax } from "../../../base/bridge/room-rules";
import { fill, h, setText } from "../../../base/dom/dom";
import { unreported } from "../../../clients/room-client/delivery";
import { nickname } from "../../../clients/room-client/nickname";
import { waysIn } from "../../../assembly/room/ways-in";
import * as Invite from "../../../base/words/invite";
import * as Say from "../../../base/words/tables";
import { Words } from "../../../base/words/tables";
import type { TableRoom } from "./client";

/** The link, the code and the QR code. */
export class Ways {
  readonly element = h("div", { class: "rp-invite" });
  #code: string | undefined;

  constructor(private readonly room: TableRoom) {}

  update(): void {
    const code = this.room.open ? this.room.code : "";
    // The server's warning that nobody can reach it is for a host who is still alone.
    this.element.toggleAttribute("data-reached", this.room.people.length > 1);
    if (code === this.#code) return;
    this.#code = code;
    if (!code) fill(this.element, h("p", {}, Invite.Words.locked));
    else void waysIn(code).then((parts) => code === this.#code && fill(this.element, ...parts));
  }
}

export class Roster {
  readonly #count = h("h2", { "aria-live": "polite" });
  readonly #names = h("ul");
  readonly element = h("section", { class: "rp-roster" }, this.#count, this.#names);
  #shown = "";

  constructor(private readonly room: TableRoom) {}

  update(): void {
    const { players, me } = this.room, names = players.map(({ p, name }) => (p === me ? Invite.you(name) : name)), key = JSON.stringify(names);
    if (key === this.#shown) return;
    this.#shown = key;
    setText(this.#count, names.length ? Say.here(names.length) : Words.nobodyYet);
    fill(this.#names, ...names.map((name) => h("li", {}, h("bdi", {}, name))));
  }
}

export function nameForm(room: TableRoom): HTMLElement {
  const current = (): string => room.people[room.me - 1]?.name ?? "", result = h("p", { class: "small", role: "status" });
  const rename = async (e: Event): Promise<void> => {
    e.preventDefault();
    const name = field.value.trim();
    if (!name || name === sent) return;
    sent = name;
    const refused = await room.do("name", { p: room.me, name });
    if (refused) sent = current();
    else nickname.keep(name);
    result.classList.toggle("fault", refused !== undefined);
    setText(result, unreported(refused ?? Words.renamed));
  };
  // People type a name and then wait or press Start, so leaving the field saves it too.
  const field = h("input", { class: "ql-in", name: "name", required: true, maxlength: nameMax, dir: "auto", autocomplete: "nickname", spellcheck: "false", value: current(), focus: () => field.select(), change: (e) => void rename(e) });
  let sent = current();
  return h("form", { class: "rp-name", submit: (e) => void rename(e) },
    h("div", { class: "ql-field-row" }, h("label", { class: "ql-field" }, h("span", {}, Invite.Words.yourName), field), h("button", { class: "ql-b" }, Invite.Words.rename)), result);
}
