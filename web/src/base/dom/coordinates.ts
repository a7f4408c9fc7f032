// Coordinate conversion for elements that the page may scale, as slide decks do.

export interface Spot {
  readonly x: number;
  readonly y: number;
}

/** Viewport pixels per element pixel. clientWidth is rounded, so differences below 1 px are ignored. */
function scaleOf(e: Element, { width }: DOMRect): number {
  const own = e.clientWidth;
  return own && width && Math.abs(width - own) >= 1 ? width / own : 1;
}

/** Converts viewport coordinates to the element's own. */
export function placeOn(e: Element, { x, y }: Spot): Spot {
  const box = e.getBoundingClientRect(), scale = scaleOf(e, box);
  return { x: (x - box.left) / scale, y: (y - box.top) / scale };
}

/** Converts the element's coordinates to the viewport's. */
export function placeInWindow(e: Element, { x, y }: Spot): Spot {
  const box = e.getBoundingClientRect(), scale = scaleOf(e, box);
  return { x: box.left + x * scale, y: box.top + y * scale };
}
