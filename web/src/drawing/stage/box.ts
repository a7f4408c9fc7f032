// What the layout places, and where it has placed it.

import type { Packing } from "./compact";
import type { Rect } from "./geometry";

export type BoxKind = "card" | "frame" | "group" | "crowd" | "ring" | "tile" | "dot" | "disc";

export interface Box extends Rect {
  /** A frame holds a node's parts. A crowd is a group of tiles or dots, and a ring one of discs. */
  kind: BoxKind;
  /** The ID of the group or frame around it. */
  parent?: string;
  /** Set on a circle of large discs, and on those. */
  large?: boolean;
  /** Set on a slim card, which has no room at its sides. */
  slim?: boolean;
  /** Set on a card at the left of a compact diagram. Its links leave sideways. */
  aside?: boolean;
  /** Set on the heading above a phone's row. Links pass behind it. */
  heading?: boolean;
  /** Its position among its neighbors in a tier, from −1/2 upward around 0, and their number. Links use it to pick a lane of their own. */
  slot: number;
  slots: number;
}

/** Something with a range of widths, whose height follows from its width. */
export interface Block {
  tight: number;
  min: number;
  want: number;
  /** The least width of a card in its slim form, in which a phone puts a diagram's cards side by side. */
  slim?: number;
  /** On a phone it takes a row of its own. */
  wide: boolean;
  /** It is a circle, which gains nothing from more width than it wants. */
  round?: boolean;
  /** The only widths at which its height changes, if it knows them, and what it wants in the arrangement for a width. */
  widths?: number[] | undefined;
  wantAt?(width: number): number;
  height(width: number): number;
  place(x: number, y: number, width: number, slot: number, slots: number): void;
}

/** A line along which links may run. play is how far they may deviate from it. */
export interface Lane {
  at: number;
  play: number;
}

export interface Layout {
  width: number;
  height: number;
  /** Where the cards end, which is above height if they are centered in it. */
  bottom: number;
  /** Whether the tiers are rows. */
  narrow: boolean;
  /** Whether the stage asks for rows at any width. */
  rows: boolean;
  /** Set if the stage is in its compact form. */
  packing?: Packing | undefined;
  boxes: Map<string, Box>;
  /** The titles of groups and frames, which links avoid. */
  titles: Rect[];
  xs: Lane[];
  ys: Lane[];
  /** The ID of the card that draws the axis of the logs. */
  axis: string;
}
