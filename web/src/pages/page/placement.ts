// Decides where a lesson's figure goes in a window. Sizes are in CSS pixels, and must match styles/lesson-reading.css.

/** beside and wide: pinned at the right of the text. top: pinned above it. inline: it scrolls with the text. */
export type Place = "beside" | "wide" | "top" | "inline";

export interface Placement {
  readonly place: Place;
  /** The size of the figure's frame, without its title. */
  readonly width: number;
  readonly height: number;
  /** Whether the frame is lower than the figure needs. It then leaves out its narration, and a view that is still too high scrolls. */
  readonly cramped?: boolean;
}

/** In a lower window, no figure is pinned there. */
const minWindowHeight = { beside: 600, top: 480 };
/** The columns at the right of the text, and the window that each needs. */
const columns = [{ place: "beside", width: 680, window: 1200 }, { place: "wide", width: 840, window: 1340 }] as const;
/** The page's header, the figure's title, and the gaps above and below. */
const aroundFrame = 44 + 44 + 16;
const maxInlineWidth = 1120;
/** A frame grows to at most this many times its least height, which makes its stage roomier. */
const maxGrowth = 1.5;
/** It grows only up to this share of the window. Beside the text, a higher frame would leave a gap after its last step. */
const roomyShare = { beside: 0.58, top: 0.5 };
/** Beside the text, a frame with several views grows by this much instead, so that they can be stacked. */
const stackingRoom = 320;
/** On top, the rest of the window has at least five lines of text. */
const maxTopShare = 2 / 3;

export interface Needs {
  /** The height that the figure needs at a width. */
  readonly leastHeight: (width: number) => number;
  /** Its view attribute, such as "cluster narration". */
  readonly view: string;
  readonly mustBeInline?: boolean;
}

/** A figure that lists no views has the stage and the space-time diagram. */
const hasSeveralViews = (view: string): boolean => !view || view.split(" ").filter((name) => name !== "narration" && name !== "consoles").length > 1;

export function placeFigure(windowWidth: number, windowHeight: number, { leastHeight, view, mustBeInline }: Needs): Placement {
  const room = windowHeight - aroundFrame;
  const grown = (least: number, most: number): number => Math.max(least, Math.floor(Math.min(maxGrowth * least, most)));
  const hasColumns = !mustBeInline && windowHeight >= minWindowHeight.beside;
  const column = columns.find(({ width, window }) => hasColumns && windowWidth >= window && leastHeight(width) <= room);
  if (column) {
    const least = leastHeight(column.width);
    const height = hasSeveralViews(view) ? Math.min(room, least + stackingRoom) : grown(least, roomyShare.beside * windowHeight);
    return { place: column.place, width: column.width, height };
  }
  const width = Math.min(maxInlineWidth, windowWidth - (windowWidth < 720 ? 16 : 48));
  const isOnTop = !mustBeInline && windowHeight >= minWindowHeight.top && windowWidth < columns[0].window;
  if (!isOnTop) return { place: "inline", width, height: grown(leastHeight(width), room) };
  const wanted = grown(leastHeight(width), roomyShare.top * windowHeight), most = Math.floor(maxTopShare * windowHeight);
  return { place: "top", width, height: Math.min(wanted, most), cramped: wanted > most };
}

/** The height assumed for a figure that has not been measured. */
const unknownHeight = 320;

/** Looks up a width in a list such as "344:410 680:520", narrowest first. A narrower figure is assumed to be no lower. */
export function listedHeight(list: string, width: number): number {
  const entries = list.split(" ").map((entry) => entry.split(":").map(Number));
  const [, height = unknownHeight] = entries.findLast(([listed = 0]) => listed <= width) ?? entries[0] ?? [];
  return height;
}
