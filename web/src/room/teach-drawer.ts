// The Teach button and its drawer: the join code, rights, polls, challenges, the class plan, participants and the room itself.

import { h, setAttr } from "../dom/dom";
import { icon } from "../draw/index";
import { Words } from "../words/class";
import { ClassBar } from "./class-bar";
import { Drawer } from "./drawer";
import { Game } from "./game";
import { JoinControls, Invitation } from "./join-code";
import { ending, Leaving, saveSession } from "./leaving";
import type { Done, Pass, Room } from "./model";
import { NamedSwitch } from "./named-switch";
import { People } from "./people";
import type { Face, PagePlaces } from "./places";
import { Plan } from "./plan";
import { Predicting } from "./predicting";
import { readyFor } from "./ready";
import { resultsLink, resultsPath } from "./results-link";
import { Rights } from "./rights";
import { roomSign } from "./signs";
import { Tries } from "./tries";

export class TeachDrawer implements Face {
  readonly #drawer: Drawer;
  readonly #bar: ClassBar;
  readonly #parts: readonly { update(): void }[];
  /** The sections that are hidden once the room has ended. */
  readonly #whileLive: readonly HTMLElement[];
  /** Whether the drawer has been open. After that, only the teacher opens it. */
  #used = false;
  /** The sections that let people change the run. */
  readonly #acting: readonly HTMLElement[];
  readonly #polls: HTMLElement;
  readonly #results: HTMLAnchorElement;
  /** The latest poll and its state, at the last update. */
  #poll: string | undefined;

  /** rendered: the join code and its QR code, if the page came with them. Otherwise they are fetched. */
  constructor(private readonly room: Room, places: PagePlaces, pass: Pass | undefined, rendered = document.createDocumentFragment()) {
    const naming = new NamedSwitch(room, () => this.update());
    const predicting = new Predicting(room, pass, naming), game = new Game(room), people = new People(room), tries = new Tries(room), leaving = new Leaving(room, pass);
    const invitation = new Invitation(room, rendered), door = new JoinControls(room), rights = new Rights(room, () => people.choose());
    const plan = new Plan(room, pass, () => {
      predicting.prepare();
      tries.prepare();
      // The plan may be in the middle of a change.
      queueMicrotask(() => this.#bar.update());
    });
    const controls = new Map<string, () => Done | void>([
      [Words.everyone, () => rights.give("all")], [Words.onlyMe, () => rights.give("me")], [Words.play, () => room.play()],
      [Words.handOut, () => people.handOut()], [Words.waitForPeople, () => people.patient()], [Words.start, () => tries.start()],
      [Words.itsLesson, () => void plan.openLesson()], [Words.saveSession, () => saveSession(room)],
    ]);
    this.#bar = new ClassBar(room, places.lab, { plan, controls, naming, ask: () => predicting.askPlanned() });
    const join = h("section", { class: "ql-p", "aria-label": Words.join }, invitation.element, door.element);
    const challenge = h("div", { class: "ql-p" }, h("button", { type: "button", class: "ql-b", click: () => tries.begin() }, icon("branch"), Words.everyoneTries));
    const end = h("div", { class: "ql-p" }, ending({ get code() { return room.code; }, keeps: room.keeps, end: () => void room.end(), save: () => saveSession(room) }));
    this.#drawer = new Drawer(places, roomSign("cap"), () => {
      this.#used = true;
      this.update();
    });
    this.#drawer.element.append(this.#bar.element, h("div", { class: "ql-class" },
      join, rights.element, predicting.element, tries.element, challenge, plan.element, people.element, game.element, leaving.element, end));
    this.#parts = [rights, invitation, door, plan, tries, naming, predicting, people, game, leaving, this.#bar];
    this.#whileLive = [join, rights.element, challenge, end];
    this.#acting = [challenge, game.element];
    this.#polls = predicting.element;
    this.#drawer.addLink((this.#results = resultsLink(room.code)));
    places.hands.append(this.#drawer.button);
  }

  update(): void {
    const { line, code, usual, people } = this.room, drawer = this.#drawer;
    // A class, whose guests don't control playback, starts with the drawer open.
    if (!this.#used && (readyFor(code).plan || !usual?.drive)) drawer.open = true;
    drawer.label(Words.teach, people.filter((p) => p.hand).length);
    if (!this.#used) return;
    setAttr(this.#results, "href", resultsPath(code));
    for (const section of this.#whileLive) section.hidden = line.is === "ended";
    for (const part of this.#parts) part.update();
    for (const section of this.#acting) section.style.display = this.room.view?.decl.recording ? "none" : "";
    this.#followPoll();
  }

  /** Scrolls the drawer to a poll that has just started or ended. */
  #followPoll(): void {
    const last = this.room.questions.at(-1), poll = last ? `${last.q} ${last.is}` : "";
    if (poll && this.#poll !== undefined && poll !== this.#poll) this.#polls.parentElement?.scrollTo(0, this.#polls.offsetTop);
    this.#poll = poll;
  }

  close(): void {
    this.#bar.close();
    this.#drawer.close();
  }
}
