// Lays out regions so that their distances match their round-trip times as far as space allows. Each region's nodes go inside its box.

import type { NodeFrame, RegionFrame } from "../../base/bridge/schema";
import { isLost } from "../../base/words/drawing";
import { textWidth } from "./measure";
import { isOutside, place, radius, type Ground, type Place, type Plan } from "./places";

type RegionPlace = NonNullable<Plan["regions"]>[number];

/** The height of a region's name, above its box. */
export const NAME_LINE = 18;
const PAD = 8;
const GAP = 14;
/** A layout with a cost below this is accepted without trying others. */
const GOOD_ENOUGH = 0.08;
const EMPTY = { w: 84, h: 56 };

interface Point {
  x: number;
  y: number;
}

/** Nodes arranged in rows, and the size of the whole block. */
interface Block {
  w: number;
  h: number;
  /** upY: the y coordinate to use when the labels are above the nodes. */
  spots: { node: NodeFrame; x: number; y: number; upY: number }[];
}

/** Tries several row widths and heights, and picks the layout with the best trade-off between accuracy and height. */
export function regionPlan(g: Ground, regions: readonly RegionFrame[]): Plan {
  const map = rotate(fit(regions.map((r) => r.trips)), g.narrow);
  let best = candidate(g, regions, map, g.narrow ? 1 : 0.5, 0);
  for (const rowFraction of g.narrow ? [] : [0.5, 0.36, 0.27, 0.2]) {
    for (const extraHeight of [0, 60, 120]) {
      if (best.cost < GOOD_ENOUGH) return best.plan;
      const p = candidate(g, regions, map, rowFraction, extraHeight);
      if (p.cost < best.cost) best = p;
    }
  }
  return best.plan;
}

/** One candidate layout. rowFraction: the fraction of the width that a row may use. extraHeight: px added to the minimum height. */
function candidate(g: Ground, regions: readonly RegionFrame[], map: readonly Point[], rowFraction: number, extraHeight: number): { plan: Plan; cost: number } {
  const widest = g.width * rowFraction - 2 * PAD - 8;
  const here = new Map(g.nodes.map((n) => [n.id, n])), away = new Set(regions.flatMap((r) => r.nodes));
  const blocks = regions.map((r) => blockOf(g, r.nodes.flatMap((id) => here.get(id) ?? []), widest, textWidth(isLost(r.name), 11.5, true)));
  // Nodes without a region go at the top.
  const rest = g.nodes.filter((n) => !away.has(n.id)), above = rest.length ? blockOf(g, rest, g.width - 8, 0) : undefined;
  const top = above ? above.h + GAP : 0, sizes = blocks.map((b) => ({ w: b.w + 2 * PAD, h: b.h + 2 * PAD + NAME_LINE }));
  const usual = g.height ?? (g.narrow ? 330 : 352), wanted = Math.max(usual, ...sizes.map((s) => top + s.h + 4));
  const { middles, height } = spread(map, sizes, g.width, wanted - top + extraHeight, g.narrow);
  const places = new Map<string, Place>();
  const settle = (b: Block, x: number, y: number, up: boolean): void => {
    for (const s of b.spots) places.set(s.node.id, place(s.node, x + s.x, y + (up ? s.upY : s.y), radius(g), { x: 0, y: up ? -1 : 1 }, isOutside(g.decl, s.node)));
  };
  if (above) settle(above, (g.width - above.w) / 2, 2, true);
  const mean = middles.reduce((sum, m) => sum + m.y, 0) / middles.length;
  const bounds = regions.map((r, i): RegionPlace => {
    const m = middles[i] as Point, s = sizes[i] as { w: number; h: number }, x0 = m.x - s.w / 2, y0 = top + m.y - s.h / 2 + NAME_LINE;
    // Messages leave toward the other regions, so put the labels on the far side.
    settle(blocks[i] as Block, x0 + PAD, y0 + PAD, m.y < mean - 20);
    return { name: r.name, nodes: r.nodes, x0, y0, x1: x0 + s.w, y1: y0 + s.h - NAME_LINE };
  });
  const grown = top + height - usual;
  return { plan: { places, pairs: [], height: top + height, words: "away", regions: bounds }, cost: grown / (g.compact ? 20 : 500) + stress(regions.map((r) => r.trips), middles) };
}

/** How much the drawn distances deviate from the round-trip times; 0 if they are proportional. */
function stress(trips: readonly (readonly number[])[], at: readonly Point[]): number {
  const pairs = at.flatMap((p, i) => at.slice(i + 1).map((q, j) => ({ d: Math.hypot(p.x - q.x, p.y - q.y), trip: trips[i]?.[i + 1 + j] ?? 0 })));
  const k = pairs.reduce((s, p) => s + p.d * p.trip, 0) / (pairs.reduce((s, p) => s + p.trip * p.trip, 0) || 1);
  const off = pairs.reduce((s, p) => s + (p.d - k * p.trip) ** 2, 0) / (pairs.reduce((s, p) => s + p.d * p.d, 0) || 1);
  return Math.sqrt(off);
}

/** Arranges nodes in rows that fit the width, with room for each node's label. */
function blockOf(g: Ground, nodes: readonly NodeFrame[], widest: number, least: number): Block {
  const r = radius(g), spots: Block["spots"] = [];
  const sized = nodes.map((node) => {
    const isClient = isOutside(g.decl, node);
    return isClient ? { node, w: Math.max(2 * r, (g.words.visitor ?? 40) + 8), h: r * 1.5 + 44 } : { node, w: Math.max(2 * r + 22, g.words.width + (g.compact ? 0 : 10)), h: 2 * r + (g.narrow ? 20 : 26) + g.words.height + (g.compact ? 4 : 12) };
  });
  const rows: (typeof sized)[] = [[]];
  const total = sized.reduce((sum, s) => sum + s.w, 0), most = total / Math.ceil(total / widest) + 40;
  for (const s of sized) {
    const row = rows.at(-1) as typeof sized, w = row.reduce((sum, x) => sum + x.w, 0);
    if (row.length && w + s.w > Math.min(widest, most)) rows.push([s]);
    else row.push(s);
  }
  const width = Math.max(EMPTY.w, least, ...rows.map((row) => row.reduce((sum, s) => sum + s.w, 0)));
  let y = 0;
  for (const row of rows) {
    const h = Math.max(0, ...row.map((s) => s.h));
    let x = (width - row.reduce((sum, s) => sum + s.w, 0)) / 2;
    for (const s of row) {
      spots.push({ node: s.node, x: x + s.w / 2, y: y + r + 4, upY: y + h - r - 4 });
      x += s.w;
    }
    y += h;
  }
  return { w: width, h: Math.max(EMPTY.h, y), spots };
}

/** The centers of non-overlapping boxes, spaced by round-trip time. The height grows until they fit. */
function spread(map: readonly Point[], sizes: readonly { w: number; h: number }[], width: number, height: number, narrow: boolean): { middles: Point[]; height: number } {
  for (let h = height; ; h += 24) {
    const middles = separate(scaled(map, sizes, width, h, narrow), sizes, width, h);
    if (middles || h > height + 4000) return { middles: middles ?? scaled(map, sizes, width, h, narrow), height: h };
  }
}

/** Points in the plane whose distances best match the round-trip times (stress majorization). */
function fit(trips: readonly (readonly number[])[]): Point[] {
  const n = trips.length, most = Math.max(1, ...trips.flat());
  const d = (i: number, j: number): number => Math.max(0.02, ((trips[i]?.[j] ?? 0) + (trips[j]?.[i] ?? 0)) / 2 / most);
  const at = trips.map((_, i): Point => ({ x: Math.cos((i * 2 * Math.PI) / n + 0.3), y: Math.sin((i * 2 * Math.PI) / n + 0.3) }));
  for (let round = 0; round < 200; round++) {
    // Update points one at a time. Updating them all at once would oscillate.
    at.forEach((p, i) => {
      let x = 0, y = 0;
      at.forEach((q, j) => {
        if (i === j) return;
        const dx = p.x - q.x, dy = p.y - q.y, k = d(i, j) / (Math.hypot(dx, dy) || 1e-6);
        x += q.x + dx * k;
        y += q.y + dy * k;
      });
      if (n > 1) [p.x, p.y] = [x / (n - 1), y / (n - 1)];
    });
  }
  return at;
}

/** Rotates the points so that their principal axis follows the figure's long side, with the first region at the start. */
function rotate(at: readonly Point[], narrow: boolean): Point[] {
  const mx = at.reduce((s, p) => s + p.x, 0) / at.length, my = at.reduce((s, p) => s + p.y, 0) / at.length;
  let xx = 0, yy = 0, xy = 0;
  for (const p of at) {
    xx += (p.x - mx) ** 2;
    yy += (p.y - my) ** 2;
    xy += (p.x - mx) * (p.y - my);
  }
  const a = Math.atan2(2 * xy, xx - yy) / 2, cos = Math.cos(a), sin = Math.sin(a);
  const along = at.map((p) => ({ x: (p.x - mx) * cos + (p.y - my) * sin, y: (p.y - my) * cos - (p.x - mx) * sin }));
  const first = along[0] ?? { x: 0, y: 0 }, fx = first.x > 0 ? -1 : 1, fy = first.y < 0 ? -1 : 1;
  return along.map((p) => (narrow ? { x: -p.y * fy, y: p.x * fx } : { x: p.x * fx, y: p.y * fy }));
}

/** Scales the points to fill the space. In the narrow layout, where labels give the distances, each axis scales independently. */
function scaled(at: readonly Point[], sizes: readonly { w: number; h: number }[], width: number, height: number, narrow: boolean): Point[] {
  const range = (of: (p: Point) => number): [number, number] => [Math.min(...at.map(of)), Math.max(...at.map(of))];
  const [x0, x1] = range((p) => p.x), [y0, y1] = range((p) => p.y);
  const w = width - 4 - Math.max(...sizes.map((s) => s.w)), h = height - 4 - Math.max(...sizes.map((s) => s.h));
  const kx = x1 > x0 + 1e-6 ? Math.max(0, w) / (x1 - x0) : Infinity, ky = y1 > y0 + 1e-6 ? Math.max(1, h) / (y1 - y0) : Infinity;
  const by = (k: number): number => (Number.isFinite(k) ? k : 0), x = by(narrow ? kx : Math.min(kx, ky)), y = by(narrow ? ky : Math.min(kx, ky));
  return at.map((p) => ({ x: width / 2 + (p.x - (x0 + x1) / 2) * x, y: height / 2 + (p.y - (y0 + y1) / 2) * y }));
}

/** Pushes overlapping boxes apart; undefined if they don't fit. */
function separate(start: readonly Point[], sizes: readonly { w: number; h: number }[], width: number, height: number): Point[] | undefined {
  const at = start.map((p) => ({ ...p }));
  for (let round = 0; round < 300; round++) {
    let overlapped = false;
    at.forEach((p, i) => at.forEach((q, j) => {
      if (j <= i) return;
      const a = sizes[i] as { w: number; h: number }, b = sizes[j] as { w: number; h: number };
      const x = (a.w + b.w) / 2 + GAP - Math.abs(p.x - q.x), y = (a.h + b.h) / 2 + GAP - Math.abs(p.y - q.y);
      if (x <= 0.5 || y <= 0.5) return;
      overlapped = true;
      // Push horizontally only if both fit side by side.
      const horizontal = a.w + b.w + GAP + 4 <= width && (x < y || a.h + b.h + GAP + 4 > height);
      if (horizontal) {
        const direction = p.x < q.x || (p.x === q.x && i < j) ? -1 : 1;
        p.x += (direction * x) / 2;
        q.x -= (direction * x) / 2;
      } else {
        const direction = p.y < q.y || (p.y === q.y && i < j) ? -1 : 1;
        p.y += (direction * y) / 2;
        q.y -= (direction * y) / 2;
      }
    }));
    at.forEach((p, i) => {
      const s = sizes[i] as { w: number; h: number };
      p.x = Math.max(2 + s.w / 2, Math.min(width - 2 - s.w / 2, p.x));
      p.y = Math.max(2 + s.h / 2, Math.min(height - 2 - s.h / 2, p.y));
    });
    if (!overlapped) return at;
  }
  return undefined;
}
