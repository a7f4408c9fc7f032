// Who is here: hands that are up first, then who has something to do, then the others. A press on a name opens what can be done.

import { nameMax } from "../../base/bridge/room-rules";
import { members } from "../../model/view/view";
import { fill, h, setAttr, setText } from "../../base/dom/dom";
import { unreported } from "../../clients/room-client/delivery";
import { icon } from "../../drawing/draw/index";
import * as Faces from "../../base/words/faces";
import * as Say from "../../base/words/class";
import { Words } from "../../base/words/class";
import { assign } from "./assign";
import { JoinControls } from "./join-code";
import { movedTo } from "./leaving";
import type { RoomBase } from "../../clients/room-client/room-base";
import type { Person, Room } from "../../clients/room-client/model";
import { who, whoKey } from "./person";
import { grantOf } from "./rights";
import { Rows, type Row } from "./rows";

/** How many are there before all are asked for. */
const first = 6;

export class People {
  readonly element = h("section", { class: "ql-p", "aria-label": Words.here });
  readonly #count = h("small");
  readonly #list: Rows<Person>;
  readonly #more = h("button", { type: "button", class: "ql-b quiet", click: () => this.#unfold(!this.#all) });
  readonly #none = h("p", { class: "small dim" }, Words.noneHere);
  #all = false;
  /** With whom something is being done, and where he stood: he stays there meanwhile. */
  #held: { p: number; rank: number } | undefined;

  constructor(private readonly room: RoomBase, run: Room | undefined) {
    this.#list = new Rows(h("ul", { class: "ql-people" }), (p) => String(p.p), (p) => new Somebody(room, run, p.p));
    this.#list.element.addEventListener("toggle", () => this.#hold(), true);
    this.element.append(h("h2", { class: "ql-h" }, h("span", {}, Words.here), this.#count), this.#none, this.#list.element, h("div", { class: "ql-ctl" }, this.#more));
  }

  #hold(): void {
    const p = Number(this.#list.element.querySelector<HTMLElement>("[open]")?.dataset["p"]), person = this.room.people[p - 1];
    this.#held = person && (p === this.#held?.p ? this.#held : { p, rank: rank(person) });
  }

  #unfold(all: boolean): void {
    this.#all = all;
    this.update();
  }

  update(): void {
    const { people, me } = this.room, others = people.filter((p) => p.p !== me), here = others.filter((p) => p.here && !p.out);
    setText(this.#count, Say.howMany(here.length, here.filter((p) => p.hand).length));
    const held = this.#held, place = (p: Person): number => (p.p === held?.p ? held.rank : rank(p)), sorted = [...others].sort((a, b) => place(a) - place(b) || a.p - b.p);
    this.#list.update(this.#all ? sorted : sorted.slice(0, first));
    this.#none.hidden = others.length > 0;
    this.#more.hidden = others.length <= first;
    setText(this.#more, this.#all ? Words.showFewer : Faces.others(others.length - first));
  }
}

/** The lower the sooner a teacher wants to see them. */
function rank(p: Person): number {
  if (p.out) return 9;
  if (p.hand || p.apart) return 0;
  const busy = p.finds || p.nodes.length > 0 || p.may.act || p.may.teach || p.may.net !== undefined;
  return (p.here ? 0 : 4) + (busy ? 1 : p.roam || p.on ? 2 : 3);
}

/** What there is to say of somebody, the most telling first. */
function doing(p: Person): string {
  if (p.out) return Words.sentOut;
  if (p.hand) return Words.handUp;
  if (!p.here) return p.away ? Words.away : Words.catching;
  if (p.apart) return Words.apart;
  if (p.finds) return Words.finds;
  if (p.nodes.length) return Say.has(p.nodes.join(", "));
  if (p.may.teach) return Words.teaches;
  if (p.may.net !== undefined) return Words.network.toLowerCase();
  if (p.may.drive) return Words.drives;
  if (p.roam) return Words.roams;
  if (p.on) return Say.looksAt(p.on);
  return p.may.act ? Words.acts : "";
}

class Somebody implements Row<Person> {
  readonly element = h("li");
  readonly #summary = h("summary");
  readonly #details: HTMLDetailsElement;
  #hands: Hands | undefined;
  #was = "";

  constructor(private readonly room: RoomBase, private readonly run: Room | undefined, private readonly p: number) {
    this.#details = h("details", { name: "ql-somebody", "data-p": p }, this.#summary);
    this.element.append(this.#details);
    this.#details.addEventListener("toggle", () => this.#open());
  }

  #open(): void {
    const person = this.room.people[this.p - 1];
    if (!this.#details.open || !person) return;
    if (!this.#hands) this.#details.append((this.#hands = new Hands(this.room, this.run, this.p)).element);
    this.#hands.update(person);
  }

  update(p: Person): void {
    if (this.#details.open) this.#hands?.update(p);
    const says = doing(p), key = `${whoKey(p)} ${says} ${p.here}`;
    if (key === this.#was) return;
    this.#was = key;
    setAttr(this.element, "class", p.here && !p.out ? undefined : "gone");
    const [sign, tone] = says === Words.apart ? (["warn", "fault"] as const) : says === Words.handUp ? (["hand", "hand"] as const) : [];
    fill(this.#summary, who(p), h("small", { class: tone }, sign ? icon(sign) : null, says));
  }
}

/** What can be done with somebody. */
class Hands {
  readonly element = h("div", { class: "ql-somebody" });
  readonly #act = tick(Words.mayAct, (on) => this.#give({ act: on }));
  readonly #drive = tick(Words.mayDrive, (on) => this.#give(on ? { act: true, drive: true } : { drive: false }));
  readonly #node = h("select", { class: "ql-in", change: () => this.#own() });
  readonly #name = h("input", { class: "ql-in", maxlength: nameMax, dir: "auto", spellcheck: "false", required: true });
  readonly #wrong = h("p", { class: "fault small", role: "alert" });
  readonly #teach = h("button", { type: "button", class: "ql-b", click: () => this.#give({ teach: !this.#person?.may.teach }) });
  readonly #out = h("button", { type: "button", class: "ql-b danger", click: () => void this.#say(this.#person?.out ? this.room.grant(this.p, this.room.usual ?? {}) : this.room.sendOut(this.p)) });
  /** Whoever was sent out still knows the code. */
  readonly #door: JoinControls;
  readonly #lost = h("button", { type: "button", class: "ql-b", title: Words.lostDeviceHelp, click: () => this.room.move(this.p) }, Words.lostDevice);
  readonly #moved = h("p", { class: "small", role: "status" });
  #nodes = "";
  #named = "";
  #code = "";

  constructor(private readonly room: RoomBase, private readonly run: Room | undefined, private readonly p: number) {
    this.#door = new JoinControls(room, Words.outStill);
    const rename = (e: Event): void => {
      e.preventDefault();
      void this.#say(room.name(p, this.#name.value.trim()));
    };
    this.element.append(
      this.#act.element, this.#drive.element,
      h("label", { class: "ql-field", hidden: !run }, h("span", {}, Words.giveNode), this.#node),
      room.classId ? "" : h("form", { class: "ql-beside", submit: rename }, h("label", { class: "ql-field" }, h("span", {}, Words.name), this.#name), h("button", { class: "ql-b" }, Words.rename)),
      h("div", { class: "ql-ctl" }, this.#teach, this.#lost, this.#out),
      this.#moved, this.#door.element, this.#wrong,
    );
  }

  get #person(): Person | undefined {
    return this.room.people[this.p - 1];
  }

  update(p: Person): void {
    const { view, people } = this.room;
    this.#act.box.checked = p.may.act || p.may.teach;
    this.#drive.box.checked = p.may.drive || p.may.teach;
    for (const { box } of [this.#act, this.#drive]) box.disabled = p.may.teach || p.out;
    const ids = view && !view.decl.recording ? members(view).map((n) => n.id) : [], owner = (id: string): string => {
      const o = people.find((x) => x.nodes.includes(id));
      return o && o.p !== p.p ? `${id}, ${o.name}` : id;
    };
    const labels = ids.map(owner), key = JSON.stringify([labels, p.nodes]);
    if (key !== this.#nodes) {
      this.#nodes = key;
      fill(this.#node, h("option", { value: "" }, Words.noNode), ...ids.map((id, i) => h("option", { value: id }, labels[i])));
      this.#node.value = p.nodes[0] ?? "";
    }
    // Whoever types another keeps it until it is sent, whatever happens in the room meanwhile.
    if (p.name !== this.#named) this.#name.value = this.#named = p.name;
    setText(this.#teach, p.may.teach ? Words.takeBack : Words.handOver);
    setText(this.#out, p.out ? Words.letIn : Words.sendOut);
    this.#out.hidden = p.deleted === true;
    this.#teach.hidden = p.out;
    this.#node.disabled = p.out;
    const inMeeting = this.room.classId !== undefined;
    this.#lost.hidden = p.out || p.may.teach || inMeeting;
    this.#door.element.hidden = !p.out || inMeeting;
    this.#door.update();
    const { moved } = this.room;
    if (moved?.p === this.p && moved.code !== this.#code) fill(this.#moved, ...movedTo(moved));
    this.#code = moved?.p === this.p ? moved.code : "";
    this.#moved.hidden = !this.#code || p.out;
  }

  #give(more: { act?: boolean; drive?: boolean; teach?: boolean }): void {
    const person = this.#person;
    if (person) void this.#say(this.room.grant(this.p, { ...grantOf(person), ...more }));
  }

  async #own(): Promise<void> {
    const { value } = this.#node, old = this.#person?.nodes ?? [];
    for (const node of old) if (node !== value) await this.#say(this.room.own(node, 0));
    if (value && this.run) await this.#say(assign(this.run, value, this.p));
  }

  async #say(done: Promise<string | undefined>): Promise<void> {
    setText(this.#wrong, unreported(await done));
  }
}

function tick(label: string, turn: (on: boolean) => void): { element: HTMLElement; box: HTMLInputElement } {
  const box = h("input", { type: "checkbox", class: "ql-check" });
  box.addEventListener("change", () => turn(box.checked));
  return { element: h("label", { class: "ql-tick" }, box, label), box };
}
