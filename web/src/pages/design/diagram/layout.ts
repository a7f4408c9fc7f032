// Finds positions for the boxes that have none. Dagre orders them by the flow of requests; a flow too long for the window is folded into a grid.

import { Graph, layout } from "@dagrejs/dagre";
import type { Point } from "../description";
import { bounds, cheapest, clamp, grown, overlap, snap, step, type Rect, type Size } from "./geometry";
import type { Link, Shape } from "./shapes";

export type Places = Map<string, Rect>;

const rowGap = 60, framePadding = 14;
const rectAt = ({ w, h }: Size, p: Point): Rect => ({ x: snap(p.x), y: snap(p.y), w, h });

/** How much a layout must shrink to fit. */
export function scaleToFit(places: Places, view: Size): number {
  const all = bounds(places.values());
  return Math.min(1, view.w / all.w, view.h / all.h);
}

function layered(shapes: readonly Shape[], links: readonly Link[], rankdir: "LR" | "TB", gap: number): Places {
  const graph = new Graph(), across = rankdir === "LR";
  graph.setGraph({ rankdir, ranksep: across ? gap : rowGap + step, nodesep: across ? rowGap - step : gap - step });
  // Dagre keeps nodes in plain objects, where a name such as "constructor" is taken.
  for (const s of shapes) graph.setNode(`.${s.name}`, { width: s.w, height: s.h });
  for (const l of links) if (l.from !== l.to) graph.setEdge(`.${l.from}`, `.${l.to}`, {});
  layout(graph);
  return new Map(shapes.map((s) => [s.name, rectAt(s, graph.node(`.${s.name}`) as Point)]));
}

/** Winds the boxes through a grid in their order, then swaps cells for as long as that shortens the arrows and keeps regions together. */
function folded(ordered: readonly Shape[], links: readonly Link[], columns: number, gap: number): Places {
  const rows = Math.ceil(ordered.length / columns), index = new Map(ordered.map((s, i) => [s.name, i]));
  const cells = Array.from({ length: rows * columns }, (_, i): Point => {
    const y = Math.floor(i / columns);
    return { x: y % 2 ? columns - 1 - (i % columns) : i % columns, y };
  });
  const cell = (i: number): Point => cells[i] ?? { x: 0, y: 0 };
  const pairs = links.map((l) => [index.get(l.from) ?? 0, index.get(l.to) ?? 0] as const);
  const regions = [...new Set(ordered.map((s) => s.region))].filter(Boolean);
  const cost = (): number => {
    let sum = 0;
    for (const [from, to] of pairs) {
      const dx = cell(to).x - cell(from).x, dy = cell(to).y - cell(from).y, far = Math.abs(dx) + Math.abs(dy);
      sum += far + (far > 1 ? (dx && dy ? 0.5 : 1.5) : 0) + (dx < 0 ? 0.2 : 0) + (dy < 0 ? 0.4 : 0);
    }
    for (const region of regions) {
      const frame = bounds(ordered.flatMap((s, i) => (s.region === region ? [{ ...cell(i), w: 1, h: 1 }] : [])));
      for (const [i, s] of ordered.entries()) if (s.region !== region) sum += 4 * overlap(frame, { ...cell(i), w: 1, h: 1 });
    }
    return sum;
  };
  const swap = (a: number, b: number): void => void ([cells[a], cells[b]] = [cell(b), cell(a)]);
  let now = cost(), lowest = now, best = [...cells];
  // Threshold accepting: early rounds take slightly worse swaps too, to get out of local minima. The first box stays at the top left.
  for (const tolerance of [0, 0, 3, 2, 2, 1.5, 1, 1, 0.5, 0.5, 0, 0]) {
    for (let a = 1; a < ordered.length; a++) {
      for (let b = a + 1; b < cells.length; b++) {
        swap(a, b);
        const next = cost();
        if (next < now + tolerance - 1e-6) now = next;
        else swap(a, b);
        if (now < lowest - 1e-6) [lowest, best] = [now, [...cells]];
      }
    }
  }
  cells.splice(0, cells.length, ...best);
  const centers = (count: number, axis: "x" | "y", side: "w" | "h", between: number): number[] => {
    let edge = 0;
    return Array.from({ length: count }, (_, n) => {
      const size = Math.max(0, ...ordered.filter((_s, i) => cell(i)[axis] === n).map((s) => s[side]));
      edge += size && size + between;
      return edge - between - size / 2;
    });
  };
  const xs = centers(columns, "x", "w", gap), ys = centers(rows, "y", "h", rowGap + (regions.length ? 2 * step : 0));
  return new Map(ordered.map((s, i) => [s.name, rectAt(s, { x: xs[cell(i).x] ?? 0, y: ys[cell(i).y] ?? 0 })]));
}

/** Lays out all boxes, whatever their positions. A plain flow wins unless folding it makes the boxes clearly larger. */
export function tidy(shapes: readonly Shape[], links: readonly Link[], view: Size): Places {
  if (!shapes.length) return new Map();
  const gap = clamp(Math.max(0, ...links.map((l) => l.label.w)) + 16, 72, 108), across = layered(shapes, links, "LR", gap);
  const linked = new Set(links.flatMap((l) => [l.from, l.to])), at = (s: Shape): Point => across.get(s.name) ?? { x: 0, y: 0 };
  const ordered = [...shapes].sort((a, b) => Number(linked.has(b.name)) - Number(linked.has(a.name)) || at(a).x - at(b).x || at(a).y - at(b).y);
  const options: [Places, number][] = [[across, 1.2], [layered(shapes, links, "TB", gap), view.h > view.w ? 1.2 : 1]];
  const square = Math.sqrt((shapes.length * view.w) / view.h / 1.3);
  for (const columns of new Set([Math.ceil(square), Math.floor(square)])) if (columns > 1) options.push([folded(ordered, links, columns, gap), 1 + columns / 100]);
  const whole = (places: Places): number => (frames(shapes, places).length > new Set(shapes.map((s) => s.region).filter(Boolean)).size ? 0.7 : 1);
  return cheapest(options, ([places, bias]) => -scaleToFit(places, view) * bias * whole(places))?.[0] ?? across;
}

/** The nearest place to a point where a box leaves room for arrows. */
export function freeSpot(size: Size, near: Point, taken: readonly Rect[]): Rect {
  const stride = 3 * step, free = (r: Rect): boolean => taken.every((t) => !overlap({ ...r, w: r.w + 144, h: r.h + 96 }, t));
  for (let reach = 8; ; reach *= 2) {
    const spots: Rect[] = [];
    for (let i = reach; i >= -reach; i--) for (let j = reach; j >= -reach; j--) spots.push(rectAt(size, { x: near.x + i * stride, y: near.y + j * stride }));
    const best = cheapest(spots.filter(free), (r) => Math.hypot(r.x - near.x, 1.3 * (r.y - near.y)));
    if (best) return best;
  }
}

/** Keeps the placed boxes where they are, and puts each other one near a box that it is connected to. */
export function around(shapes: readonly Shape[], links: readonly Link[]): Places {
  const places: Places = new Map();
  for (const s of shapes) if (s.position) places.set(s.name, { ...s.position, w: s.w, h: s.h });
  for (const s of shapes) {
    if (s.position) continue;
    const neighbor = links.map((l) => (l.to === s.name ? places.get(l.from) : l.from === s.name ? places.get(l.to) : undefined)).find(Boolean);
    places.set(s.name, freeSpot(s, neighbor ?? bounds(places.values()), [...places.values()]));
  }
  return places;
}

/** A frame around each region's boxes. If that would take in a box from elsewhere, each of them gets a separate frame. */
export function frames(shapes: readonly Shape[], places: Places): { region: string; rect: Rect }[] {
  const rects = (keep: (s: Shape) => boolean): Rect[] => shapes.filter(keep).flatMap((s) => places.get(s.name) ?? []);
  const framing = (r: Rect): Rect => ({ ...grown(r, framePadding), y: r.y - 6, h: r.h + 2 * framePadding + 12 });
  return [...new Set(shapes.map((s) => s.region))].filter(Boolean).flatMap((region) => {
    const inside = rects((s) => s.region === region), all = bounds(inside);
    const mixed = rects((s) => s.region !== region && !("note" in s)).some((r) => overlap(r, all));
    return (mixed ? inside : [all]).map((r) => ({ region, rect: framing(r) }));
  });
}
