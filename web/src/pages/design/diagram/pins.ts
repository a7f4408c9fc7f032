// Places the numbered steps of a followed request on their arrows and boxes, where they cover the least.

import type { Point } from "../description";
import { bounds, clamp, grown, overlap, segments, type Rect } from "./geometry";
import type { Label } from "./labels";
import type { Route } from "./routes";

/** A pin belongs on a line, as near to one of its points as there is room. */
export interface Wish {
  readonly line: Route;
  readonly near: Point;
}

/** A pin's diameter in the diagram's pixels. It grows as the diagram shrinks, so that its number can still be read. */
export const pinSize = (zoom: number): number => clamp(2 * Math.round(8.5 / zoom), 20, 56);

/** A box's pins go on its border, around the top right corner. */
export function onBorder({ x, y, w, h }: Rect): Wish {
  const near = { x: x + w / 2, y: y - h / 2 }, left = x - w / 2, bottom = y + h / 2;
  return { near, line: [{ x: left, y: bottom }, { x: left, y: near.y }, near, { x: near.x, y: bottom }, { x: left, y: bottom }] };
}

/** What a label covers from afar, where it has one line of larger text. See diagram.css. */
export function fromAfar({ x, y, w, h, side }: Label): Rect {
  const line = 18, wider = 0.3 * w, dx = side === "left" ? -1 : side === "right" ? 1 : 0, dy = side === "above" ? 1 : side === "below" ? -1 : 0;
  return { x: x + (dx * wider) / 2, y: y + (dy * (h - line)) / 2, w: w + wider, h: line };
}

/** along: its distance from the start of the line. */
type Spot = Rect & { readonly along: number };

/** How far beside its line a pin may be, as shares of its size. */
const asides = [0, 0.27, -0.27, 0.5, -0.5, 1.4, -1.4];

/** This runs at each step of a drag, so it tries the nearest points first, and stops when no other can be better. */
function bestSpot({ line, near }: Wish, size: number, covers: (spot: Rect) => number): Spot {
  const points: { x: number; y: number; along: number; vertical: number; cost: number }[] = [];
  let start = 0;
  for (const [a, b] of segments(line)) {
    const length = Math.abs(a.x - b.x) + Math.abs(a.y - b.y), n = clamp(Math.round(length / 12), 1, 20) * 2;
    for (let i = 0; i <= n; i++) {
      const x = a.x + ((b.x - a.x) * i) / n, y = a.y + ((b.y - a.y) * i) / n;
      points.push({ x, y, along: start + (length * i) / n, vertical: Number(a.x === b.x), cost: Math.hypot(x - near.x, y - near.y) / 2 });
    }
    start += length;
  }
  let best: Spot = { ...near, w: size, h: size, along: 0 }, lowest = Infinity;
  for (const { x, y, along, vertical, cost } of points.sort((p, q) => p.cost - q.cost)) {
    for (const share of asides) {
      const aside = share * size, least = cost + 2 * Math.abs(aside) * Math.max(1, 2 * Math.abs(share));
      if (least >= lowest) break;
      const spot = { x: x + vertical * aside, y: y + (1 - vertical) * aside, w: size, h: size, along }, total = least + covers(spot);
      if (total < lowest) [best, lowest] = [spot, total];
    }
  }
  return best;
}

export function placePins(wishes: readonly Wish[], boxes: readonly Rect[], labels: readonly Rect[], size: number): Rect[] {
  // A pin may cover a box's padding.
  const pins: Spot[] = [], obstacles = [...boxes.map((b) => ({ rect: grown(b, -7), weight: 0.5 })), ...labels.map((rect) => ({ rect, weight: 2 }))];
  for (const wish of wishes) {
    const reach = grown(bounds(wish.line.map((p) => ({ ...p, w: 0, h: 0 }))), 2 * size), close = obstacles.filter((o) => overlap(o.rect, reach));
    const pin = bestSpot(wish, size, (spot) => close.reduce((sum, o) => sum + o.weight * overlap(spot, o.rect), 0));
    pins.push(pin);
    obstacles.push({ rect: grown(pin, 1), weight: 20 });
  }
  // The pins of one line trade places, so that their numbers follow it.
  const sharing = ({ near }: Wish): number[] => wishes.flatMap((w, i) => (w.near.x === near.x && w.near.y === near.y ? [i] : []));
  return wishes.flatMap((wish, i) => sharing(wish).flatMap((j) => pins[j] ?? []).sort((a, b) => a.along - b.along)[sharing(wish).indexOf(i)] ?? []);
}
