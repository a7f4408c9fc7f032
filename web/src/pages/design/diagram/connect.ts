// Connects two boxes: shows which ones can be connected, and offers the ways to do it.

import type { DesignComponent, DesignDescription, DesignOffer } from "../../../base/bridge/schema";
import { effect, signal } from "@preact/signals-core";
import { h, setText } from "../../../base/dom/dom";
import { Words } from "../../../base/words/design-diagram";
import type { Point } from "../description";
import { grown, holds } from "./geometry";
import { svg } from "./icons";
import type { Item, Menu } from "./menu";
import { byArrow } from "./offer-groups";
import { pathOf, route } from "./routes";
import type { Scene } from "./scene";

const mostLikely = 4;

/** The offers between two boxes, those from a to b first. A proxy also stands for the service behind it. */
export function offersBetween(d: DesignDescription, a: string, b: string): DesignOffer[] {
  const behind = d.components.some((c) => c.name === b && c.role === "proxy") ? d.connections.filter((c) => c.from === b).map((c) => c.to) : [];
  return [...d.offers.filter((o) => o.from === a && (o.to === b || behind.includes(o.to))), ...d.offers.filter((o) => a !== b && o.from === b && o.to === a)];
}

const hows = (offers: readonly DesignOffer[]): string => [...new Set(offers.map((o) => o.gesture.split(" ")[3]))].join(", ");

const runsCode = (c: DesignComponent): boolean => c.role === "service" || c.role === "job";

function whyNot(d: DesignDescription, a: DesignComponent, b: DesignComponent): string {
  const visitors = [a, b].find((c) => c.role === "visitors"), other = visitors === a ? b : a;
  if (d.connections.some((c) => [c.to, c.via].some((to) => (c.from === a.name && to === b.name) || (c.from === b.name && to === a.name)))) return Words.alreadyConnected;
  if (visitors && other.role === "proxy") return Words.emptyProxy(other.name);
  if (visitors && other.role !== "service") return Words.onlyServices(visitors.name, other.name);
  if (visitors) return Words.needsRoute(visitors.name);
  return runsCode(a) || runsCode(b) ? Words.noReadyWay : Words.needsService(a.name, b.name);
}

export class Connector {
  /** The box that a connection is being made from, or "". */
  readonly from = signal("");
  readonly #draft = svg("path", { class: "draft" });
  readonly #prompt = h("span", { role: "status" });
  #over = "";

  constructor(private readonly root: HTMLElement, private readonly scene: Scene, private readonly menu: Menu) {
    const cancel = (): void => {
      this.cancel();
      scene.focus();
    };
    const banner = h("div", { class: "banner" }, this.#prompt, h("button", { type: "button", class: "ql-b", click: cancel }, Words.cancel));
    root.append(banner);
    scene.wires.append(this.#draft);
    effect(() => {
      const from = this.from.value, d = scene.workspace.design.description.value;
      root.classList.toggle("connecting", from !== "");
      for (const [name, card] of scene.cards) card.classList.toggle("unfit", Boolean(d && from) && name !== from && !(d && offersBetween(d, from, name).length));
    });
    scene.workspace.design.listeners.add(() => this.cancel());
  }

  /** Waits for a second box to be pressed. */
  ask(from: string): void {
    this.from.value = from;
    setText(this.#prompt, Words.chooseSecond(from));
    this.scene.focus();
  }

  /** Draws the dashed arrow to a point, or to the box there. Returns that box's name, or "". */
  stretch(to: Point): string {
    const { scene } = this, from = this.from.peek(), places = scene.places.peek(), source = places.get(from);
    const over = [...places].find(([name, r]) => name !== from && scene.box(name) && holds(grown(r, 10), to))?.[0] ?? "";
    if (!source || (over && over === this.#over)) return over;
    this.#aim(over);
    const across = Math.abs(to.x - source.x) / source.w > Math.abs(to.y - source.y) / source.h;
    const start = across ? { x: source.x + (Math.sign(to.x - source.x) * source.w) / 2, y: source.y } : { x: source.x, y: source.y + (Math.sign(to.y - source.y) * source.h) / 2 };
    const snapped = over && route(places, [{ id: "", from, to: over, label: source }]).get("");
    this.#draft.setAttribute("d", holds(source, to) ? "" : pathOf(snapped || [start, to]));
    return over;
  }

  cancel(): void {
    this.from.value = "";
    this.#aim("");
    this.#draft.removeAttribute("d");
    setText(this.#prompt, "");
  }

  /** Offers the ways to connect to a box. pin: keep the boxes where they are, as someone who drags an arrow expects. */
  finish(to: string, pin = false): void {
    const { scene } = this, d = scene.workspace.design.description.peek(), a = scene.box(this.from.peek())?.component, b = scene.box(to)?.component;
    this.cancel();
    if (!d || !a || !b || a === b) return;
    const offers = offersBetween(d, a.name, b.name), [first] = offers;
    const title = first ? Words.howUsed(first.from, first.to) : Words.cannotConnect(a.name, b.name), author = [a, b].find(runsCode) ?? a;
    this.#open(to, title, [...offers.map((o) => this.item(o, pin)), this.#byHand(author)], first ? "" : whyNot(d, a, b), a.name);
  }

  /** Offers a box's likeliest connections. quietly: open nothing if there are none. */
  suggest(name: string, quietly = false): void {
    const { scene } = this, box = scene.box(name)?.component;
    const offers = scene.workspace.design.description.peek()?.offers.filter((o) => o.from === name || o.to === name) ?? [];
    if (!box || (quietly && !offers.length)) return;
    const show = (items: Item[]): void => this.#open(name, Words.connectBox(name), items, offers.length ? Words.orDrag : Words.nothingToConnect);
    const items = (some: DesignOffer[]): Item[] => some.map((o) => this.item(o)), groups = byArrow(offers);
    // With several arrows to choose from, the arrow comes first, so that no menu mixes two services' options.
    const arrows = groups.flatMap((g): Item[] => {
      const label = Words.arrowBetween(g.from, g.to), go = (): void => this.#open(name, label, [...items(g.offers), back], "");
      return g.offers.length === 1 ? items(g.offers) : [{ label, aside: Words.ways(g.offers.length), help: hows(g.offers), go }];
    });
    const showAll = (): void => show([...(groups.length > 1 ? arrows : items(offers)), this.#byHand(box)]);
    const back: Item = { label: Words.otherArrows, go: showAll };
    const more = { label: Words.moreWays(offers.length - mostLikely), help: hows(offers.slice(mostLikely)), go: showAll };
    show(offers.length > mostLikely + 1 ? [...items(offers.slice(0, mostLikely)), more] : [...items(offers), this.#byHand(box)]);
  }

  item(offer: DesignOffer, pin = false): Item {
    const { scene } = this, suffix = ` (${offer.handler})`;
    const connect = async (): Promise<void> => {
      const before = new Set(scene.shapes.peek().arrows.map((a) => a.id));
      if ((await scene.workspace.edit(...(pin ? scene.pinning() : []), offer.gesture)) === undefined) return;
      const added = scene.shapes.peek().arrows.find((a) => !before.has(a.id));
      if (added && !scene.workspace.narrow.peek()) scene.select({ kind: "arrow", id: added.id });
      else scene.select(undefined);
    };
    const label = offer.title.endsWith(suffix) ? offer.title.slice(0, -suffix.length) : offer.title;
    return { label, aside: offer.handler, help: offer.help, gesture: offer.gesture, go: () => void connect() };
  }

  #byHand({ line }: DesignComponent): Item {
    return { label: Words.writeIt, go: () => void this.root.dispatchEvent(new CustomEvent("design-show-text", { bubbles: true, detail: { line } })) };
  }

  /** other: the box at the connection's other end. */
  #open(beside: string, title: string, items: readonly Item[], explanation: string, other = ""): void {
    const { camera, places } = this.scene, rect = places.peek().get(beside), otherRect = places.peek().get(other);
    if (!rect) return;
    camera.reveal(rect);
    this.menu.open(camera.toScreen(rect), title, items, explanation, otherRect && [camera.toScreen(otherRect)]);
  }

  #aim(name: string): void {
    this.scene.cards.get(this.#over)?.classList.remove("aimed");
    this.scene.cards.get((this.#over = name))?.classList.add("aimed");
  }
}
