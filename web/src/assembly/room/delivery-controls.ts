// "Control delivery", among a teacher's expert tools: students decide when their nodes receive each message.

import { h, setAttr, setText } from "../../base/dom/dom";
import { unreported } from "../../clients/room-client/delivery";
import { icon, type IconName } from "../../drawing/draw/index";
import { members } from "../../model/view/view";
import { Words } from "../../base/words/class";
import { assignAll, inbox, waitsForOwners } from "./assign";
import type { Done, Room } from "../../clients/room-client/model";
import { students } from "./rights";

/** A run that is this many times slower than real time leaves people time to decide. */
const slowdown = 20;
/** One press assigns at most this many nodes. */
const assignedMax = 15;

export class DeliveryControls {
  readonly #assign = this.#button(Words.handOut, Words.handOutHelp, "hand", () => this.assign());
  readonly #wait = this.#button(Words.waitForPeople, Words.waitHelp, "hand", () => this.toggleWaiting());
  readonly #slow = this.#button(Words.slowMotion, Words.slowHelp, "skew", () => this.room.speed(1, slowdown));
  readonly #error = h("p", { class: "fault small", role: "alert" });
  readonly element = h("div", { class: "ql-ctl ql-delivery", slot: "expert" }, this.#assign, this.#wait, this.#slow, this.#error);

  constructor(private readonly room: Room) {}

  #button(label: string, title: string, sign: IconName, go: () => Done): HTMLElement {
    const click = (): void => void go().then((refused) => setText(this.#error, unreported(refused)));
    return h("button", { type: "button", class: "ql-b", title, click }, icon(sign), label);
  }

  /** Each node without an owner, paired with a student who is here and has none. */
  get #pairs(): [string, number][] {
    const { people, view } = this.room, nodes = view && !view.decl.recording ? members(view) : [];
    const free = nodes.filter(({ id }) => !people.some((p) => p.nodes.includes(id)));
    const idle = students(people).filter((p) => p.here && !p.nodes.length);
    return free.slice(0, Math.min(idle.length, assignedMax)).map(({ id }, i) => [id, idle[i]?.p ?? 0]);
  }

  /** The owners whom "Only me" has left without control of their nodes. */
  get #suspended(): number[] {
    return students(this.room.people).filter(({ nodes, may }) => nodes.length > 0 && !may.own).map(({ p }) => p);
  }

  /** Returns control to suspended owners or, if there are none, gives out the free nodes. */
  assign(): Done {
    const suspended = this.#suspended;
    if (suspended.length) return this.room.grant(suspended, { own: true, lock: this.room.usual?.lock ?? [] });
    return assignAll(this.room, this.#pairs);
  }

  /** Makes the run pause whenever an owner has something to decide, or stops that. */
  toggleWaiting(): Done {
    return waitsForOwners(this.room) ? this.room.pause() : this.room.until(inbox, true);
  }

  update(): void {
    const { people, clock: { num, den } } = this.room, owned = people.some((p) => p.nodes.length);
    this.#assign.hidden = this.#pairs.length === 0 && this.#suspended.length === 0;
    this.#wait.hidden = !owned;
    this.#slow.hidden = !owned || num * slowdown <= den;
    this.element.hidden = this.#assign.hidden && !owned;
    setAttr(this.#wait, "aria-pressed", String(waitsForOwners(this.room)));
  }
}
