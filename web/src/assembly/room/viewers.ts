// Shows on the stage which nodes other people have selected: their avatars and "viewing", beside the node. It measures the labels that
// are drawn, so it works with every kind of picture.

import type { Surface } from "../../figure/surface";
import { placeOn } from "../../base/dom/coordinates";
import { fill, h } from "../../base/dom/dom";
import { textWidth } from "../../drawing/draw/measure";
import { overlap, type Box, type Stroke } from "../../drawing/draw/room";
import * as Say from "../../base/words/presence";
import { Words } from "../../base/words/presence";
import { avatar, moreAvatars } from "./avatar";
import { placeBadge, type Size } from "./badge-place";
import type { Person } from "../../clients/room-client/model";

/** Measuring forces a layout, so badges are placed at most this often, in ms. */
const placeIntervalMs = 300;
/** In px. They match room-presence.css. */
const avatarSize = 22, smallAvatarSize = 16, avatarStep = 21, fontSize = 12.5;
/** A badge shows at most this many avatars. With more people, the last is a count. */
const maxAvatars = 3;
/** In a larger cluster, links are too many to avoid. */
const maxNodesForLinks = 16;
/** A node is crowded if another is this near, in px. */
const crowdedWithin = 16;

interface Form extends Size {
  readonly worded?: boolean;
  readonly small?: boolean;
  content(): HTMLElement[];
}

/** The forms that a badge can take, largest first. */
function formsOf(people: readonly Person[]): Form[] {
  const shown = people.slice(0, people.length > maxAvatars ? maxAvatars - 1 : maxAvatars), more = people.length - shown.length;
  const avatars = (): HTMLElement[] => [...shown.map((p) => avatar(p)), ...(more ? [moreAvatars(more)] : [])];
  // Initials of three or four characters widen their avatar.
  const extra = (tag: string): number => 7 * Math.max(0, tag.length - 2);
  const w = avatarSize + avatarStep * (Math.min(people.length, maxAvatars) - 1) + shown.reduce((sum, p) => sum + extra(p.tag), extra(`+${more}`));
  const [only] = people.length === 1 ? people : [];
  return [
    { w: w + textWidth(Words.viewing, fontSize) + 8, h: avatarSize, worded: true, content: () => [...avatars(), h("span", {}, Words.viewing)] },
    { w, h: avatarSize, content: avatars },
    { w: smallAvatarSize + 2 + extra(only?.tag ?? `+${people.length}`), h: smallAvatarSize, small: true, content: () => [only ? avatar(only) : moreAvatars(people.length)] },
  ];
}

export class Viewers {
  readonly element = h("div", { class: "viewers" });
  #people: readonly Person[] = [];
  #nodes: readonly string[] = [];
  #timer: ReturnType<typeof setTimeout> | undefined;
  #placedAt = -Infinity;
  #drawn = "";
  /** Where each node's badge is. */
  #boxes = new Map<string, Box>();

  constructor(private readonly surface: Surface) {}

  /** people: those whose selections to show. nodes: the IDs of all nodes. */
  update(people: readonly Person[], nodes: readonly string[]): void {
    [this.#people, this.#nodes] = [people, nodes];
    if (!this.#timer && (people.length || this.#drawn)) this.#timer = setTimeout(() => this.#place(), this.#placedAt + placeIntervalMs - performance.now());
  }

  #place(): void {
    [this.#timer, this.#placedAt] = [undefined, performance.now()];
    const { svg, drawing } = this.surface, { clientWidth: width, clientHeight: height } = svg, selected = new Map<string, Person[]>();
    for (const person of this.#people) if (person.on) selected.set(person.on, [...(selected.get(person.on) ?? []), person]);
    const labels = selected.size ? labelsOf(svg) : [], links = selected.size && this.#nodes.length <= maxNodesForLinks ? linksOf(drawing) : [];
    const badges = [...selected].flatMap(([id, people]) => {
      const node = this.#boxOf(id);
      if (!node) return [];
      const nodes = this.#nodes.flatMap((other) => (other === id ? [] : (this.#boxOf(other) ?? [])));
      // Among small nodes, the word would reach a neighbor and seem to be about that one.
      const near = { x0: node.x0 - crowdedWithin, y0: node.y0 - crowdedWithin, x1: node.x1 + crowdedWithin, y1: node.y1 + crowdedWithin };
      const forms = formsOf(people).filter((f) => !f.worded || f.w < node.x1 - node.x0 || !nodes.some((n) => overlap(n, near)));
      const place = placeBadge(node, node.round, forms, { width, height, labels, nodes, links, current: this.#boxes.get(id) }), form = place && forms[place.size];
      if (!place || !form) return [];
      labels.push(place.box);
      return [{ id, form, box: place.box, leftward: place.box.x0 < node.x0, text: Say.areViewing(people.map((p) => p.name), id) }];
    });
    this.#boxes = new Map(badges.map(({ id, box }) => [id, box]));
    const { x, y } = placeOn(svg, this.element.getBoundingClientRect()), key = badges.length ? JSON.stringify([badges, Math.round(x), Math.round(y)]) : "";
    if (key === this.#drawn) return;
    this.#drawn = key;
    fill(this.element, ...badges.map(({ form, box, leftward, text }) => {
      const badge = h("div", { "class": form.small ? "tight" : leftward ? "leftward" : undefined, "role": "img", "aria-label": text }, ...form.content());
      badge.style.translate = `${Math.round(box.x0 - x)}px ${Math.round(box.y0 - y)}px`;
      return badge;
    }));
  }

  #boxOf(id: string): (Box & { round: boolean }) | undefined {
    const box = this.surface.drawing.boxOf(id);
    if (!box) return undefined;
    // A circle or a large disc has its timer's ring around it.
    const ring = !box.kind || box.large ? 5 : 0;
    return { x0: box.x - ring, y0: box.y - ring, x1: box.x + box.w + ring, y1: box.y + box.h + ring, round: ring > 0 || /^(disc|dot)$/.test(box.kind ?? "") };
  }
}

/** The boxes of a picture's text, except that of messages, which move. */
function labelsOf(svg: SVGSVGElement): Box[] {
  return [...svg.querySelectorAll("text:not(.traffic *)")].map((text) => text.getBoundingClientRect()).filter((r) => r.width > 0).map((r) => {
    const from = placeOn(svg, r), to = placeOn(svg, { x: r.right, y: r.bottom });
    // A text's box includes its leading.
    return { x0: from.x - 1, y0: from.y + 2, x1: to.x + 1, y1: to.y - 2 };
  });
}

/** The straight pieces of a picture's links. */
function linksOf(drawing: Surface["drawing"]): Stroke[] {
  return drawing.linked().flatMap(([a, b]) => drawing.pathOf(a, b).flatMap((from, i, path) => {
    const to = path[i + 1];
    return to ? [{ x0: from.x, y0: from.y, x1: to.x, y1: to.y }] : [];
  }));
}
