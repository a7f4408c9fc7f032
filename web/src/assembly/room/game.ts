// Attack and defend: a team has the network, for so many actions; all others have the clients; the invariants judge.

import { fill, h } from "../../base/dom/dom";
import { icon } from "../../drawing/draw/index";
import * as Say from "../../base/words/class";
import { Words } from "../../base/words/class";
import type { Lock, Person, Room } from "../../clients/room-client/model";
import { Budget } from "./pips";
import { who, whoKey } from "./person";
import { students } from "./rights";

/** What the clients' side may not touch. */
const closed: readonly Lock[] = ["network", "nodes", "cluster"];

export class Game {
  readonly element = h("section", { class: "ql-p", "aria-label": Words.game });
  readonly #now = h("div");
  readonly #budget = new Budget();
  readonly #people = number("5", 1);
  readonly #actions = number("6", 1);
  readonly #draw: HTMLDetailsElement;
  #was = "";

  constructor(private readonly room: Room) {
    const form = h(
      "form",
      { class: "ql-asks", submit: (e) => this.#begin(e) },
      h("div", { class: "ql-two" },
        h("label", { class: "ql-field" }, h("span", {}, Words.people), this.#people, h("small", {}, Words.peopleHelp)),
        h("label", { class: "ql-field" }, h("span", {}, Words.actions), this.#actions, h("small", {}, Words.actionsHelp))),
      h("button", { class: "ql-b main" }, Words.begin),
    );
    this.#draw = h("details", { class: "ql-fold" }, h("summary", {}, icon("cut"), Words.game), form);
    this.element.append(this.#now, this.#draw);
  }

  update(): void {
    const all = students(this.room.people), team = all.filter((p) => p.may.net !== undefined), checks = this.room.view?.frame.invariants ?? [];
    const left = team[0]?.may.net ?? 0, hold = checks.filter((i) => i.ok).length;
    this.#draw.hidden = team.length > 0;
    const clients = all.filter((p) => p.may.act && p.may.net === undefined);
    const key = team.length ? JSON.stringify([left, hold, checks.length, clients.length, ...team.map(whoKey)]) : "";
    if (key === this.#was) return;
    this.#was = key;
    if (!key) {
      this.#budget.forget();
      fill(this.#now);
      return;
    }
    const judge = hold === checks.length ? h("p", { class: "good" }, icon("ok"), Words.allHold) : h("p", { class: "fault" }, icon("crash"), Say.holdOf(hold, checks.length));
    fill(
      this.#now,
      h("h2", { class: "ql-h" }, h("span", {}, Words.game), h("small", {}, Words.gameHelp)),
      h("div", { class: "ql-game" }, h("span", {}, Say.team(Words.network, team.length)), this.#budget.draw(left), h("span", {}, Say.team(Words.clientsTeam, clients.length)), judge),
      h("p", { class: "ql-team" }, ...team.map(who)),
      h("button", { type: "button", class: "ql-b", click: () => void this.room.grant("*", { own: true }) }, Words.endGame),
    );
  }

  /** Who is in the team is drawn by lot, of those who have no node to look after. */
  #begin(e: Event): void {
    e.preventDefault();
    const free = students(this.room.people).filter((p) => p.here && p.nodes.length === 0), size = Math.max(1, Number(this.#people.value) || 1);
    // A small class has clients, too.
    const team = drawn(free, Math.min(size, Math.ceil(free.length / 2))).map((p) => p.p);
    if (!team.length) return;
    void this.room.grant("*", { act: true, lock: closed });
    void this.room.grant(team, { net: Math.max(1, Number(this.#actions.value) || 1) });
    this.#draw.open = false;
  }
}

function drawn(from: readonly Person[], n: number): Person[] {
  const left = [...from], team: Person[] = [];
  while (team.length < n) team.push(...left.splice(Math.floor(Math.random() * left.length), 1));
  return team;
}

function number(value: string, min: number): HTMLInputElement {
  const input = h("input", { class: "ql-in", type: "number", inputmode: "numeric", min, max: 200, required: true });
  input.value = value;
  return input;
}

