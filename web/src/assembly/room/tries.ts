// Everyone tries: the teacher sets a goal from the moment that all see, and sees who has reached it, and in how many actions.

import { fill, h, newId, setText } from "../../base/dom/dom";
import { icon } from "../../drawing/draw/index";
import * as Faces from "../../base/words/faces";
import { limitsOf, Words as Challenges } from "../../base/words/challenge";
import * as Say from "../../base/words/class";
import { Words } from "../../base/words/class";
import { goal as goalText } from "../../base/words/player";
import type { Challenge, Person, Room, Try } from "../../clients/room-client/model";
import { who, whoKey } from "./person";
import { Rows, type Row } from "./rows";

export class Tries {
  readonly element = h("section", { class: "ql-p", "aria-label": Words.tries, hidden: true });
  readonly #form: HTMLFormElement;
  readonly #goal = h("input", { class: "ql-in", required: true, autocomplete: "off", autocapitalize: "off", spellcheck: "false", list: newId() });
  readonly #goals = h("datalist", { id: this.#goal.getAttribute("list") ?? "" });
  readonly #allow = h("input", { class: "ql-in", autocomplete: "off", autocapitalize: "off", spellcheck: "false" });
  readonly #most = h("input", { class: "ql-in", type: "number", inputmode: "numeric", min: 1, max: 500 });
  readonly #wrong = h("p", { class: "fault small", role: "alert" });
  readonly #head = h("h2", { class: "ql-h" });
  readonly #task = h("div");
  readonly #none = h("p", { class: "small dim" }, Words.noTries);
  readonly #board: Rows<Try>;
  readonly #now = h("div", { hidden: true });
  #was = "";
  #setting = false;

  constructor(private readonly room: Room) {
    this.#form = h(
      "form",
      { class: "ql-asks", hidden: true, submit: (e) => void this.#start(e) },
      h("h2", { class: "ql-h" }, icon("branch"), Words.tries),
      h("label", { class: "ql-field" }, h("span", {}, Words.goal), this.#goal, h("small", {}, Words.goalHelp)),
      this.#goals,
      h("div", { class: "ql-two" },
        h("label", { class: "ql-field" }, h("span", {}, Words.budgets), this.#allow, h("small", {}, Words.budgetsHelp)),
        h("label", { class: "ql-field" }, h("span", {}, Words.most), this.#most)),
      this.#wrong,
      h("div", { class: "ql-ctl" }, h("button", { class: "ql-b main" }, Words.start), h("button", { type: "button", class: "ql-b quiet", click: () => this.#ask(false) }, icon("close"), Words.notNow)),
    );
    this.#allow.value = "crash=1";
    this.#board = new Rows(h("ul", { class: "ql-tries" }), (t) => String(t.p), () => new Attempt(room));
    this.#now.append(this.#head, this.#task, this.#none, this.#board.element);
    this.element.append(this.#form, this.#now);
  }

  cancel(): void {
    this.#ask(false);
  }

  /** Opens the form for another. */
  begin(): void {
    this.#ask(true);
    const { view } = this.room;
    fill(this.#goals, ...(view?.decl.goals ?? []).map((g) => h("option", { value: g.name }, g.label)));
    this.element.scrollIntoView({ block: "start" });
    this.#goal.focus();
  }

  #ask(on: boolean): void {
    this.#setting = on;
    this.#form.hidden = !on;
    this.update();
  }

  update(): void {
    const now = this.room.challenges.at(-1);
    this.element.hidden = !this.#setting && !now;
    this.#now.hidden = !now || this.#setting;
    if (!now) return;
    const goal = now.text ? Challenges.attempts : goalText(this.room.view?.decl ?? {}, now.goal), key = JSON.stringify([now.c, goal, now.tries, this.room.trying, this.room.people.map((person) => [whoKey(person), person.out])]);
    if (key === this.#was) return;
    this.#was = key;
    this.#draw(now, goal);
  }

  #draw(challenge: Challenge, goal: string): void {
    const { text } = challenge, tries = challenge.tries.filter(({ p }) => !this.room.people[p - 1]?.out);
    fill(this.#task, text ? h("p", {}, text) : null, h("p", { class: "small dim" }, limitsOf(challenge)));
    const reached = tries.filter((t) => t.goal && t.checked).length;
    fill(this.#head, icon("branch"), h("span", {}, goal), h("small", {}, Say.reachedBy(reached, tries.length)));
    this.#none.hidden = tries.length > 0;
    this.#board.update([...tries].sort((a, b) => Number(b.goal) - Number(a.goal) || a.acts - b.acts || a.p - b.p));
  }

  async #start(e: Event): Promise<void> {
    e.preventDefault();
    const refused = await this.room.challenge(this.#goal.value.trim(), this.#allow.value.trim(), Number(this.#most.value) || 0);
    setText(this.#wrong, refused ?? "");
    if (refused === undefined) this.#ask(false);
  }
}

/** Somebody's attempt: opened it stands in the figure's place, and can be shown to all. */
class Attempt implements Row<Try> {
  readonly element = h("li");
  #was = "";

  constructor(private readonly room: Room) {}

  update(t: Try): void {
    const { room } = this, person: Person | undefined = room.people[t.p - 1], open = room.trying?.p === t.p, c = room.challenges.at(-1)?.c ?? 0;
    const key = JSON.stringify([t, open, whoKey(person)]);
    if (key === this.#was || !person) return;
    this.#was = key;
    const state = t.goal ? h("span", { class: t.checked ? "good" : "dim", title: t.checked ? undefined : Words.notChecked }, icon("ok"), h("span", { class: "ql-vh" }, Words.reached)) : null;
    fill(
      this.element,
      who(person),
      h("small", { class: "num" }, Faces.attempt(t.acts, false), state),
      open
        ? h("span", { class: "ql-ctl" }, h("button", { type: "button", class: "ql-b main", click: () => void room.present() }, Faces.Words.showToAll), h("button", { type: "button", class: "ql-b", click: () => room.follow() }, Faces.Words.backToRoom))
        : h("button", { type: "button", class: "ql-b", "aria-label": Say.openTryOf(person.name), click: () => void room.openTry(c, t.p) }, Words.open),
    );
  }
}
