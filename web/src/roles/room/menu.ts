// The Room button and its dialog: how to join, your name, and for a host the other protocols, new tables and the end.

import { fill, h } from "../../dom/dom";
import type { Refusal } from "../../room/model";
import { openKey } from "../../room/nickname";
import { opened } from "../../room/passes";
import { resultsLink } from "../../room/results-link";
import { tablesOpening } from "../../room/tables-opening";
import { action, showDialog } from "../../room/title-row";
import * as Say from "../../words/tables";
import { Words } from "../../words/tables";
import { formTables, guestRights, hasBegun, type Game } from "./game";
import { nameForm, Ways } from "./people";

export const menuButton = (game: Game): HTMLElement => h("button", { type: "button", class: "ql-b quiet", "data-do": "room", click: () => showMenu(game) }, Words.menu);

function showMenu(game: Game): void {
  const { room, page } = game, ways = new Ways(room), plays = room.players.some(({ p }) => p === room.me), close = (): void => dialog.close();
  ways.update();
  const dialog = showDialog(Words.menu, h("div", { class: "rp-menu" },
    ways.element, plays && nameForm(room), ...(room.may.teach ? hostTools(game, close) : []),
    h("a", { class: "ql-b", href: `/roles/${page.protocol}` }, Words.leave)));
}

function hostButton({ page }: Game, close: () => void): (name: string, label: string, go: () => Promise<unknown>) => HTMLElement {
  return (name, label, go) => h("button", { type: "button", class: "ql-b", "data-do": name, click: () => {
    close();
    go().then((refused) => typeof refused === "string" && page.fail(refused), (why: Refusal) => page.fail(why.say));
  } }, label);
}

/** The buttons with which a host takes the room to another protocol. */
export function otherGames(game: Game, heading: "h2" | "h3", close: () => void = () => undefined): HTMLElement {
  const { room, page } = game, button = hostButton(game, close), games = page.others();
  const switchTo = async (protocol: string, title: string): Promise<unknown> =>
    "secret" in room.pass && opened({ ...tablesOpening(protocol, Say.partTitle(title), room.isClass), name: "", rules: [], lesson: "", key: openKey.kept }, room.pass);
  return h("section", { class: "rp-switch", hidden: !games.length }, h(heading, {}, Words.switchTo), h("p", { class: "small dim" }, Words.switchHelp),
    h("div", { class: "ql-choices" }, ...games.map(({ protocol, title }) => button(`switch-${protocol}`, title, () => switchTo(protocol, title)))));
}

function hostTools(game: Game, close: () => void): (HTMLElement | false)[] {
  const { room } = game, button = hostButton(game, close), others = room.people.filter((p) => !p.may.teach && !p.deleted);
  return [
    resultsLink(room.code),
    otherGames(game, "h3", close),
    others.length > 0 && h("details", {}, h("summary", {}, Words.removePlayer),
      h("div", { class: "ql-choices" }, ...others.map(({ p, name, out }) =>
        button("grant", out ? Say.readmitNamed(name) : Say.removeNamed(name), () => room.do("grant", { to: [p], can: out ? guestRights(room.isClass) : 0 }))))),
    hasBegun(game) && confirmed("new-tables", Words.newTables, Words.newTablesHelp, button("confirm", Words.newTables, () => formTables(game))),
    confirmed("end", Words.end, Words.endHelp, button("confirm", Words.end, () => room.do("end"))),
  ];
}

/** A button that first says what it does. The one that does it appears below, out of reach of a double tap. */
function confirmed(name: string, label: string, help: string, confirm: HTMLElement): HTMLElement {
  const reset = (): void => fill(place, ask);
  const ask = h("button", { type: "button", class: "ql-b", "data-do": name, click: () => {
    const cancel = action(Words.cancel, reset);
    fill(place, h("p", { role: "alert" }, help), h("div", { class: "ql-choices" }, confirm, cancel));
    cancel.focus();
  } }, label);
  const place = h("div", { class: "rp-confirm" }, ask);
  confirm.classList.add("danger");
  return place;
}
