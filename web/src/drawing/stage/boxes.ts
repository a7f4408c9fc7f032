// Draws a group as a box of a system: its name and kind, a disc for each machine, and one live number. Only systems load this.

import type { Card, Group, Stage } from "../../base/bridge/schema";
import type { Block, Box } from "./box";
import type { Rect } from "./geometry";
import { markStyle, widthOf, type Pen } from "./pen";

const disc = 28, pitch = 40, padding = 9;
/** In a column of tiers, the room above the discs for the name and the kind, and below them for the number. */
const header = 46, footer = 30;
/** In a row, the room at the left of the discs for all three. */
const textWidth = 140;
/** A box of at least this width is a low row. */
const rowWidth = 220;

/** Sizes a box and places its discs. On a phone, and in a tier of three or more, it is a low row with the discs at its right. */
export function block(boxes: Map<string, Box>, stage: Stage, group: Group, cards: readonly Card[], narrow: boolean): Block {
  const id = `@${group.name}`, n = cards.length, gap = pitch - disc;
  const inTier = new Set(stage.cards.filter((c) => c.tier === cards[0]?.tier).map((c) => c.group)).size, low = narrow || inTier > 2;
  const columns = (w: number): number => Math.max(1, Math.min(n, low ? Math.floor((w - textWidth - padding + gap) / pitch) : n > 6 ? 3 : 2));
  const rows = (w: number): number => Math.ceil(n / columns(w));
  // Boxes that have a tier to themselves are equally tall, up to four machines.
  const height = (w: number): number => (low ? Math.max(52, rows(w) * pitch + gap) : header + Math.max(inTier > 1 ? 1 : 2, rows(w)) * pitch - gap + footer);
  const min = low ? rowWidth : Math.ceil(Math.min(rowWidth - 1, Math.max(84, columns(0) * pitch - gap + 2 * padding, widthOf(group.name, "t-h t-b") + 2 * padding)));
  return {
    tight: min, min, want: low ? rowWidth + 2 * pitch : Math.max(min, 116), wide: true, height,
    place: (x, y, w, slot, slots) => {
      const h = height(w), across = columns(w), tall = rows(w) * pitch - gap, top = y + (low ? (h - tall) / 2 : header + (h - header - footer - tall) / 2);
      boxes.set(id, { kind: "crowd", x, y, w, h, slot, slots });
      cards.forEach((card, i) => {
        const row = Math.floor(i / across), wide = Math.min(across, n - row * across) * pitch - gap, left = x + (low ? w - padding - 3 - wide : (w - wide) / 2);
        boxes.set(card.id, { kind: "disc", parent: id, x: Math.round(left + (i % across) * pitch), y: Math.round(top + row * pitch), w: disc, h: disc, slot: 0, slots: 1 });
      });
    },
  };
}

/** Draws everything of a box but its discs. */
export function draw(pen: Pen, { name, kind, note, mark, outlined }: Group & { outlined?: boolean }, box: Rect): void {
  const low = box.w >= rowWidth;
  const g = pen.group("sg-card", box.x, box.y, { "data-box": name });
  const room = low ? textWidth - padding : box.w - 2 * padding, style = mark ? `t-s t-b ${markStyle(mark)}` : "t-s t-dim";
  g.rect("sg-box", { x: 0.5, y: 0.5, w: box.w - 1, h: box.h - 1 }, 3);
  if (outlined) g.rect("sel", { x: 0, y: 0, w: box.w, h: box.h }, 3);
  const width = g.text("t-h t-b", padding, 20, name, room) + 7;
  if (low) g.text("t-s t-faint", padding + width, 20, kind, room - width);
  else g.text("t-s t-faint", padding, 36, kind, room + padding / 2);
  g.text(style, padding, low ? 40 : box.h - 10, note, room + padding / 2);
}
