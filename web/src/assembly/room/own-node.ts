// Being a node: what comes to it waits for its owner, who delivers, delays or drops each message and fires the timers. What the node
// makes of that is the engine's.

import type { NodeFrame, TimerState } from "../../base/bridge/schema";
import { later } from "../../features/actions/toolbar-actions";
import { fill, h, setText } from "../../base/dom/dom";
import { glyph, icon, labelOf, shapeOf } from "../../drawing/draw/index";
import { toneClass } from "../../drawing/draw/ink";
import { NodeMark } from "../../drawing/draw/node";
import { make } from "../../drawing/draw/svg";
import { moment, span } from "../../model/engine/time";
import { isDown, type View } from "../../model/view/view";
import { unreported } from "../../clients/room-client/delivery";
import * as Say from "../../base/words/seat";
import { Words } from "../../base/words/seat";
import { manualOn } from "./assign";
import type { Done, Letter, Mine, Room } from "../../clients/room-client/model";
import { OwnCard } from "./own-card";
import { Rows, type Row } from "./rows";

/** How many entries of a log are told. */
const logged = 12;

/** Takes a node into one's hands, or lets it run by itself; or brings it back up. */
function turned(node: NodeFrame, manual: boolean): string {
  if (isDown(node)) return `restart ${node.id}`;
  return manual ? `manual ${node.id} off` : manualOn(node.id);
}

export class OwnNode {
  readonly element = h("div", { class: "ql-own" });
  readonly #picked = h("div", { class: "ql-seg", role: "group", "aria-label": Words.node });
  readonly #here = h("div");
  readonly #mark = new NodeMark();
  readonly #card = new OwnCard(() => this.update());
  readonly #title = h("h2");
  readonly #state = h("p", { class: "num" });
  readonly #log = h("p", { class: "small dim num" });
  readonly #head = h("h3", { class: "ql-h" });
  readonly #empty = h("p", { class: "dim" });
  readonly #letters: Rows<Letter>;
  readonly #timers: Rows<TimerState>;
  readonly #hand = h("button", { type: "button", class: "ql-b", click: () => this.#turn() });
  readonly #back = h("button", { type: "button", class: "ql-b quiet", click: () => this.#giveBack() }, Words.giveBack);
  readonly #inbox: HTMLElement;
  readonly #wrong = h("p", { class: "fault small", role: "alert" });
  #on = "";
  /** What is the owner's part, and what the engine's. */
  readonly #engines = h("p", { class: "small dim" }, Words.engines);
  #was = "";

  constructor(private readonly room: Room) {
    this.#letters = new Rows(h("ul", { class: "ql-inbox" }), (l) => l.m, () => new Waiting(room, this.#do));
    this.#timers = new Rows(h("ul", { class: "ql-timers" }), (t) => t.name, () => new Timer(room, () => this.#on, this.#do));
    this.#inbox = h("section", {}, this.#head, this.#empty, this.#letters.element);
    const picture = make("svg", "ql-fig", { width: 84, height: 84, viewBox: "-42 -42 84 84", "aria-hidden": "true" });
    picture.append(this.#mark.root);
    this.#here.append(
      h("div", { class: "ql-me" }, picture, h("div", {}, this.#title, this.#state, this.#log)),
      this.#card.element,
      this.#inbox,
      h("section", { class: "ql-foot-of" }, this.#timers.element, h("div", { class: "ql-ctl" }, this.#hand, this.#back), this.#engines),
    );
    this.element.append(this.#wrong, this.#picked, this.#here);
  }

  /** What the tab is called, and how much waits. */
  get tab(): { label: string; waits: number } {
    const { mine, may } = this.room;
    return { label: mine.length === 1 ? (mine[0]?.node.id ?? "") : Words.node, waits: (may.own ? mine : []).reduce((n, { letters }) => n + letters.filter((l) => l.is === "waits").length, 0) };
  }

  update(): void {
    const { mine, view } = this.room, now = mine.find((m) => m.node.id === this.#on) ?? mine[0];
    this.#here.hidden = !now;
    this.#picked.hidden = mine.length < 2;
    if (!now || !view) return;
    this.#on = now.node.id;
    this.#pick(mine);
    this.#card.update(view, this.#on);
    this.#tell(now, view);
    this.#mark.draw({
      place: { id: now.node.id, x: 0, y: 0, r: 28, outside: false, away: { x: 0, y: 0 } },
      node: now.node, shape: shapeOf(view.decl, now.node.status, now.node.role), tone: toneClass(view.decl, shapeOf(view.decl, now.node.status, now.node.role), now.node.epoch),
      t: view.t, chosen: false, focused: false, changed: false,
    });
  }

  #pick(mine: readonly Mine[]): void {
    const key = mine.map((m) => m.node.id).join(" ") + this.#on;
    if (this.#picked.dataset["key"] === key) return;
    this.#picked.dataset["key"] = key;
    fill(this.#picked, ...mine.map(({ node: { id } }) => h("button", { type: "button", class: "ql-b", "aria-pressed": String(id === this.#on), click: () => {
      this.#on = id;
      this.update();
    } }, id)));
  }

  #tell({ node, letters, timers, ...is }: Mine, view: View): void {
    const { own } = this.room.may, manual = is.manual && own;
    const { epoch } = view.decl, crashed = isDown(node), waits = manual ? letters.filter((l) => l.is === "waits").length : 0;
    const key = JSON.stringify([node.id, node.status, node.epoch, node.tally, node.flags, node.cells, manual, letters.length, waits, own, this.#card.element.hidden]);
    if (key !== this.#was) {
      this.#was = key;
      setText(this.#title, Say.youAre(node.id));
      const tone = toneClass(view.decl, shapeOf(view.decl, node.status, node.role), node.epoch);
      fill(this.#state, crashed ? Words.down : h("b", { class: `toned${tone}` }, labelOf(view.decl.statuses, node.status)), crashed ? null : [epoch && node.epoch ? `, ${epoch} ${node.epoch}` : "", node.tally ? ` · ${node.tally}` : ""].join(""));
      const cells = node.cells ?? [];
      this.#log.hidden = cells.length === 0 || !this.#card.element.hidden;
      setText(this.#log, Say.logOf(cells.slice(-logged).map((c) => (epoch ? c.epoch : c.text) ?? "").join(" "), cells.filter((c) => c.mark === "committed").length));
      fill(this.#head, h("span", {}, Words.inbox), h("small", {}, waits ? Say.waitFor(waits) : ""));
      this.#empty.hidden = letters.length > 0 && manual;
      setText(this.#empty, !own ? Words.notNow : manual ? Words.emptyInbox : Words.byItself);
      fill(this.#hand, icon(crashed ? "restart" : "hand"), crashed ? Words.restart : manual ? Words.letItRun : Words.takeInHand);
      this.#hand.className = manual && !crashed ? "ql-b quiet" : "ql-b main";
      // What comes to a node that is down is lost.
      this.#inbox.hidden = crashed;
    }
    this.#engines.hidden = !own;
    this.#back.hidden = !this.room.rules.includes("adopt");
    // To bring a node back up takes more than to have it.
    this.#hand.hidden = this.room.why(turned(node, manual)) !== undefined;
    this.#letters.update(own ? letters : []);
    this.#timers.update(manual && !crashed ? timers.filter((t) => t.fire) : []);
  }

  #turn(): void {
    const now = this.room.mine.find((m) => m.node.id === this.#on);
    if (now) this.#do(turned(now.node, now.manual));
  }

  readonly #do = (line: string): void => this.#say(this.room.act(line));

  /** Somebody else can take it, and until then it runs by itself. */
  #giveBack(): void {
    const { room } = this, now = room.mine.find((m) => m.node.id === this.#on);
    if (now?.manual) this.#do(`manual ${this.#on} off`);
    this.#say(room.own(this.#on, 0));
  }

  /** Says what is in the way, if anything is: the figure, which would, may be out of sight. */
  #say(done: Done): void {
    void done.then((why) => setText(this.#wrong, unreported(why)));
  }
}

/** A message and what can be done with it. */
class Waiting implements Row<Letter> {
  readonly element = h("li");
  readonly #sign = h("span");
  readonly #says = h("span");
  readonly #when = h("span", { class: "small faint num" });
  readonly #doings: readonly (readonly [HTMLButtonElement, (m: string) => string, Words])[];
  #letter: Letter | undefined;
  #was = "";

  constructor(private readonly room: Room, act: (line: string) => void) {
    const doing = (label: Words, sign: Parameters<typeof icon>[0], look: string, line: (m: string) => string): readonly [HTMLButtonElement, (m: string) => string, Words] =>
      [h("button", { type: "button", class: look, click: () => this.#letter && act(line(this.#letter.m)) }, icon(sign), label), line, label];
    this.#doings = [
      doing(Words.deliver, "release", "ql-b main", (m) => `deliver ${m}`),
      doing(Words.delay, "delay", "ql-b", (m) => `delay ${m} by=${later}`),
      doing(Words.drop, "drop", "ql-b", (m) => `drop ${m}`),
    ];
    this.element.append(h("div", { class: "what" }, this.#sign, this.#says, this.#when), h("div", { class: "ql-act" }, ...this.#doings.map(([b]) => b)));
  }

  update(l: Letter): void {
    this.#letter = l;
    const { sent, view, clock } = this.room, key = `${l.m} ${l.text} ${l.epoch}`;
    if (key !== this.#was) {
      this.#was = key;
      fill(this.#sign, glyph(l.intent, l.epoch ? { epoch: l.epoch } : {}));
      fill(this.#says, h("b", {}, l.kind), Say.from(l.from), l.text ? h("small", {}, plainly(l)) : null);
      for (const [b, , label] of this.#doings) b.setAttribute("aria-label", Say.fromNode(label, l.kind, l.from));
    }
    const lands = l.is === "flies" && l.lands !== undefined && view ? l.lands - view.t : 0;
    // Whoever has to decide is told how long he has, by his own clock.
    const left = l.until && view && clock.playing ? Math.ceil(((l.until - view.t) * clock.den) / clock.num / 1_000_000) : 0;
    setText(this.#when, left > 0 ? Say.leftOf(`${left} s`) : l.is === "held" ? Words.held : lands > 0 ? Say.landsIn(span(lands)) : Say.sentAt(moment(l.sent)));
    // A hand is answered at once: what it asked for is on its way.
    for (const [b, line] of this.#doings) {
      const asked = sent.some((s) => s.what === line(l.m));
      b.classList.toggle("asked", asked);
      b.disabled = !asked && sent.some((s) => this.#doings.some(([, other]) => s.what === other(l.m)));
    }
  }
}

/** What a message says, without its kind and as one reads it: "term 2, index 3". */
function plainly({ kind, text = "" }: Letter): string {
  const said = text.startsWith(kind) ? text.slice(kind.length).trim() : text;
  return said.replace(/(?<=\w) (?=[\w-]+=)/g, ", ").replace(/([\w-]+)=/g, "$1 ");
}

class Timer implements Row<TimerState> {
  readonly element = h("li");
  readonly #left = h("b", { class: "num" });
  readonly #label = h("span");
  #line = "";

  constructor(private readonly room: Room, private readonly node: () => string, act: (line: string) => void) {
    this.element.append(h("span", {}, h("span"), this.#left), h("button", { type: "button", class: "ql-b", click: () => act(this.#line) }, icon("fire"), this.#label));
  }

  update(t: TimerState): void {
    this.#line = `fire ${this.node()} ${t.fire}`;
    setText(this.element.firstElementChild?.firstElementChild as Element, t.name);
    // Some engines count a time-out in ticks, and a tick is what fires.
    setText(this.#label, t.fire === t.name ? Words.fireNow : Words.letItTick);
    const left = t.due - (this.room.view?.t ?? 0);
    setText(this.#left, t.waits || left <= 0 ? Words.isDue : Say.leftOf(span(left)));
  }
}

