// What a guest has on a page that a room is attached to. A poll, a challenge, their own node or the network team's controls appear in
// a drawer. While the teacher uses none of them, and the guest may act, it adds nothing to the page.

import { h, setAttr } from "../dom/dom";
import { icon } from "../draw/index";
import { Words as Faces } from "../words/faces";
import { Words } from "../words/seat";
import { Answering } from "./answering";
import { Apart } from "./apart";
import { AutoFollow } from "./auto-follow";
import type { Face, PagePlaces } from "./places";
import { Drawer } from "./drawer";
import type { Room } from "./model";
import { Network } from "./network";
import { OwnNode } from "./own-node";
import { PollSummary } from "./poll-summary";
import { roomSign } from "./signs";

export class Guest implements Face {
  readonly #drawer: Drawer;
  readonly #answering: Answering;
  readonly #own: OwnNode;
  readonly #network: Network;
  readonly #apart: Apart;
  readonly #summary: PollSummary;
  readonly #follow: AutoFollow;
  readonly #hand = h("button", { type: "button", class: "ql-b quiet", "aria-label": Words.raiseHand, title: Words.raiseHand, click: () => this.room.hand(!this.#raised) }, icon("hand"), h("span", { class: "no-phone" }, Words.raiseHand));
  /** The challenge and the team that the drawer has opened for. */
  #tasks: readonly string[] = [];

  constructor(private readonly room: Room, places: PagePlaces) {
    // An attempt needs the stage and the side column's tools.
    this.#answering = new Answering(room, () => (this.#drawer.open = false));
    this.#own = new OwnNode(room);
    this.#network = new Network(room, () => {
      this.#drawer.open = false;
      room.command();
    });
    this.#apart = new Apart(room);
    this.#summary = new PollSummary(room);
    this.#follow = new AutoFollow(room, { question: () => this.#showTask(), node: () => this.#showTask(), run: () => this.#showRun() });
    this.#drawer = new Drawer(places, roomSign("flag"), () => this.#draw());
    this.#drawer.element.append(h("div", { class: "ql-tasks" }, this.#answering.element, this.#own.element, this.#network.element));
    this.#network.element.prepend(this.#network.head);
    places.hands.append(this.#drawer.button, this.#hand);
    places.notices.prepend(this.#apart.element, this.#summary.element);
    // AutoFollow ignores a poll or a node from before the page was loaded.
    this.#drawer.open = this.#polling || this.#nodes.length > 0;
  }

  get #raised(): boolean {
    return this.room.people[this.room.me - 1]?.hand ?? false;
  }

  get #polling(): boolean {
    return this.room.questions.some((q) => q.is !== "shown");
  }

  get #nodes(): readonly string[] {
    return this.room.people[this.room.me - 1]?.nodes ?? [];
  }

  #showTask(): void {
    if (!this.room.following && !this.room.trying) this.room.follow();
    this.#drawer.open = true;
    this.#drawer.element.lastElementChild?.scrollTo(0, 0);
  }

  #showRun(): void {
    if (!this.room.following) this.room.follow();
    if (!this.#drawer.docked) this.#drawer.open = false;
    scrollTo(0, 0);
  }

  update(): void {
    const { challenges, may, trying, aside } = this.room, challenge = challenges.at(-1), before = this.#tasks;
    this.#tasks = [...(challenge ? [String(challenge.c)] : []), ...(may.net === undefined ? [] : ["network"])];
    const needed = this.#polling || this.#tasks.length > 0 || this.#nodes.length > 0;
    if (this.#tasks.some((task) => !before.includes(task))) this.#showTask();
    if (!needed) this.#drawer.open = false;
    this.#drawer.button.hidden = !needed;
    this.#follow.update();
    this.#summary.update();
    // Guests who control playback move the shared playhead, so they need no way back to it.
    if (may.drive && !trying && !aside) this.#apart.element.hidden = true;
    else this.#apart.update();
    this.#hand.hidden = may.act && !this.#raised;
    setAttr(this.#hand, "aria-pressed", String(this.#raised));
    this.#draw();
  }

  #draw(): void {
    const { challenges, may } = this.room, own = this.#own.tab, owns = this.#nodes.length > 0;
    const name = this.#polling ? Words.predict : owns ? own.label : may.net !== undefined ? Words.network : Faces.everyoneTries;
    this.#drawer.label(name, this.#answering.waits + own.waits);
    if (!this.#drawer.open) return;
    for (const [part, shown] of [[this.#answering, this.#polling || challenges.length > 0], [this.#own, owns], [this.#network, may.net !== undefined]] as const) {
      part.element.hidden = !shown;
      if (shown) part.update();
    }
  }

  close(): void {
    this.#follow.close();
    this.#drawer.close();
    for (const e of [this.#hand, this.#apart.element, this.#summary.element]) e.remove();
  }
}
