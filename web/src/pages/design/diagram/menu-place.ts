// Chooses where the diagram's menu opens.

import { bounds, cheapest, clamp, overlap, type Rect, type Size } from "./geometry";

/** The space between the menu and the view's edge, and the least height to which it shrinks, in px. */
const margin = 4, minHeight = 150;

/**
 * Returns the place that hides the least of the boxes, and above all of its subjects. It is beside the first subject, or beside all of
 * them. A menu that would hide a subject at its full height gets a smaller one, and scrolls. A subject without a size is a point.
 */
export function menuPlace(menu: Size, view: Size, subjects: readonly [Rect, ...Rect[]], boxes: readonly Rect[]): Rect {
  const [first] = subjects, gap = first.w ? 14 : 1, { w } = menu, spots: Rect[] = [];
  const spot = (x: number, y: number, h: number): void => {
    spots.push({ x: clamp(x, w / 2 + margin, view.w - w / 2 - margin), y: clamp(y, h / 2 + margin, view.h - h / 2 - margin), w, h });
  };
  for (const at of [first, bounds(subjects)]) {
    for (const side of [1, -1]) {
      // Above or below, the room ends at the view's edge or at the next subject.
      const toSubjects = subjects.map((s) => side * (s.y - at.y) - s.h / 2).filter((distance) => distance > at.h / 2);
      const room = Math.min(side > 0 ? view.h - at.y : at.y, ...toSubjects) - at.h / 2 - gap - margin;
      const h = Math.min(menu.h, Math.max(minHeight, room));
      for (const align of [1, -1]) {
        spot(at.x + side * ((at.w + w) / 2 + gap), at.y + (align * (menu.h - at.h)) / 2, menu.h);
        spot(at.x + (align * (w - at.w)) / 2, at.y + side * ((at.h + h) / 2 + gap), h);
      }
    }
  }
  const hidden = (s: Rect, all: readonly Rect[]): number => all.reduce((sum, box) => sum + overlap(s, box), 0);
  const cost = (s: Rect): number => 1000 * hidden(s, subjects) + hidden(s, boxes) + 2 * w * (menu.h - s.h);
  return cheapest(spots, (s) => (first.w ? cost(s) : 0)) ?? first;
}
