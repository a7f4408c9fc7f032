// The interface that every kind of widget implements.

import type { Widget } from "./compact";
import type { Rect } from "./geometry";
import type { Pen } from "./pen";

/** A widget's width range and height. It depends only on what the widget has room for, never on its content, so cards don't move. */
export interface WidgetSize {
  min: number;
  want: number;
  /** The least width of its slim form, if it has one. That form is taller, and is used below min. */
  slim?: number | undefined;
  height: number;
}

/** What the logs of a stage share, so that equal indexes line up from card to card. */
export interface LogWindows {
  cellWidth: number;
  /** The first index to show of the logs with this name, if so many cells fit. */
  from(name: string, cells: number): number;
  /** Whether all logs start at the same index. */
  aligned(cells: number): boolean;
}

export interface WidgetContext {
  /** Whether this card draws the index axis of the logs. Only the first one does. */
  axis: boolean;
  windows: LogWindows;
  /** Where another card is, relative to the left edge of the widget. */
  spanOf?: ((id: string) => Rect | undefined) | undefined;
}

export interface Painter {
  /** width is given once it is known, for widgets that wrap. */
  size(widget: Widget, axis: boolean, width?: number): WidgetSize;
  /** Draws the widget with its top left corner at the origin. */
  draw(pen: Pen, widget: Widget, width: number, context: WidgetContext): void;
  /** The vertical center of line i, for widgets at whose lines links may end. */
  lineY?(widget: Widget, i: number, axis: boolean, width?: number): number;
  /** The part of line i, from left to right, in which nothing is drawn. */
  lineGap?(widget: Widget, i: number, width: number): [number, number];
  /** How far a line continues below that, if it is set on two. */
  lineDepth?(widget: Widget, width: number): number;
}
