// The compact form of a stage: the same cards, widgets and lines, set closer and in the stage's small type.

import type * as Schema from "../../base/bridge/schema";

/** roomy keeps room for long statuses and notes, close does not, and flat also lowers the entries of logs. */
export type Density = "roomy" | "close" | "flat";

/** A card, a widget or a chip carries its form, so that whatever measures it agrees with whatever draws it. */
type Formed<T> = T & { compact?: Density | undefined };
/** anonymous: its node's ID is not shown. */
export type Card = Formed<Schema.Card> & { anonymous?: boolean };
export type Widget = Formed<Schema.Widget>;
export type Chip = Formed<Schema.Chip>;

/** How compact cards are arranged. Lengths are in px. */
export interface Packing {
  /** Whether tiers are columns, or rows, or give up their order wherever that saves height. */
  tiers: "columns" | "rows" | "free";
  /** The least room between tiers, for links and messages. */
  gap: number;
  /** The height of a ring or a circle. */
  ring: number;
  density: Density;
}

/** The stage in the form that a packing needs. Without one, it is unchanged. */
export function inForm(stage: Schema.Stage, packing: Packing | undefined): Schema.Stage {
  if (!packing) return stage;
  // A roomy side card would take its width from every row.
  const densityOf = (c: Card): Density => (c.side ? "close" : packing.density);
  return { ...stage, cards: stage.cards.map((c) => compacted(c, densityOf(c))) };
}

function compacted(c: Card, compact: Density): Card {
  const chip = (given: Chip): Chip => ({ ...given, compact });
  const widget = (w: Widget): Widget => ({
    ...w,
    compact,
    ...(w.lines && { lines: w.lines.map((l) => (l.chips ? { ...l, chips: l.chips.map(chip) } : l)) }),
  });
  return {
    ...c,
    compact,
    ...(c.badge && { badge: chip(c.badge) }),
    ...(c.widgets && { widgets: c.widgets.map(widget) }),
    ...(c.parts && { parts: c.parts.map((part) => compacted(part, compact)) }),
  };
}

/** A style of ordinary text, in the size of a card's or a widget's form. */
export const sized = ({ compact }: Card | Widget, style = ""): string => (compact ? `t-xs ${style}` : style);
