// Routes links at right angles around the cards. Each route is independent of the others, so one that appears moves nothing, and routes
// that share an end share a trunk.

import type { Box, Lane, Layout } from "./box";
import { around, center, clamp, contains, distance, overlaps, type Point, type Rect } from "./geometry";

/** One end of a route. y pins it to a line of the card. */
export interface RouteEnd {
  box: Box;
  y?: number | undefined;
}

/** Where a route leaves a box, and the point in a lane that it reaches from there. */
interface Exit {
  port: Point;
  stub: Point;
  cost: number;
}

const bendCost = 24, crossingCost = 2000, frameCost = 150;

export const isMember = ({ kind }: Box): boolean => kind === "tile" || kind === "dot" || kind === "disc";

/** Removes the points at which a path doesn't turn. Returns undefined if it doubles back. */
function simplify(points: readonly Point[]): Point[] | undefined {
  const kept: Point[] = [];
  for (const p of points) {
    const a = kept.at(-2), b = kept.at(-1);
    if (b && distance(b, p) < 0.1) continue;
    if (a && b && ((a.x === b.x && b.x === p.x) || (a.y === b.y && b.y === p.y))) {
      if (distance(a, p) < distance(a, b) + distance(b, p) - 0.1) return undefined;
      kept.pop();
    }
    kept.push(p);
  }
  return kept;
}

export class Router {
  readonly #boxes: Box[];
  readonly #routes = new Map<string, Point[]>();

  constructor(private readonly layout: Layout) {
    this.#boxes = [...layout.boxes.values()].filter((b) => !isMember(b) && !b.heading);
  }

  /** The cheapest route between two boxes. A peer route prefers the right side, near the top, where no other links end. */
  route(a: RouteEnd, b: RouteEnd, peer: boolean): Point[] {
    const key = [a.box.x, a.box.y, a.y, b.box.x, b.box.y, b.y, peer].join();
    let route = this.#routes.get(key);
    if (!route) this.#routes.set(key, (route = this.#search(a, b, peer)));
    return route;
  }

  #search(a: RouteEnd, b: RouteEnd, peer: boolean): Point[] {
    const { rows, narrow, packing } = this.layout, close = packing ? a.box.slim && b.box.slim : narrow;
    if (rows && close && a.box.y === b.box.y) return beneath(a.box, b.box);
    // The end with fewer neighbors picks the lane, so that its links fan out from one trunk.
    const shift = peer ? 0 : 8 * (a.box.slots <= b.box.slots ? a.box.slot : b.box.slot);
    const positions = (lanes: readonly Lane[]): number[] => [...new Set(lanes.map((l) => Math.round(l.at + (l.play > 0 ? clamp(shift, -l.play, l.play) : 0))))];
    const xs = positions(this.layout.xs), ys = positions(this.layout.ys).filter((y) => y > 1 && y < this.layout.bottom - 1);
    const obstacles = this.#obstacles(a.box, b.box);
    let best: Point[] = [center(a.box), center(b.box)], least = Infinity;
    const offer = (points: Point[], extra: number): void => {
      let cost = extra;
      for (let i = 1; i < points.length; i++) cost += distance(points[i - 1] as Point, points[i] as Point);
      const path = cost < least ? simplify(points) : undefined;
      if (!path || path.length < 2) return;
      cost += bendCost * (path.length - 2);
      for (let i = 1; i < path.length && cost < least; i++) {
        const leg = around(path[i - 1] as Point, path[i] as Point, 0);
        for (const [rect, price] of obstacles) if (overlaps(leg, rect)) cost += price;
        // A turn in the padding of a group belongs to the links inside it.
        if (!peer && i > 1 && this.#boxes.some((g) => g.kind === "group" && contains(g, path[i - 1] as Point))) cost += 4;
      }
      if (cost < least) [best, least] = [path, cost];
    };
    const line = straight(a, b);
    if (line) offer(line, -bendCost);
    const ends = this.#exits(b, a.box, xs, ys, peer);
    for (const from of this.#exits(a, b.box, xs, ys, peer)) {
      for (const to of ends) {
        const s = from.stub, t = to.stub, extra = from.cost + to.cost;
        if (extra + Math.abs(from.port.x - to.port.x) + Math.abs(from.port.y - to.port.y) >= least) continue;
        for (const y of [s.y, t.y, ...ys]) offer([from.port, s, { x: s.x, y }, { x: t.x, y }, t, to.port], extra);
        for (const x of xs) offer([from.port, s, { x, y: s.y }, { x, y: t.y }, t, to.port], extra);
      }
    }
    return best;
  }

  /** What a route between a and b must avoid, with the price of crossing each. */
  #obstacles(a: Box, b: Box): [Rect, number][] {
    const all = this.layout.titles.map((t): [Rect, number] => [t, frameCost]);
    for (const box of this.#boxes) {
      const own = box === a || box === b, margin = own ? -1 : 3, solid = own || box.kind === "card" || box.kind === "ring" || box.kind === "crowd";
      if (!own && (contains(box, center(a)) || contains(box, center(b)))) continue;
      all.push([{ x: box.x - margin, y: box.y - margin, w: box.w + 2 * margin, h: box.h + 2 * margin }, solid ? crossingCost : this.layout.narrow ? 0 : frameCost]);
    }
    return all;
  }

  #exits({ box, y: line }: RouteEnd, other: Box, xs: readonly number[], ys: readonly number[], peer: boolean): Exit[] {
    const { narrow, rows } = this.layout, exits: Exit[] = [];
    // A link leaves a very wide card of a diagram at the near end, so that it crosses none of those that go straight down.
    const x = Math.round(rows && box.w > 400 ? clamp(center(other).x, box.x + 24, box.x + box.w - 24) : center(box).x), y = line ?? Math.round(peer ? box.y + 15 : center(box).y);
    const pinned = narrow && box.kind === "card" && (line !== undefined || box.w > this.layout.width * 0.6);
    const nearest = (lanes: readonly number[], edge: number, side: number): number[] => lanes.filter((at) => (at - edge) * side > 3).sort((p, q) => (p - q) * side).slice(0, 2);
    for (const side of [-1, 1]) {
      const edgeX = side < 0 ? box.x : box.x + box.w, edgeY = side < 0 ? box.y : box.y + box.h, above = other.y + other.h < box.y || box.y + box.h < other.y;
      // On a phone, links come in on the left and leave on the right, so that the two gutters share the load.
      const lean = peer ? -side * 10 : pinned ? (other.y < box.y ? side : -side) * 150 + 150 : 0;
      // Between rows, links leave and arrive vertically.
      for (const at of nearest(xs, edgeX, side)) exits.push({ port: { x: edgeX, y }, stub: { x: at, y }, cost: (rows && !narrow && above && !box.aside ? 400 : 10) + lean + (narrow && !peer && !pinned ? (Math.abs(at - edgeX) < 9 ? 250 : 50) : 0) });
      if (line === undefined) for (const at of nearest(ys, edgeY, side)) exits.push({ port: { x, y: edgeY }, stub: { x, y: at }, cost: pinned ? 90 : narrow ? 10 : above ? 70 : 40 });
    }
    return exits;
  }
}

/** On a phone a diagram's cards stand close together, so a link within a row loops beneath them. One that passes a card runs lower. */
function beneath(a: Box, b: Box): Point[] {
  const side = Math.sign(b.x - a.x), near = Math.abs(a.slot - b.slot) < 2, shift = near ? 0.12 : 0, y = a.y + a.h + (near ? 12 : 16);
  const from = Math.round(center(a).x + side * shift * a.w), to = Math.round(center(b).x - side * shift * b.w);
  return [{ x: from, y: a.y + a.h }, { x: from, y }, { x: to, y }, { x: to, y: b.y + b.h }];
}

/** A straight line between two boxes that face each other, at the middle of the smaller one. */
function straight(a: RouteEnd, b: RouteEnd): Point[] | undefined {
  const p = a.box, q = b.box, within = (at: number, from: number, size: number): boolean => at >= from + Math.min(10, size / 4) && at <= from + size - Math.min(10, size / 4);
  const y = a.y ?? b.y ?? Math.round(center(p.h < q.h ? p : q).y), x = Math.round(center(p.w < q.w ? p : q).x), pinned = a.y !== undefined || b.y !== undefined;
  if (within(y, p.y, p.h) && within(y, q.y, q.h) && (b.y ?? y) === y) return p.x < q.x ? [{ x: p.x + p.w, y }, { x: q.x, y }] : [{ x: p.x, y }, { x: q.x + q.w, y }];
  if (!pinned && within(x, p.x, p.w) && within(x, q.x, q.w)) return p.y < q.y ? [{ x, y: p.y + p.h }, { x, y: q.y }] : [{ x, y: p.y }, { x, y: q.y + q.h }];
  return undefined;
}
