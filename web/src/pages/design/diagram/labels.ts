// Puts each arrow's label beside it, where it covers the least.

import type { Point } from "../description";
import { cheapest, grown, overlap, segments, spanning, type Rect } from "./geometry";
import type { Route } from "./routes";
import type { Link } from "./shapes";

export interface Label extends Rect {
  /** The point of the arrow that it is next to. */
  readonly anchor: Point;
  /** The side of the arrow that it is on. */
  readonly side: "above" | "below" | "left" | "right";
}

const offset = 5;

function* spots({ label: { w, h } }: Link, points: Route): Generator<Label & { cost: number }> {
  for (const [a, b] of segments(points)) {
    const length = Math.abs(a.x - b.x) + Math.abs(a.y - b.y), shares = length > 140 ? [0.5, 0.35, 0.65, 0.2, 0.8, 0.1, 0.9] : [0.5, 0.35, 0.65];
    for (const share of shares) {
      const anchor = { x: a.x + (b.x - a.x) * share, y: a.y + (b.y - a.y) * share }, cost = 20 * Math.abs(share - 0.5) + 1000 / (length + 1);
      for (const sign of [-1, 1]) {
        yield a.y === b.y
          ? { x: anchor.x, y: anchor.y + sign * (h / 2 + offset), w, h, anchor, side: sign < 0 ? "above" : "below", cost }
          : { x: anchor.x - sign * (w / 2 + offset), y: anchor.y, w, h, anchor, side: sign < 0 ? "right" : "left", cost };
      }
    }
  }
}

/** Places the labels that are not in kept. */
export function placeLabels(boxes: readonly Rect[], links: readonly Link[], routes: ReadonlyMap<string, Route>, kept: ReadonlyMap<string, Label> = new Map()): Map<string, Label> {
  const labels = new Map(kept), open = links.filter((l) => !kept.has(l.id));
  const lanes = [...routes].flatMap(([id, points]) => segments(points).map(([a, b]) => ({ id, line: grown(spanning(a, b), 2), halo: grown(spanning(a, b), 12) })));
  // In the second pass, the early labels make room for the late ones.
  for (const link of [...open, ...open]) {
    labels.delete(link.id);
    const best = cheapest(spots(link, routes.get(link.id) ?? []), (spot) => {
      let cost = spot.cost;
      for (const box of boxes) cost += 2 * overlap(spot, box);
      for (const other of labels.values()) cost += 3 * overlap(spot, other);
      for (const lane of lanes) cost += 3 * overlap(spot, lane.line) + (lane.id === link.id ? 0 : 0.1 * overlap(spot, lane.halo));
      return cost;
    });
    if (best) labels.set(link.id, best);
  }
  return labels;
}
