// Measures and draws chips: short texts, boxed or not, with an icon and a note.

import type { Mark } from "../../base/bridge/schema";
import { epochClass } from "../draw/ink";
import type { Chip, Density } from "./compact";
import type { Rect } from "./geometry";
import { markStyle, widthOf, type Pen } from "./pen";

/** More icons on the grid of Pen's. */
const icons: Readonly<Record<string, string>> = {
  check: "M4 10.5l4 4 8-9",
  cross: "M5 5l10 10M15 5 5 15",
  refused: "M10 3a7 7 0 1 0 .01 0ZM5 15 15 5",
  clock: "M10 3a7 7 0 1 0 .01 0ZM10 6v4.3l2.8 1.7",
};

export const iconWidth = 20;

export const drawIcon = (pen: Pen, name: string, x: number, y: number, compact?: Density): void =>
  compact ? pen.icon(name, x + 3, y + 2, icons[name], 0.7) : pen.icon(name, x, y, icons[name]);

/** The text style for something that a mark or an epoch colors. */
export const toneStyle = (mark: Mark | undefined, epoch = 0): string => markStyle(mark) || (epoch ? `t-tone${epochClass(epoch)}` : "");

/** Breaks a text into at most so many lines. The last one holds the rest. indent is taken from the first line. */
export function wrap(text: string, style: string, width: number, most: number, indent = 0): string[] {
  const lines = [""];
  for (const word of text.split(" ")) {
    const last = lines.length - 1, longer = lines[last] ? `${lines[last]} ${word}` : word, used = last ? 0 : indent;
    if (lines.length >= most || (!lines[last] && !used) || used + widthOf(longer, style) <= width) lines[last] = longer;
    else lines.push(word);
  }
  return lines;
}

function styleOf({ style, compact }: Chip): string {
  if (compact) return style === "large" ? "t-m t-b" : style === "bold" ? "t-xs t-b" : "t-xs";
  return style === "large" ? "t-l t-b" : style === "bold" ? "t-h t-b" : style ? "t-h" : "";
}

/** The width of a chip on one line. */
export function chipWidth(chip: Chip): number {
  return Math.ceil((chip.icon ? iconWidth : 0) + widthOf(chip.text, styleOf(chip)) + (chip.note ? widthOf(chip.note, "t-s") + 5 : 0) + (chip.style ? 1 : chip.compact ? 8 : 14));
}

/** Draws a chip, centered in a box. In a grid, a large chip is boxed too, and a tall box has the note on a second line. */
export function drawChip(pen: Pen, chip: Chip, box: Rect, inGrid = false): void {
  const { text, note = "", icon, mark, epoch } = chip, boxed = !chip.style || (inGrid && chip.style === "large"), room = box.w - (boxed ? 5 : -1);
  const g = pen.group(boxed ? `sg-cell sg-chip is-${mark || "open"}${mark === "lost" || mark === "caution" ? "" : epochClass(epoch)}` : "sg-ink");
  const tone = mark === "missing" || mark === "struck" ? "t-faint" : boxed ? "" : toneStyle(mark, epoch), middle = box.y + box.h / 2;
  if (boxed) g.rect("", { x: box.x + 0.5, y: box.y + 0.5, w: box.w - 1, h: box.h - 1 });
  const line = (style: string, words: string, y: number, first: boolean, after = ""): void => {
    const own = Math.min(room, widthOf(words, style)), rest = after ? widthOf(after, "t-s") + 5 : 0;
    const lead = first && icon && own + iconWidth <= room ? iconWidth : 0, tail = lead + own + rest <= room ? rest : 0;
    const x = box.x + (box.w - lead - own - tail) / 2, base = y + (style.startsWith("t-l") ? 7 : 4.3);
    if (lead && icon) drawIcon(g, icon, x, y - 9, chip.compact);
    g.text(`${style} ${tone}`, x + lead, base, words, room + 1);
    if (tail) g.text("t-s t-dim", x + lead + own + 5, base, after);
    if (mark === "struck" && first) g.path("sg-strike", `M${Math.round(x + lead - 1)} ${Math.round(y) + 0.5}h${Math.ceil(own + 2)}`);
  };
  const linePitch = chip.compact ? 12.5 : 15;
  const tall = box.h > 2 * linePitch, weight = chip.style === "plain" || mark === "missing" || !(inGrid || chip.style) ? "" : " t-b";
  const usual = [...(chip.style === "large" ? ["t-l"] : []), ...(chip.style || tall ? ["t-h"] : []), ...(box.h < 20 && boxed ? [] : ["t-m"])];
  const sizes = [...(!chip.compact ? usual : chip.style === "large" ? ["t-m"] : []), "t-xs"].map((size) => size + weight);
  const fitting = (styles: readonly string[]): string => styles.find((s) => widthOf(text, s) + (icon ? iconWidth : 0) <= room) ?? `t-xs${weight}`;
  if (!tall || (chip.style === "large" && chipWidth(chip) + 8 <= room)) return line(fitting(sizes), text, middle, true, note);
  const style = fitting(sizes.filter((s) => !s.startsWith("t-l"))), most = Math.floor((box.h - 2) / linePitch);
  const texts = wrap(text, style, room, Math.min(2, most - (note ? 1 : 0))), notes = note ? wrap(note, "t-xs", room, most - texts.length) : [];
  const top = middle - ((texts.length + notes.length - 1) * linePitch) / 2;
  texts.forEach((words, i) => line(style, words, top + i * linePitch, i === 0));
  notes.forEach((words, i) => g.text("t-xs t-dim", box.x + box.w / 2, top + (texts.length + i) * linePitch + 4.5, words, room + 1, "middle"));
}

/** A chip's least width, and how to draw it in small type, for a slim card. */
export function slimChip(chip: Chip): { w: number; draw(pen: Pen, x: number, y: number, w: number): void } {
  const own: Chip = chip.style === "large" ? { ...chip, style: "bold" } : chip;
  return {
    w: own.style ? chipWidth({ ...own, note: "" }) : Math.ceil(widthOf(own.text, "t-xs")) + 5,
    draw: (pen, x, y, w) => drawChip(pen, own, { x, y, w, h: chip.compact ? 14 : 17 }),
  };
}

/** Draws a card's badge, which ends at right, if it has room. */
export function drawBadge(pen: Pen, badge: Chip, right: number, room: number): void {
  const w = Math.min(room, chipWidth(badge) + 6);
  if (w > 30) drawChip(pen, badge, { x: right - w, w, ...(badge.compact ? { y: 7, h: 16 } : { y: 5, h: 20 }) }, true);
}
