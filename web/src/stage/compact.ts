// The compact form of a stage: the same cards, widgets and lines, set closer and in the stage's small type.

import type * as Schema from "../bridge/schema";

/** A card, a widget or a chip carries its form, so that whatever measures it agrees with whatever draws it. */
type Formed<T> = T & { compact?: boolean | undefined };
export type Card = Formed<Schema.Card>;
export type Widget = Formed<Schema.Widget> & { flat?: boolean };
export type Chip = Formed<Schema.Chip>;

/** How compact cards are arranged. Lengths are in px. */
export interface Packing {
  /** Whether tiers are columns, or rows, or give up their order wherever that saves height. */
  tiers: "columns" | "rows" | "free";
  /** The least room between tiers, for links and messages. */
  gap: number;
  /** The height of a ring or a circle. */
  ring: number;
  /** Whether the entries of a diagram's logs take one line instead of two. */
  flat: boolean;
}

const compactWidget = (w: Widget, flat: boolean): Widget => ({
  ...w,
  flat,
  compact: true,
  ...(w.lines && { lines: w.lines.map((l) => (l.chips ? { ...l, chips: l.chips.map(compactChip) } : l)) }),
});

const compactChip = (chip: Chip): Chip => ({ ...chip, compact: true });

const compactCard = (card: Card, flat: boolean): Card => ({
  ...card,
  compact: true,
  ...(card.badge && { badge: compactChip(card.badge) }),
  ...(card.widgets && { widgets: card.widgets.map((w) => compactWidget(w, flat)) }),
  ...(card.parts && { parts: card.parts.map((part) => compactCard(part, flat)) }),
});

/** The stage in the form that a packing needs. Without one, it is unchanged. */
export const inForm = (stage: Schema.Stage, packing: Packing | undefined): Schema.Stage =>
  packing ? { ...stage, cards: stage.cards.map((card) => compactCard(card, packing.flat)) } : stage;

/** A style of ordinary text, in the size of a card's or a widget's form. */
export const sized = ({ compact }: Card | Widget, style = ""): string => (compact ? `t-xs ${style}` : style);
