// Draws the regions and the partitions between them, and offers to put boxes in regions.

import type { DesignComponent } from "../../../base/bridge/schema";
import { h } from "../../../base/dom/dom";
import { Words } from "../../../base/words/design-diagram";
import { withValue } from "../description";
import type { Live } from "../playback";
import { bounds, cheapest, position, type Rect } from "./geometry";

export interface Frame {
  readonly region: string;
  readonly rect: Rect;
}

/** Roughly what a frame's name covers. */
export function titleOf({ region, rect }: Frame): Rect {
  const w = 10 * region.length + 12;
  return { x: rect.x + (w - rect.w) / 2, y: rect.y - rect.h / 2 + 10, w, h: 16 };
}

/** A line through the gap between two frames, which reaches beyond both. */
function wallBetween(a: Rect, b: Rect): Rect {
  const all = bounds([a, b]), dx = b.x - a.x, dy = b.y - a.y, beyond = 24;
  return Math.abs(dx) - (a.w + b.w) / 2 > Math.abs(dy) - (a.h + b.h) / 2
    ? { x: (a.x + b.x) / 2 + (Math.sign(dx) * (a.w - b.w)) / 4, y: all.y, w: 0, h: all.h + beyond }
    : { x: all.x, y: (a.y + b.y) / 2 + (Math.sign(dy) * (a.h - b.h)) / 4, w: all.w + beyond, h: 0 };
}

function placed(element: HTMLElement, rect: Rect): HTMLElement {
  position(element, rect);
  return element;
}

export function regionElements(frames: readonly Frame[], cuts: Live["cuts"]): HTMLElement[] {
  const of = (region: string): Rect[] => frames.filter((f) => f.region === region).map((f) => f.rect);
  const walls = cuts.flatMap(([a, b]) => {
    const nearest = cheapest(of(a).flatMap((p) => of(b).map((q) => [p, q] as const)), ([p, q]) => Math.hypot(p.x - q.x, p.y - q.y));
    return nearest ? [placed(h("div", { class: "wall" }), wallBetween(...nearest))] : [];
  });
  return [...walls, ...frames.map(({ region, rect }) => {
    const lost = cuts.filter((pair) => pair.includes(region)).flat().filter((other) => other !== region);
    return placed(h("div", { class: "region", "data-region": region, "data-cut": lost.length > 0 }, lost.length ? Words.cutFrom(region, lost) : region), rect);
  })];
}

/** The ways to place a box's machines, each with its gestures. inUse: the design's regions. */
export function placements({ placement }: DesignComponent, inUse: readonly string[]): { label: string; gestures: string[] }[] {
  const [none = "", ...names] = placement[0]?.choices ?? [], regions = [...new Set([...inUse, ...names])], pair = regions.slice(0, 2);
  const way = (label: string, among: readonly string[]): { label: string; gestures: string[] } => ({
    label,
    gestures: placement.flatMap((s, i) => {
      const region = among[Math.floor((i * among.length) / placement.length)] ?? none;
      return region === s.value ? [] : [withValue(s.gesture, region)];
    }),
  });
  const spread = placement.length > 1 ? [way(Words.across(pair), pair)] : [];
  return [...regions.map((r) => way(Words.inRegion(r), [r])), ...spread, way(Words.noRegion, [none])].filter((w) => w.gestures.length);
}
