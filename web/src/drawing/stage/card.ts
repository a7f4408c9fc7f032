// Measures and draws cards, and the frames around groups and parts.

import { epochClass } from "../draw/ink";
import * as Say from "../../base/words/stage";
import { sized, type Card, type Widget } from "./compact";
import { bars, meter, states } from "./gauges";
import { sum, type Rect } from "./geometry";
import { diagram, graph } from "./graph-loader";
import { log } from "./logs";
import { flagsText, isDown, nodeOf } from "./nodes";
import type { Painter, WidgetContext } from "./painter";
import { statusStyle, widthOf, type Pen, type Sign } from "./pen";
import { blocks, queue } from "./strips";
import { facts, table, tree } from "./tables";

const painters: Readonly<Record<string, Painter>> = { facts, table, log, queue, blocks, meter, bars, states, tree, graph };

export const painterOf = ({ kind }: Widget): Painter => (painters[kind] ?? diagram?.painters[kind]) as Painter;

const padding = 10, slimPadding = 4, statusHeight = 18, widgetGap = 8, iconWidth = 23;
export const headerHeight = 28;
/** The measures of a compact card. From the width statusBeside on, its status is in its header. */
export const compactCard = { padding: 5, header: 21, status: 15, gap: 3, statusBeside: 250 };
/** A card that wants at least this much has its status in the header, and a row of its own on a phone. */
const wideFrom = 260;

/** The ID to show beside a card's title. A name with a number, such as "Session 1", gets no second one. */
export const shownId = ({ id, title, named, anonymous }: Card): string => (!anonymous && nodeOf(id) === id && title !== id && !(named && /\d$/.test(title)) ? id : "");

export interface CardSize {
  /** The least width, without the icon; the least with it; and the preferred width. */
  tight: number;
  min: number;
  want: number;
  slim: number;
  height: number;
  wide: boolean;
  /** The top of each widget. */
  tops: number[];
}

/** A bare card has no padding, and a tight or a slim one has less. */
function paddingOf(card: Card, width: number, { min, tight, slim }: CardSize): number {
  if (card.style === "bare") return 0;
  if (card.compact) return compactCard.padding;
  return width < tight && slim < tight ? slimPadding + (width > 140 ? 2 : 0) : width < min ? padding - 3 : padding;
}

const titleStyle = (card: Card): string => (card.compact ? "t-m t-b" : "t-h t-b");

function compactSize(card: Card, axis: boolean, width?: number): CardSize {
  const { widgets = [] } = card, { header, gap } = compactCard, sides = card.style === "bare" ? 0 : 2 * compactCard.padding;
  const sizes = widgets.map((w) => painterOf(w).size(w, axis, width && width - (w.kind === "footer" ? 0 : sides)));
  // An inset's title can change during a run, so it must not affect the size.
  const title = nodeOf(card.id) ? widthOf(card.title, titleStyle(card)) + widthOf(shownId(card), "t-s") + 6 : 100;
  const outer = (...widths: number[]): number => Math.ceil(Math.max(...widths)) + sides;
  const hasStatus = card.status !== undefined, wide = (width ?? 0) >= compactCard.statusBeside;
  const want = outer(...sizes.map((s) => s.want + 12), title + iconWidth, hasStatus ? 170 : 120);
  const min = outer(...sizes.map((s) => s.min), title, !hasStatus ? 60 : card.compact === "roomy" ? 124 : 98);
  const tight = sizes.some((s) => s.slim) ? Math.min(min, outer(...sizes.map((s) => s.slim ?? s.min))) : min;
  const top = (card.style && !card.title ? sides / 2 : header) + (hasStatus && !wide ? compactCard.status : 0);
  const topOf = (i: number): number => top + sum(sizes.slice(0, i).map((s) => s.height + gap));
  const height = Math.ceil(topOf(sizes.length) + (widgets.at(-1)?.kind === "footer" ? -gap : 1));
  return { tight, slim: tight, min, want, wide, height, tops: sizes.map((_, i) => topOf(i)) };
}

/** Measures a card. Widgets that wrap need its width for their height. */
export function cardSize(card: Card, axis: boolean, width?: number): CardSize {
  if (card.compact) return compactSize(card, axis, width);
  const inner = width && width - 2 * paddingOf(card, width, cardSize(card, axis));
  const sizes = (card.widgets ?? []).map((w) => painterOf(w).size(w, axis, w.kind === "footer" ? width : inner));
  const title = nodeOf(card.id) ? widthOf(card.title, "t-h t-b") : 0, header = iconWidth + title + widthOf(shownId(card), "t-s") + 6;
  const least = Math.max(0, ...sizes.map((s) => s.min)), most = Math.max(0, ...sizes.map((s) => s.want)), wide = most + 2 * padding >= wideFrom;
  const head = card.style && !card.title ? padding : card.badge || card.widgets?.[0]?.kind === "rows" || card.widgets?.[0]?.kind === "grid" ? headerHeight + 3 : headerHeight;
  const top = head + (card.status !== undefined && !wide ? statusHeight : 0), tops = sizes.map((_, i) => top + sum(sizes.slice(0, i).map((s) => s.height + widgetGap)));
  const outer = (...widths: number[]): number => Math.ceil(Math.max(...widths)) + 2 * padding;
  const tight = outer(least, card.named || !title ? title : header - iconWidth, 70) - 6;
  const slim = nodeOf(card.id) && sizes.some((s) => s.slim) ? Math.ceil(Math.max(...sizes.map((s) => s.slim ?? s.min))) + 2 * slimPadding : tight;
  return {
    tight, slim, min: outer(least, header, 96), want: outer(most, header, 116), wide, tops,
    height: Math.ceil(top + sum(sizes.map((s) => s.height + widgetGap)) + (card.widgets?.at(-1)?.kind === "footer" ? -widgetGap : sizes.length ? 1 : 2)),
  };
}

/** A line's vertical center, its empty part, and how far it continues below if it is set on two. */
export interface LinePlace {
  y: number;
  gap: number[];
  depth: number;
}

/** Where a card's line is, from the card's top left corner; undefined if the line is not shown. */
export function lineOf(card: Card, name: string, axis: boolean, width: number): LinePlace | undefined {
  const size = cardSize(card, axis, width), pad = paddingOf(card, width, size), inner = width - 2 * pad;
  for (const [k, w] of (card.widgets ?? []).entries()) {
    const i = w.lines?.findIndex((l) => (l.name ?? l.cells[0]?.text) === name) ?? -1, y = i < 0 ? undefined : painterOf(w).lineY?.(w, i, axis, inner);
    if (y === undefined) continue;
    const gap = painterOf(w).lineGap?.(w, i, inner).map((x) => x + pad) ?? [];
    return { y: Math.round((size.tops[k] ?? 0) + y), gap, depth: painterOf(w).lineDepth?.(w, inner) ?? 0 };
  }
  return undefined;
}

/** Writes a status with its sign. x is its left edge, or its right edge if right is set. */
function drawStatus(pen: Pen, card: Card, sign: Sign | undefined, text: string, x: number, y: number, room: number, right: boolean): void {
  const indent = sign && text ? 16 : 0, width = pen.text(sized(card, statusStyle(sign)), right ? x : x + indent, y, text, room - indent, right ? "end" : "start");
  if (sign && width) pen.sign(sign, right ? x - width - 10 : x + 6, y - 4.5);
}

/** Draws the icon, title and ID, leaving out what doesn't fit. Returns where they end. */
function drawTitle(pen: Pen, card: Card, left: number, room: number, facet: boolean): number {
  if (card.style) return left + pen.text(card.style === "bare" ? "t-s t-faint" : titleStyle(card), left, 19, card.title, room) + 6;
  const title = widthOf(card.title, titleStyle(card)), id = !facet || card.anonymous ? shownId(card) : room < 110 ? nodeOf(card.id) : Say.onNode(nodeOf(card.id)), idWidth = id ? widthOf(id, "t-s") + 5 : 0;
  // A slim card has room for only its ID. Its row's heading says what it is.
  if (id && !card.named && room < Math.min(70, title + idWidth)) return left + pen.text(titleStyle(card), left, 19, id, room);
  let x = left;
  if (iconWidth + title + idWidth <= room || !(nodeOf(card.id) || card.compact)) {
    pen.group(`sg-ink${epochClass(card.ink)}`).icon(card.icon, x - 1, 5.5);
    x += iconWidth;
  }
  // Sentences call the node by its ID, so the title gives way to it.
  const kept = card.named || idWidth > room / 2 ? 0 : idWidth;
  x += pen.text(titleStyle(card), x, 19, card.title, left + room - x + 1 - kept) + 5;
  return kept || x + idWidth - 5 <= left + room + 1 ? x + pen.text("t-s t-faint", x, 19, id) : x;
}

/** A label on a card's top border, which takes no room. */
function drawFlags(pen: Pen, flags: readonly string[], width: number): void {
  const text = flagsText(flags), style = isDown(flags) ? "t-xs t-b t-paper" : "t-xs t-b t-doubt", w = Math.min(width - 8, widthOf(text, style) + 12);
  if (!text) return;
  pen.rect(isDown(flags) ? "sg-flag is-down" : "sg-flag", { x: width - w - 6.5, y: -8.5, w, h: 15 }, 3);
  pen.text(style, width - 6.5 - w / 2, 3, text, w - 4, "middle");
}

/** Draws a card, or the frame of a node with parts, with its top left corner at the origin. */
export function drawCard(pen: Pen, card: Card, box: Rect & { parent?: string }, flags: readonly string[], context: WidgetContext): void {
  if (card.style === "heading") return diagram?.drawHeading(pen, card, box);
  const { w, h } = box, size = cardSize(card, context.axis, w), pad = paddingOf(card, w, size), inner = w - 2 * pad, down = isDown(flags), part = box.parent === nodeOf(card.id);
  const g = pen.group(`${card.parts || card.style ? "sg-frame" : "sg-card"}${down ? " is-down" : card.excluded ? " is-out" : ""}`);
  if (card.style !== "bare") g.rect("sg-box", { x: 0.5, y: 0.5, w: w - 1, h: h - 1 }, 3);
  // A compact header is the same, only higher up.
  const head = card.compact ? g.group("", 0, -3.5) : g;
  const titleRoom = inner - (card.badge && (w < size.tight || card.compact) ? widthOf(card.badge.text, "t-xs t-b") + 14 : 0);
  const titleEnd = drawTitle(head, card, pad, titleRoom, !part && card.id.includes("/") && nodeOf(card.id) !== ""), more = card.widgets?.find((x) => x.kind === "log" || x.kind === "blocks")?.more;
  const status = [card.status, more && Say.more(more)].filter(Boolean).join(" · "), sign = down ? undefined : card.shape;
  // A state machine shows its own state, so the status adds only the reason, which a lesson hides until its prediction is answered.
  const statusPen = card.widgets?.some((x) => x.kind === "states") ? head.group("sg-reason") : head;
  const reserved = card.badge ? widthOf(card.badge.text, "t-b") + 26 : size.wide && status ? widthOf(status, sized(card, "t-b")) + 22 : 0, noteRoom = w - pad - titleEnd - reserved - 6;
  if (noteRoom > 40) head.text("t-s t-faint", titleEnd + (card.style ? 0 : 4), 19, card.note && (shownId(card) ? `· ${card.note}` : card.note), noteRoom);
  if (card.badge) diagram?.drawBadge(head, card.badge, w - pad, w - pad - titleEnd - 4);
  if (!card.badge && (size.wide || card.parts)) drawStatus(statusPen, card, sign, status, w - pad, 19, w - pad - titleEnd - 8, true);
  else if (card.status !== undefined && !size.wide) drawStatus(statusPen, card, sign, status, pad, headerHeight + (card.compact ? 6.5 : 10), inner, false);
  const spanOf = (id: string): Rect | undefined => {
    const other = context.spanOf?.(id);
    return other && { ...other, x: other.x - box.x - pad };
  };
  card.widgets?.forEach((widget, i) => {
    // A footer keeps to the bottom edge of a card that is taller than it needs to be.
    const [x, y, width] = widget.kind === "footer" ? [0, (size.tops[i] ?? 0) + h - size.height, w] : [pad, size.tops[i], inner];
    painterOf(widget).draw(g.group(widget.kind === "states" ? "sg-widget sg-machine" : "sg-widget", x, y), widget, width, { ...context, spanOf });
  });
  if (!part) drawFlags(card.compact ? g.group("", 0, -1.5) : g, flags, w);
}

/** Draws a card as an icon, for a thumbnail or a compact figure. */
export function drawIconCard(pen: Pen, card: Card, { w, h }: Rect, flags: readonly string[], named: boolean): void {
  const down = isDown(flags), g = pen.group(`sg-card${down ? " is-down" : card.excluded ? " is-out" : ""}`), x = named ? 4 : (w - 18) / 2;
  g.rect("sg-box", { x: 0.5, y: 0.5, w: w - 1, h: h - 1 }, 3);
  if (down) g.sign("down", x + 9, h / 2, 0, 5.5);
  else g.icon(card.icon, x, (h - 18) / 2);
  if (named) g.text("t-s t-b", 24, h / 2 + 4, nodeOf(card.id), w - 25);
  if (!down && (card.shape === "octagon" || card.shape === "diamond" || card.shape === "double")) g.sign(card.shape, w - 2, 2);
}
