// Points, rectangles and polylines, in CSS pixels.

import { r1 } from "../draw/svg";

export interface Point {
  x: number;
  y: number;
}

export interface Rect extends Point {
  w: number;
  h: number;
}

export const center = (r: Rect): Point => ({ x: r.x + r.w / 2, y: r.y + r.h / 2 });

export const clamp = (n: number, low: number, high: number): number => Math.max(low, Math.min(high, n));

export const sum = (ns: readonly number[]): number => ns.reduce((a, b) => a + b, 0);

export const distance = (a: Point, b: Point): number => Math.hypot(a.x - b.x, a.y - b.y);

export const contains = (r: Rect, p: Point): boolean => p.x >= r.x && p.x <= r.x + r.w && p.y >= r.y && p.y <= r.y + r.h;

export const overlaps = (a: Rect, b: Rect): boolean => a.x < b.x + b.w && b.x < a.x + a.w && a.y < b.y + b.h && b.y < a.y + a.h;

/** The rectangle around two points, with a margin. */
export function around(a: Point, b: Point, margin: number): Rect {
  return { x: Math.min(a.x, b.x) - margin, y: Math.min(a.y, b.y) - margin, w: Math.abs(a.x - b.x) + 2 * margin, h: Math.abs(a.y - b.y) + 2 * margin };
}

/** One straight part of a polyline. ux and uy are its direction. */
export interface Leg {
  from: Point;
  to: Point;
  length: number;
  ux: number;
  uy: number;
}

export function legsOf(points: readonly Point[]): Leg[] {
  return points.slice(1).map((to, i) => {
    const from = points[i] as Point, length = distance(from, to) || 1;
    return { from, to, length, ux: (to.x - from.x) / length, uy: (to.y - from.y) / length };
  });
}

/** The point d pixels from the start of a leg. */
export const onLeg = (leg: Leg, d: number): Point => ({ x: leg.from.x + leg.ux * d, y: leg.from.y + leg.uy * d });

/** The leg that lies d pixels along a polyline, and how far along that leg. */
export function along(legs: readonly Leg[], d: number): [Leg, number] {
  let i = 0, left = d;
  for (; i < legs.length - 1 && left > (legs[i] as Leg).length; i++) left -= (legs[i] as Leg).length;
  return [legs[i] as Leg, left];
}

export function distanceToLeg(p: Point, leg: Leg): number {
  return distance(p, onLeg(leg, clamp((p.x - leg.from.x) * leg.ux + (p.y - leg.from.y) * leg.uy, 0, leg.length)));
}

/** A point in SVG path syntax. */
export const xy = (p: Point): string => `${r1(p.x)} ${r1(p.y)}`;

/** A polyline as an SVG path with rounded corners. It stops short of its end by inset. */
export function roundedPath(legs: readonly Leg[], inset = 0): string {
  return legs.map((leg, i) => {
    const next = legs[i + 1], r = next ? Math.min(6, leg.length / 2, next.length / 2) : inset;
    return `${i ? "" : `M${xy(leg.from)}`}L${xy(onLeg(leg, leg.length - r))}${next ? `Q${xy(leg.to)} ${xy(onLeg(next, r))}` : ""}`;
  }).join("");
}
