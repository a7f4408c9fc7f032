// Routes the map's connectors through the gaps between columns and rows, so that they never cross a name.

export type Point = readonly [x: number, y: number];

/** The distances from a marker's center to a connector's end, and to the column gap next to it, in px. */
const markerRadius = 10, gap = 17;
/** The distance from a marker's center up to the row gap, in px. */
const above = 17;
/** Markers in a row that are closer than this are adjacent. */
const adjacentWithin = 150;

const aligned = (a: number, b: number): boolean => Math.abs(a - b) < 4;

/** The corner points of a connector between two markers. */
export function route([ax, ay]: Point, [bx, by]: Point): Point[] {
  if (aligned(ay, by) && bx > ax && bx - ax < adjacentWithin) return [[ax + markerRadius, ay], [bx - markerRadius, by]];
  if (aligned(ax, bx)) return [[ax - markerRadius, ay], [ax - gap, ay], [bx - gap, by], [bx - markerRadius, by]];
  return [[ax - markerRadius, ay], [ax - gap, ay], [ax - gap, by - above], [bx - gap, by - above], [bx - gap, by], [bx - markerRadius, by]];
}

/** The radius of a corner. */
const cornerRadius = 7;

const format = ([x, y]: Point): string => `${x.toFixed(1)} ${y.toFixed(1)}`;

/** The point at which a corner's rounding ends, in the direction of another point. */
function towards([x, y]: Point, [u, v]: Point): Point {
  const distance = Math.hypot(u - x, v - y) || 1, k = Math.min(cornerRadius, distance / 2) / distance;
  return [x + (u - x) * k, y + (v - y) * k];
}

/** An SVG path through the points, with rounded corners. */
export function roundedPath(corners: readonly Point[]): string {
  return corners.map((p, i) => {
    const before = corners[i - 1], after = corners[i + 1];
    if (!before) return `M${format(p)}`;
    return after ? `L${format(towards(p, before))}Q${format(p)} ${format(towards(p, after))}` : `L${format(p)}`;
  }).join("");
}
