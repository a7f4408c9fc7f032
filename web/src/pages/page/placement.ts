// Decides where a lesson's figure goes in a window. Sizes are in CSS pixels, and must match styles/lesson-reading.css.

/** beside and wide: pinned at the right of the text. top: pinned above it. inline: it scrolls with the text. */
export type Place = "beside" | "wide" | "top" | "inline";

export interface Placement {
  readonly place: Place;
  /** The size of the figure's frame, without its title. */
  readonly width: number;
  readonly height: number;
}

/** In a lower window, nothing is pinned. */
const minWindowHeight = 600;
/** The columns at the right of the text, and the window that each needs. */
const columns = [{ place: "beside", width: 680, window: 1200 }, { place: "wide", width: 840, window: 1340 }] as const;
/** The page's header, the figure's title, and the gaps above and below. */
const aroundFrame = 44 + 44 + 16;
const maxInlineWidth = 1120;
/** A frame grows beyond its least height by at most this much, which makes its stage roomier. */
const spare = { beside: 320, oneColumn: 110 };

/** leastHeight gives the height that the figure needs at a width. pinnable: false keeps it inline. */
export function placeFigure(windowWidth: number, windowHeight: number, leastHeight: (width: number) => number, pinnable = true): Placement {
  const canPin = pinnable && windowHeight >= minWindowHeight, room = windowHeight - aroundFrame;
  const column = columns.find(({ width, window }) => canPin && windowWidth >= window && leastHeight(width) <= room);
  if (column) return { place: column.place, width: column.width, height: Math.min(room, leastHeight(column.width) + spare.beside) };
  const width = Math.min(maxInlineWidth, windowWidth - (windowWidth < 720 ? 16 : 48));
  const least = leastHeight(width), roomy = least + spare.oneColumn, half = Math.floor(windowHeight / 2);
  const fitsOnTop = canPin && windowWidth < columns[0].window && least <= half;
  if (fitsOnTop) return { place: "top", width, height: Math.min(half, roomy) };
  return { place: "inline", width, height: Math.max(least, Math.min(room, roomy)) };
}

/** The height assumed for a figure that has not been measured. */
const unknownHeight = 320;

/** Looks up a width in a list such as "344:410 680:520", narrowest first. A narrower figure is assumed to be no lower. */
export function listedHeight(list: string, width: number): number {
  const entries = list.split(" ").map((entry) => entry.split(":").map(Number));
  const [, height = unknownHeight] = entries.findLast(([listed = 0]) => listed <= width) ?? entries[0] ?? [];
  return height;
}
