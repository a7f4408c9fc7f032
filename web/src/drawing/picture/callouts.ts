// Draws callouts: numbered discs on the picture, at the places that the steps of an explanation refer to. It loads when there are any.

import type { StageView } from "../stage/stage-view";
import type { Plan } from "../draw/places";
import { around, outsideBy, overlap, type Box } from "../draw/room";
import type { Callout } from "../../model/view/scene";
import { make, r1 } from "../draw/svg";

const radius = 9, pitch = 2 * radius + 3;

interface Point {
  x: number;
  y: number;
  /** It is known to be empty, although it lies within a card. */
  empty?: boolean;
  /** How far to the right of x the disc is drawn. */
  shift?: number;
}

/** Where the discs for one end may go. */
interface Target {
  places: Point[];
  outline?: Box;
  /** A round node. A disc that doesn't touch it gets a line to it. */
  circle?: Point & { r: number };
}

/** Places for a disc around a circle, from the top right, and then further out. */
function aroundCircle({ x, y }: Point, r: number): Target {
  const places = [0, 1, 2].flatMap((ring) => [1, 2, 0, 3, -1, -2, 4, -3, 1.5, 0.5, 2.5, -0.5, -1.5, 3.5, -2.5].map((eighth) => {
    const angle = (eighth * Math.PI) / 4, d = r + radius - 1 + ring * pitch;
    return { x: x + d * Math.sin(angle), y: y - d * Math.cos(angle) };
  }));
  return { places, circle: { x, y, r } };
}

/** The line from a disc to its node, if they are apart. */
function leader({ x, y }: Point, circle: Target["circle"]): Element[] {
  const d = circle ? Math.hypot(circle.x - x, circle.y - y) : 0;
  if (!circle || d <= circle.r + radius) return [];
  const part = 1 - circle.r / d;
  return [make("path", "callout-line", { d: `M${r1(x)} ${r1(y)}l${r1((circle.x - x) * part)} ${r1((circle.y - y) * part)}` })];
}

/** Places for a disc on the sides of a box, where it has no text, from the height y on. */
function onBorder(box: Box, y: number): Point[] {
  const sides = [box.x1 + 2, box.x0 - 2];
  return [0, 1, -1, 2, -2, 3, 4].flatMap((step) => sides.map((x) => ({ x, y: y + step * pitch }))).filter((p) => p.y >= box.y0 - 1 && p.y <= box.y1 + radius);
}

/** Moves a place on a card's side towards the card, if a disc there would bridge the gap to the next one. */
function awayFromNeighbors(p: Point, card: Box, taken: readonly Box[]): Point {
  const outward = p.x > card.x1 ? 1 : -1;
  return covered(around(p.x + outward * 2 * radius, p.y, radius), taken) ? { ...p, shift: -outward * 4 } : p;
}

/** Places on the top and bottom of a box whose sides it shares with its neighbors, from the right. */
function onEnds({ x0, y0, x1, y1 }: Box): Point[] {
  return [y0 - 5, y1 + 5].flatMap((y) => [0, 1, 2, 3].map((i) => ({ x: x1 - radius - 5 - i * pitch, y }))).filter((p) => p.x > x0 + radius);
}

export class Callouts {
  readonly root = make("g", "callouts");
  #drawn = "";

  /** Draws them beside nodes that are circles, or at a map's regions. */
  onCircles(callouts: readonly Callout[], { places, regions, height }: Plan, width: number, taken: Box[]): void {
    this.#draw(callouts, width, height, taken, (at) => {
      const id = at.replace(/^@(Zone )?|[/#].*/g, ""), node = places.get(id), region = regions?.find((r) => r.name === id || r.nodes.includes(id));
      return node ? aroundCircle(node, node.r + 9) : region && { places: onBorder(region, region.y0) };
    });
  }

  /** Draws them on a stage. A row or a part that is not shown falls back to its card or its node. */
  onStage(callouts: readonly Callout[], stage: StageView, width: number): void {
    const taken = stage.taken().map(({ x, y, w, h }): Box => ({ x0: x, y0: y, x1: x + w, y1: y + h }));
    this.#draw(callouts, width, stage.height, taken, (at) => {
      const b = stage.boxOf(at.replace(/#.*/, "")) ?? stage.boxOf(at.replace(/[/#].*/, "")), line = stage.lineAt(at);
      if (!b) return undefined;
      // Dots leave no free room between them, so the disc touches its own and may cover part of a neighbor.
      if (b.kind === "dot") return { places: [1, 0].flatMap((dx) => [0, 1].map((dy) => ({ x: b.x + dx * b.w, y: b.y + dy * b.h, empty: true }))) };
      if (b.kind === "disc") return aroundCircle({ x: b.x + b.w / 2, y: b.y + b.h / 2 }, b.w / 2 + (b.large ? 9 : 0));
      const box = { x0: b.x, y0: b.y, x1: b.x + b.w, y1: b.y + b.h };
      const border = (y: number): Point[] => (b.slim ? onEnds(box) : onBorder(box, y).map((p) => awayFromNeighbors(p, box, taken)));
      if (!line) return { places: border(b.y), outline: box };
      // A row that is empty up to the card's padding has room there too.
      const { y, gap: [from = 0, to = 0] } = line, last = to > box.x1 - 2 * radius ? box.x1 - 2 : to - radius;
      const inLine = [0, 1, 2].map((i) => ({ x: from + radius + 2 + i * pitch, y, empty: true })).filter((p) => p.x < last);
      return { places: [...inLine, ...border(y)], outline: { x0: box.x0 + 4, y0: y - 13, x1: box.x1 - 4, y1: y + 13 + line.depth } };
    });
  }

  /** Puts each disc at the first of its places that covers the least, and adds it to taken. */
  #draw(callouts: readonly Callout[], width: number, height: number, taken: Box[], find: (at: string) => Target | undefined): void {
    const discs: Box[] = [], placed = callouts.flatMap(({ label, at, lit }) => {
      const { places = [], outline, circle } = find(at) ?? {}, boxes = places.map((p) => around(p.x, p.y, radius));
      // The square around a round node is no obstacle to its own discs.
      const others = circle ? taken.filter((t) => Math.hypot((t.x0 + t.x1) / 2 - circle.x, (t.y0 + t.y1) / 2 - circle.y) > 2) : taken;
      // A disc may reach into the margins at the figure's sides, but it must not cover another.
      const costs = boxes.map((box, i) => i / 4 + 30 * outsideBy({ ...box, x0: box.x0 + pitch / 2 + 1, x1: box.x1 - pitch / 2 - 1 }, width, height) + (places[i]?.empty ? 0 : covered(box, others)) + 9 * covered(box, discs));
      const best = costs.indexOf(Math.min(...costs)), box = boxes[best];
      return box && discs.push(box) ? [{ label, at, lit, outline, circle, ...(places[best] as Point) }] : [];
    });
    taken.push(...discs);
    const key = JSON.stringify(placed);
    if (key === this.#drawn) return;
    this.#drawn = key;
    const outlines = placed.flatMap(({ lit, outline: o }) => (lit && o ? [make("rect", "sel", { x: r1(o.x0), y: r1(o.y0), width: r1(o.x1 - o.x0), height: r1(o.y1 - o.y0), rx: 3 })] : []));
    const dimmed = placed.some((p) => p.lit);
    this.root.replaceChildren(...outlines, ...placed.flatMap((p) => leader(p, p.circle)), ...placed.map(({ label, at, lit, x, y, shift = 0 }) => {
      const g = make("g", `callout${lit ? " is-lit" : dimmed ? " is-dim" : ""}`, { "transform": `translate(${r1(x + shift)} ${r1(y)})`, "data-at": at });
      g.append(make("circle", "", { r: lit ? radius + 1 : radius }), Object.assign(make("text", `${label.length > 1 ? "t-xs" : "t-s"} t-b`, { "y": 4, "text-anchor": "middle" }), { textContent: label }));
      return g;
    }));
  }
}

const covered = (box: Box, all: readonly Box[]): number => all.reduce((total, other) => total + overlap(box, other), 0);
