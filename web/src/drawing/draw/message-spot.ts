// Where a message is between two circles. Each direction has its own side of the link.

import type { Spot } from "./message";
import type { Place } from "./places";

const ASIDE = 7;
/** Messages that wait at a node stand in a row before it. */
const QUEUE_STEP = 15;

/** How far from a node's middle nothing of it is in the way. Under who stands outside is his word. */
function clearOf(p: Place, ux: number, uy: number): number {
  const under = p.r * 0.72 + 26;
  return p.outside && uy > 0 && (Math.abs(ux) / uy) * under < 24 ? under / uy : p.r;
}

/** Where a message is. nth: its place among those that wait at the same end. */
export function spotOf(a: Place, b: Place, progress: number, nth: number): Spot {
  const dx = b.x - a.x, dy = b.y - a.y, d = Math.hypot(dx, dy) || 1, ux = dx / d, uy = dy / d;
  const from = clearOf(a, ux, uy) + 8, length = Math.max(1, d - from - clearOf(b, -ux, -uy) - 12);
  const along = Math.max(0, length * Math.max(0, Math.min(1, progress)) - nth * QUEUE_STEP);
  return {
    x: a.x + ux * (from + along) - uy * ASIDE, y: a.y + uy * (from + along) + ux * ASIDE, ux, uy, behind: along, ahead: length - along,
  };
}
