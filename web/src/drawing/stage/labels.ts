// Places the labels of links and messages where they cover nothing.

import { overlaps, type Leg, type Point, type Rect } from "./geometry";
import { widthOf, type Pen } from "./pen";

/** Finds room for labels. A label that has none is left out. */
export class Labels {
  constructor(readonly bounds: Rect, readonly taken: Rect[]) {}

  /** Writes text beside the first of these points of legs that has room. */
  write(pen: Pen, style: string, text: string, places: readonly (readonly [Leg, Point])[], distance: number): boolean {
    const w = widthOf(text, style), h = 12, { bounds } = this;
    for (const [leg, { x, y }] of places) {
      const beside: Point[] = [{ x: x + distance + 1, y: y - h / 2 }, { x: x - w - distance - 1, y: y - h / 2 }];
      for (const at of Math.abs(leg.ux) > 0.7 ? [{ x: x - w / 2, y: y - h - distance }, { x: x - w / 2, y: y + distance }] : beside) {
        const rect = { ...at, w, h };
        if (rect.x < bounds.x || rect.y < bounds.y || rect.x + w > bounds.x + bounds.w || rect.y + h > bounds.y + bounds.h || this.taken.some((t) => overlaps(t, rect))) continue;
        this.taken.push(rect);
        pen.text(style, rect.x, rect.y + 10, text);
        return true;
      }
    }
    return false;
  }
}
