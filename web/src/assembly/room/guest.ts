// What a student or a guest has on any page of a room. A poll, a challenge, their own node or the network team's controls appear in a
// drawer. While the teacher uses none of them, and the guest may act, it adds nothing to the page.

import { h, setAttr } from "../../base/dom/dom";
import { icon } from "../../drawing/draw/index";
import type { RoomBase } from "../../clients/room-client/room-base";
import { Words as Faces } from "../../base/words/faces";
import { Words } from "../../base/words/seat";
import { Answering } from "./answering";
import type { Apart } from "./apart";
import { AutoFollow } from "./auto-follow";
import { StudentTitle } from "./class-title";
import type { Face, PagePlaces } from "./places";
import { Drawer } from "./drawer";
import type { Pass, Room } from "../../clients/room-client/model";
import type { Network } from "./network";
import type { OwnNode } from "./own-node";
import { PollSummary } from "./poll-summary";
import { roomSign } from "./signs";

export class Guest implements Face {
  readonly #drawer: Drawer;
  readonly #answering: Answering;
  /** These need a run, so tables don't have them. */
  readonly #run: Room | undefined;
  readonly #own: OwnNode | undefined;
  readonly #network: Network | undefined;
  readonly #apart: Apart | undefined;
  readonly #summary: PollSummary;
  readonly #follow: AutoFollow;
  readonly #title: StudentTitle | undefined;
  readonly #hand = h("button", { type: "button", class: "ql-b quiet", "aria-label": Words.raiseHand, title: Words.raiseHand, click: () => this.room.hand(!this.#raised) }, icon("hand"), h("span", { class: "no-phone" }, Words.raiseHand));
  /** The challenge and the team that the drawer has opened for. */
  #tasks: readonly string[] = [];

  constructor(private readonly room: RoomBase, places: PagePlaces, pass: Pass | undefined) {
    const run = places.run?.room;
    this.#run = run;
    this.#title = pass?.class ? new StudentTitle(pass, places.hands) : undefined;
    // An attempt needs the stage and the side column's tools.
    this.#answering = new Answering(room, run, () => (this.#drawer.open = false));
    const tools = places.run?.studentTools(() => {
      this.#drawer.open = false;
      run?.command();
    });
    this.#own = tools?.own;
    this.#network = tools?.network;
    this.#apart = tools?.apart;
    this.#summary = new PollSummary(room);
    this.#follow = new AutoFollow(room, { question: () => this.#showTask(), node: () => this.#showTask(), run: () => this.#showRun() });
    this.#drawer = new Drawer(places, roomSign("flag"), () => this.#draw());
    this.#drawer.element.append(h("div", { class: "ql-tasks" }, this.#answering.element, this.#own?.element, this.#network?.element));
    this.#network?.element.prepend(this.#network.head);
    places.hands.append(this.#drawer.button, this.#hand);
    places.notices.prepend(this.#apart?.element ?? "", this.#summary.element);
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

  /** Whether this guest is on either team of "Network vs. clients". */
  get #onTeam(): boolean {
    const { may, people } = this.room, hasGame = this.#run !== undefined && people.some((p) => p.may.net !== undefined);
    return hasGame && (may.net !== undefined || may.act);
  }

  #showTask(): void {
    const run = this.#run;
    if (run && !run.following && !run.trying) run.follow();
    this.#drawer.open = true;
    this.#drawer.element.lastElementChild?.scrollTo(0, 0);
  }

  #showRun(): void {
    if (!this.#run?.following) this.#run?.follow();
    if (!this.#drawer.docked) this.#drawer.open = false;
    scrollTo(0, 0);
  }

  update(): void {
    const { challenges, may } = this.room, challenge = challenges.at(-1), before = this.#tasks;
    this.#tasks = [...(challenge ? [String(challenge.c)] : []), ...(this.#onTeam ? ["network"] : [])];
    const needed = this.#polling || this.#tasks.length > 0 || this.#nodes.length > 0;
    if (this.#tasks.some((task) => !before.includes(task))) this.#showTask();
    if (!needed) this.#drawer.open = false;
    this.#drawer.button.hidden = !needed;
    this.#follow.update();
    this.#summary.update();
    this.#title?.update(this.room.line.is);
    // Guests who control playback move the shared playhead, so they need no way back to it.
    const steers = may.drive && !this.#run?.trying && !this.#run?.aside;
    if (steers) this.#apart?.element.toggleAttribute("hidden", true);
    else this.#apart?.update();
    this.#hand.hidden = may.drive && !this.#raised;
    setAttr(this.#hand, "aria-pressed", String(this.#raised));
    document.body.classList.toggle("follows", !may.drive);
    this.#draw();
  }

  #draw(): void {
    const { label = "", waits = 0 } = this.#own?.tab ?? {}, owns = this.#nodes.length > 0;
    const name = this.#polling ? Words.predict : owns ? label : this.#onTeam ? Words.network : Faces.everyoneTries;
    this.#drawer.label(name, this.#answering.waits + waits);
    if (!this.#drawer.open) return;
    const asked = this.#polling || this.room.challenges.length > 0;
    for (const [part, shown] of [[this.#answering, asked], [this.#own, owns], [this.#network, this.#onTeam]] as const) {
      part?.element.toggleAttribute("hidden", !shown);
      if (shown) part?.update();
    }
  }

  close(): void {
    this.#follow.close();
    this.#drawer.close();
    document.body.classList.remove("follows");
    for (const e of [this.#hand, this.#title?.element, this.#apart?.element, this.#summary.element]) e?.remove();
  }
}
