// Draws the members of a large group, as tiles or dots.

import type { Shape } from "../../base/bridge/schema";
import { epochClass } from "../draw/ink";
import { shownId } from "./card";
import type { Card } from "./compact";
import type { Rect } from "./geometry";
import { flagsText, isDown } from "./nodes";
import { statusStyle, widthOf, type Pen, type Sign } from "./pen";

const pipPitch = 7;

/** Draws a tile: a title, one pip for each request, and a status if it is not the usual one. shape is that of the node's own status. */
export function drawTile(pen: Pen, card: Card, { w, h }: Rect, flags: readonly string[], shape: Shape): void {
  const { busy = 0, queued = 0 } = card, sign: Sign = isDown(flags) ? "down" : (card.shape ?? (card.status === undefined ? shape : "circle")), usual = sign === "circle" || sign === "pill";
  const g = pen.group(`sg-card is-${sign}${card.excluded ? " is-out" : ""}`), small = h < 40, room = w - 24;
  g.rect("sg-box", { x: 0.5, y: 0.5, w: w - 1, h: h - 1 }, 3);
  if (!usual) g.sign(sign, small ? w / 2 : w - 11, small ? h / 2 : 12);
  if (small && !usual) return;
  const perRow = Math.floor((w - 10) / pipPitch), rows = Math.max(1, Math.floor((h - (small ? 6 : 36)) / 12)), top = small ? (h - 12 * rows) / 2 + 1 : card.compact ? 16 : 22, pips = ["", ""];
  for (let i = 0; i < Math.min(busy + queued, perRow * rows); i++) pips[+(i >= busy)] += `M${6.5 + (i % perRow) * pipPitch} ${top + 0.5 + Math.floor(i / perRow) * 12}h4v9h-4Z`;
  pips.forEach((d, waits) => d && g.path(waits ? "sg-queued" : "sg-busy", d));
  if (small) return;
  const title = `${card.title} ${shownId(card)}`.trim();
  g.text("t-s", 6, card.compact ? 13 : 16, widthOf(title, "t-s") <= room || card.anonymous ? title : card.id, room);
  g.text(`t-xs ${statusStyle(sign)}`, 6, h - (card.compact ? 4 : 6), [flagsText(flags), isDown(flags) && !card.excluded ? "" : card.status].filter(Boolean).join(", "), w - 9);
}

export const loadOf = ({ busy = 0, queued = 0 }: Card): number => busy + queued;

/** Draws a dot. If any node has a load, peak is the highest; dots are then shaded by theirs, and show it where it fits. */
export function drawDot(pen: Pen, card: Card, { w }: Rect, flags: readonly string[], shape: Shape, peak: number): void {
  const shown = card.shape ?? shape, load = loadOf(card), middle = { x: w / 2, y: w / 2 };
  if (isDown(flags)) pen.sign("down", w / 2, w / 2, 0, w * 0.25);
  else if (peak && shown === "circle" && !card.excluded) {
    const shade = Math.ceil((3 * load) / Math.max(peak, 3));
    pen.circle(`sg-dot is-load${shade}`, middle, w * 0.44);
    if (load && w >= 18 && load < 100) pen.text(shade > 2 ? "t-xs t-b t-paper" : "t-xs", w / 2, w / 2 + 4, String(load), Infinity, "middle");
  } else pen.circle(`sg-dot is-${shown}${epochClass(card.ink)}`, middle, w * (shown === "dashed" ? 0.17 : 0.36));
}
