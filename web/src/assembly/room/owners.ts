// Labels each node with its owner's name in the projector view, placing the label where it overlaps the least.

import { textWidth } from "../../drawing/draw/measure";
import type { Place } from "../../drawing/draw/places";
import { outsideBy, overlap, type Box } from "../../drawing/draw/room";
import { Keyed, make, moveTo, set, setText } from "../../drawing/draw/svg";
import type { StageView } from "../../drawing/stage/stage-view";

/** Font size in px. Must match room-player.css. */
const SIZE = 14.5;
const HEIGHT = 18;
/** Maximum label width, in px. */
const maxWidth = 130;
/** On a card's top border: the distance from its left edge, and the room to leave at its right for a flag such as "crashed". */
const inset = 8, flagWidth = 64;
/** Cost advantage of a label's current position. It keeps labels from jumping, which would make them unreadable. */
const hysteresis = 40;

type Disc = Pick<Place, "x" | "y" | "r">;

class Name {
  readonly root = make("text", "owner t-b halo", { "text-anchor": "middle" });
  /** Index of the chosen candidate position; -1 before the first draw. */
  at = -1;
}

export class Owners {
  readonly root = make("g");
  readonly #names = new Keyed(this.root, () => new Name());

  /** Draws the labels, avoiding the boxes in taken and appending their own boxes to it. */
  draw(owners: ReadonlyMap<string, string>, { places, height }: { places: ReadonlyMap<string, Disc>; height: number }, width: number, taken: Box[]): void {
    for (const [id, name] of owners) {
      const place = places.get(id);
      if (!place) continue;
      const label = truncate(name, maxWidth), mark = this.#names.take(id), w = textWidth(label, SIZE, true) + 4, boxes = candidateBoxes(place, w);
      const costs = boxes.map((box, i) => taken.reduce((sum, t) => sum + overlap(t, box), outsideBy(box, width, height) * 40 + i - (i === mark.at ? hysteresis : 0)));
      mark.at = costs.indexOf(Math.min(...costs));
      const box = boxes[mark.at] as Box;
      moveTo(mark.root, (box.x0 + box.x1) / 2, box.y1 - 4);
      set(mark.root, "data-node", id);
      setText(mark.root, label);
      taken.push(box);
    }
    this.#names.sweep();
  }

  /** Draws each label on the top border of its node's card, or above a node that is too small to have one. */
  drawOnStage(owners: ReadonlyMap<string, string>, stage: StageView): void {
    if (stage.root.nextSibling !== this.root) stage.root.after(this.root);
    const places = new Map<string, Disc>();
    for (const [id, name] of owners) {
      const box = stage.boxOf(id);
      if (box?.large) places.set(id, { x: box.x + box.w / 2, y: box.y + box.h / 2, r: box.w / 2 });
      if (!box || box.large) continue;
      const round = box.kind === "disc" || box.kind === "dot", mark = this.#names.take(id);
      const label = truncate(name, round ? maxWidth : Math.min(maxWidth, Math.max(box.w / 2, box.w - flagWidth) - inset));
      moveTo(mark.root, round ? box.x + box.w / 2 : box.x + inset + textWidth(label, SIZE, true) / 2, box.y + (round ? -5 : 3));
      set(mark.root, "data-node", id);
      setText(mark.root, label);
    }
    // Large discs have labels around them, so these names look for room as they do among circles.
    const taken = places.size ? stage.taken().map(({ x, y, w, h }): Box => ({ x0: x, y0: y, x1: x + w, y1: y + h })) : [];
    this.draw(owners, { places, height: stage.height }, Infinity, taken);
  }
}

/** Returns candidate label boxes in order of preference: above the node, below it, beside it, then further away. */
function candidateBoxes({ x, y, r }: Disc, w: number): Box[] {
  const at = (cx: number, cy: number): Box => ({ x0: cx - w / 2, y0: cy - HEIGHT / 2, x1: cx + w / 2, y1: cy + HEIGHT / 2 }), near = r + 10 + HEIGHT / 2, beside = r + 14 + w / 2;
  return [0, 16, 32, 48].flatMap((off) => [
    at(x, y - near - off), at(x, y + near + off),
    ...[-0.5, 0.5].flatMap((part) => [at(x + w * part, y - near - off), at(x + w * part, y + near + off)]),
    at(x - beside - off, y), at(x + beside + off, y), at(x - beside, y - near / 2 - off), at(x + beside, y - near / 2 - off), at(x - beside, y + near / 2 + off), at(x + beside, y + near / 2 + off),
  ]);
}

/** Truncates a name to a width with an ellipsis. */
function truncate(name: string, width: number): string {
  const letters = Array.from(name);
  let n = letters.length;
  const text = (): string => (n < letters.length ? `${letters.slice(0, n).join("").trimEnd()}…` : name);
  while (n > 1 && textWidth(text(), SIZE, true) > width) n--;
  return text();
}
