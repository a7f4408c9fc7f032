// Rectangles, in the diagram's own pixels.

import type { Point } from "../description";

export interface Size {
  readonly w: number;
  readonly h: number;
}

/** Its point is its center. */
export type Rect = Point & Size;

/** Boxes snap to this grid and arrows run along it, so that an arrow between aligned boxes is straight. */
export const step = 12;
export const snap = (v: number): number => Math.round(v / step) * step;
export const clamp = (v: number, low: number, high: number): number => Math.max(low, Math.min(high, v));
export const grown = (r: Rect, by: number): Rect => ({ x: r.x, y: r.y, w: r.w + 2 * by, h: r.h + 2 * by });
export const spanning = (a: Point, b: Point): Rect => ({ x: (a.x + b.x) / 2, y: (a.y + b.y) / 2, w: Math.abs(a.x - b.x), h: Math.abs(a.y - b.y) });
export const holds = (r: Rect, p: Point): boolean => Math.abs(p.x - r.x) <= r.w / 2 && Math.abs(p.y - r.y) <= r.h / 2;
export const encloses = (r: Rect, inner: Rect): boolean => holds({ ...r, w: r.w - inner.w, h: r.h - inner.h }, inner);

/** The area that two rectangles share. */
export function overlap(a: Rect, b: Rect): number {
  const w = Math.min(a.w, b.w, (a.w + b.w) / 2 - Math.abs(a.x - b.x)), h = Math.min(a.h, b.h, (a.h + b.h) / 2 - Math.abs(a.y - b.y));
  return w > 0 && h > 0 ? w * h : 0;
}

export function bounds(rects: Iterable<Rect>): Rect {
  let [left, top, right, bottom] = [Infinity, Infinity, -Infinity, -Infinity];
  for (const { x, y, w, h } of rects) [left, top, right, bottom] = [Math.min(left, x - w / 2), Math.min(top, y - h / 2), Math.max(right, x + w / 2), Math.max(bottom, y + h / 2)];
  return left > right ? { x: 0, y: 0, w: 0, h: 0 } : spanning({ x: left, y: top }, { x: right, y: bottom });
}

export const segments = (points: readonly Point[]): [Point, Point][] => points.slice(1).map((p, i) => [points[i] ?? p, p]);

/** The first of the items with the lowest cost. */
export function cheapest<T>(items: Iterable<T>, cost: (item: T) => number): T | undefined {
  let best: T | undefined, lowest = Infinity;
  for (const item of items) {
    const c = cost(item);
    if (c < lowest) [best, lowest] = [item, c];
  }
  return best;
}

export function position(element: HTMLElement, r: Rect): void {
  Object.assign(element.style, { transform: `translate(${r.x - r.w / 2}px,${r.y - r.h / 2}px)`, width: `${r.w}px`, height: `${r.h}px` });
}
