// A seat in the room. On a phone or a tablet it has four tabs at the thumb: one's node, the run, what is asked, the network. Where
// there is room the run stands by itself, and the other three beside it.

import { h, newId, setAttr, setText } from "../dom/dom";
import { icon } from "../draw/index";
import { Words } from "../words/seat";
import { Answering } from "./answering";
import { Apart } from "./apart";
import { AutoFollow } from "./auto-follow";
import type { Face, Places } from "./places";
import { saveSession } from "./leaving";
import type { Room } from "./model";
import { Network } from "./network";
import { OwnNode } from "./own-node";
import { tag, whoKey } from "./person";
import { PollSummary } from "./poll-summary";
import { roomSign } from "./signs";
import { Outside, Status } from "./status";

type Tab = "node" | "watch" | "predict" | "network";

export class Seat implements Face {
  readonly #own: OwnNode;
  readonly #answering: Answering;
  readonly #network: Network;
  readonly #status: Status;
  readonly #outside: Outside;
  readonly #me = h("span", { class: "ql-who" });
  readonly #hand = h("button", { type: "button", class: "ql-b", "aria-label": Words.raiseHand, click: () => this.#raise() }, icon("hand"), h("span", { class: "no-phone" }, Words.raiseHand));
  readonly #apart: Apart;
  readonly #said: PollSummary;
  readonly #bringing: AutoFollow;
  readonly #panels = new Map<Exclude<Tab, "watch">, HTMLElement>();
  readonly #seat = h("div", { class: "ql-seat" });
  readonly #list = h("div", { class: "ql-bar4", role: "tablist", "aria-label": Words.yourPlace });
  readonly #tabs = new Map<Tab, { button: HTMLButtonElement; label: HTMLElement; waits: HTMLElement }>();
  /** The player has a side from here on. */
  readonly #phone = matchMedia("(max-width: 1120px)");
  #on: Tab;
  #was = "";

  constructor(private readonly room: Room, private readonly places: Places, private readonly lab: HTMLElement) {
    this.#own = new OwnNode(room);
    this.#answering = new Answering(room, () => this.#show("watch"));
    this.#network = new Network(room, () => {
      this.#show("watch");
      room.command();
    });
    this.#apart = new Apart(room);
    this.#said = new PollSummary(room);
    this.#bringing = new AutoFollow(room, { question: () => this.#bring("predict"), run: () => this.#bring("watch"), node: () => this.#bring("node") });
    this.#status = new Status(room);
    this.#outside = new Outside(room, () => saveSession(room));
    const panel = (of: Exclude<Tab, "watch">, element: HTMLElement): void => {
      const p = h("div", { role: "tabpanel", id: newId(), class: "ql-tabpanel" }, element);
      this.#panels.set(of, p);
      this.#seat.append(p);
    };
    panel("node", this.#own.element);
    panel("predict", this.#answering.element);
    panel("network", this.#network.element);
    for (const [of, sign, label] of [["node", roomSign("node"), Words.node], ["watch", roomSign("eye"), Words.watch], ["predict", roomSign("flag"), Words.predict], ["network", icon("cut"), Words.network]] as const) this.#tab(of, sign, label);
    this.#list.addEventListener("keydown", (e) => this.#key(e));
    this.#on = room.people[room.me - 1]?.nodes.length ? "node" : "watch";
    places.is.append(this.#status.element);
    places.main.prepend(this.#outside.element, this.#apart.element, this.#said.element, this.#network.head);
    places.hands.append(this.#hand, this.#me);
    this.#phone.addEventListener("change", this.#place);
    this.#place();
  }

  #tab(of: Tab, sign: Element, says: string): void {
    const label = h("span", {}, says), waits = h("em", { hidden: true });
    const button = h("button", { type: "button", role: "tab", id: newId(), click: () => this.#show(of) }, sign, label, waits);
    this.#tabs.set(of, { button, label, waits });
    this.#list.append(button);
  }

  /** On a phone all has its place in turn, and the run is one of the tabs. */
  readonly #place = (): void => {
    const { places, lab } = this, phone = this.#phone.matches, watch = this.#tabs.get("watch");
    if (watch) watch.button.hidden = !phone;
    if (phone) {
      this.#seat.removeAttribute("slot");
      lab.after(this.#seat);
      places.main.append(this.#list);
    } else {
      places.annex.put(this.#seat);
      this.#seat.prepend(this.#network.head, this.#list);
    }
    if (phone) lab.before(this.#network.head);
    this.#show(!phone && this.#on === "watch" ? "node" : this.#on);
  };

  #show(on: Tab): void {
    this.#on = on;
    const phone = this.#phone.matches;
    for (const [of, { button }] of this.#tabs) {
      setAttr(button, "aria-selected", String(of === on));
      const panel = of === "watch" ? this.lab : this.#panels.get(of);
      setAttr(button, "aria-controls", panel?.id || undefined);
      button.tabIndex = of === on ? 0 : -1;
    }
    for (const [of, panel] of this.#panels) {
      panel.hidden = of !== on;
      setAttr(panel, "aria-labelledby", this.#tabs.get(of)?.button.id);
    }
    this.#network.head.hidden = on !== "network";
    this.lab.hidden = phone && on !== "watch" && on !== "network";
    // With the network in one's hands the picture is there to choose from, and what can be done stands under it.
    setAttr(this.lab, "data-shows", phone && on === "network" ? "cluster" : undefined);
    this.#seat.hidden = phone && on === "watch";
    this.update();
  }

  /** Shows what all are to see now. Beside the run there is place for the question, and so for its answers. */
  #bring(to: "predict" | "watch" | "node"): void {
    const { room, lab } = this;
    if (!room.following) room.follow();
    if (to !== "watch" || this.#phone.matches) this.#show(to);
    // A revealed answer is above the run.
    if (to === "watch" && room.questions.at(-1)?.right !== undefined) scrollTo(0, 0);
    else (to === "watch" ? lab : this.#panels.get(to))?.scrollIntoView({ block: "start" });
  }

  #key(e: KeyboardEvent): void {
    const all = [...this.#tabs].filter(([, t]) => !t.button.hidden), at = all.findIndex(([of]) => of === this.#on);
    const to = e.key === "ArrowRight" ? at + 1 : e.key === "ArrowLeft" ? at - 1 + all.length : e.key === "Home" ? 0 : e.key === "End" ? all.length - 1 : undefined;
    const next = to === undefined ? undefined : all[to % all.length];
    if (!next) return;
    e.preventDefault();
    this.#show(next[0]);
    next[1].button.focus();
  }

  #raise(): void {
    const { people, me } = this.room;
    this.room.hand(!people[me - 1]?.hand);
  }

  update(): void {
    const { room } = this, me = room.people[room.me - 1];
    this.#status.update();
    this.#outside.update();
    this.#apart.update();
    this.#said.update();
    this.#bringing.update();
    if (whoKey(me) !== this.#was && me) {
      this.#was = whoKey(me);
      this.#me.replaceChildren(tag(me), h("bdi", { class: "ql-named" }, me.name));
    }
    setAttr(this.#hand, "aria-pressed", String(me?.hand ?? false));
    // Only what is seen is drawn; what waits in the others stands at their tabs.
    if (this.#on === "node") this.#own.update();
    if (this.#on === "predict") this.#answering.update();
    if (this.#on === "network") this.#network.update();
    const own = this.#own.tab;
    this.#count("node", own.waits, own.label);
    this.#count("predict", this.#answering.waits);
  }

  #count(of: Tab, n: number, says?: string): void {
    const tab = this.#tabs.get(of);
    if (!tab) return;
    tab.waits.hidden = n === 0 || of === this.#on;
    setText(tab.waits, String(n));
    if (says) setText(tab.label, says);
  }

  close(): void {
    this.#phone.removeEventListener("change", this.#place);
    this.lab.hidden = false;
    this.lab.removeAttribute("data-shows");
    this.#status.close();
    this.#bringing.close();
    for (const e of [this.#seat, this.#list, this.#hand, this.#me, this.#outside.element, this.#apart.element, this.#said.element, this.#network.head]) e.remove();
  }
}
