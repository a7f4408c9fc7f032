// The parts of a diagram that explain it: paragraphs, step charts, footers and the headings of rows.

import type { Card, Widget } from "./compact";
import { clamp, overlaps, type Rect } from "./geometry";
import type { Painter } from "./painter";
import { markStyle, widthOf, type Pen } from "./pen";
import { drawIcon, iconWidth, wrap } from "./diagram-chips";

/** The styles, line pitch and average character width of ordinary and of large text. */
const small = { lead: "t-m t-b", rest: "t-m t-dim", pitch: 17, char: 6.1 }, large = { lead: "t-serif", rest: "t-serif", pitch: 25, char: 9.4 };

/** Large text becomes small in less than its least width. */
function typeOf({ tall, chars = 40, compact }: Widget, width = Infinity): typeof small {
  if (compact) return { lead: "t-s t-b", rest: tall ? "t-s" : "t-s t-dim", pitch: 15, char: 5.6 };
  return !tall ? small : width < Math.min(200, Math.floor(chars * large.char)) ? { ...small, rest: "t-m" } : large;
}

export const text: Painter = {
  size(w, _, width) {
    const { tall, chars = 40 } = w, { pitch, char } = typeOf(w, width), all = chars * char, min = Math.min(all, tall ? 200 : 104), room = width ?? min;
    // Wrapping wastes about half a word on each line.
    return { min, want: Math.min(all, 2 * min), height: (all <= room ? 1 : Math.ceil(all / (room - 3 * char))) * pitch - 2 };
  },
  draw(pen, w, width) {
    const type = typeOf(w, width), most = Math.round((text.size(w, false, width).height + 2) / type.pitch), y = (i: number): number => (i + 0.74) * type.pitch;
    const lead = wrap(w.name ?? "", type.lead, width, most), last = lead.length - 1, indent = w.name ? widthOf(`${lead[last]} `, type.lead) + 1 : 0;
    lead.forEach((line, i) => pen.text(`${type.lead} ${markStyle(w.mark)}`, 0, y(i), line, width + 1));
    wrap(w.text ?? "", type.rest, width, most - last, indent).forEach((line, i) => pen.text(type.rest, i ? 0 : indent, y(last + i), line, width + 1 - (i ? 0 : indent)));
  },
};

const captionHeight = 18, plotHeightOf = (w: Widget): number => (w.compact ? 26 : 84);

export const steps: Painter = {
  size: (w) => ({ min: w.compact ? 100 : 150, want: 185, height: (w.name ? captionHeight : 0) + plotHeightOf(w) + 34 }),
  draw(pen, widget, width) {
    const { name, steps: all = [], max = 0 } = widget, plotHeight = plotHeightOf(widget);
    const top = (name ? captionHeight : 0) + 15, floor = top + plotHeight, most = Math.max(1, max, ...all.map((s) => s.value)), taken: Rect[] = [];
    const x = (i: number): number => Math.round((i * width) / Math.max(5, all.length)), y = (i: number): number => Math.round(floor - (Math.max(0, all[i]?.value ?? 0) / most) * plotHeight);
    const write = (style: string, words: string | undefined, left: (w: number) => number, base: number): void => {
      const w = widthOf(words ?? "", style), rect = { x: clamp(left(w), 0, width - w), y: base - 10, w: w + 2, h: 12 };
      if (w && !taken.some((t) => overlaps(t, rect)) && taken.push(rect)) pen.text(style, rect.x, base, words, width);
    };
    pen.text("t-s t-faint", 0, 11, name, width);
    pen.path("sg-rule", `M0 ${floor + 0.5}H${width}`);
    let now = -1;
    all.forEach(({ expected }, i) => {
      if (expected && i) pen.rect("sg-gap", { x: x(i - 1), y: Math.min(y(i), y(i - 1)), w: x(i) - x(i - 1), h: Math.abs(y(i) - y(i - 1)) });
      else now = i;
    });
    all.forEach(({ expected }, i) => pen.path(expected ? "sg-link is-expected" : "sg-link", `M${x(i)} ${y(Math.max(0, i - 1))}V${y(i)}H${x(i + 1)}`));
    if (now >= 0) pen.circle("sg-cursor", { x: x(now + 1) - 3, y: y(now) }, 3.5);
    // The newest labels have precedence.
    for (const [i, { text: value, label, expected }] of [...all.entries()].reverse()) {
      write(expected ? "t-s t-b t-doubt" : "t-s t-dim", value, () => x(i) + (i ? 3 : 0), y(i) - 5);
      write("t-s t-dim", label, (w) => x(i) - w / 2, floor + 16);
    }
  },
};

/** In a narrow card, a footer has two lines. */
const hasTwoLines = (w: Widget, width = Infinity): boolean => width < (w.compact ? 240 : 200);
const footerHeight = (w: Widget, width?: number): number => (hasTwoLines(w, width) ? (w.compact ? 30 : 35) : w.compact ? 21 : 29);

/** Writes a footer's name above its note, or wraps it if there is none. The icon stands before the note, or the whole name. */
function writeTwoLines(pen: Pen, { name = "", text: note, label: icon, compact }: Widget, tone: string, width: number): void {
  const style = tone ? `t-xs t-b ${tone}` : "t-xs", room = width - 8;
  const indent = icon && (!note || widthOf(note, "t-xs t-b") + iconWidth <= room) ? iconWidth - 2 : 0;
  const lines = note ? [name] : wrap(name, style, room - indent, 2), top = note || lines.length > 1 ? 14 : 21, left = note ? 0 : indent;
  if (icon && indent) drawIcon(pen, icon, 2, note ? 15.5 : 8, compact);
  lines.forEach((line, i) => pen.text(style, 5 + left, top + i * 14, line, room - left));
  pen.text(`t-xs t-b ${tone}`, 5 + indent, 29, note, room - indent);
}

/** A footer is drawn across the whole card, without its padding. */
export const footer: Painter = {
  size: (w, _axis, width) => ({ min: 0, want: 0, height: footerHeight(w, width) }),
  draw(pen, w, width) {
    const { name = "", text: note = "", label: icon, mark } = w;
    const tone = markStyle(mark), g = pen.group(`sg-footer${tone && ` is-${tone.slice(2)}`}`), style = tone ? `t-m t-b ${tone}` : "t-m", left = 10 + (icon ? iconWidth : 0);
    g.rect("", { x: 1, y: 0, w: width - 2, h: footerHeight(w, width) - 1 });
    g.path("sg-rule", `M1 .5H${width - 1}`);
    const words = w.compact ? g.group("", 0, hasTwoLines(w, width) ? -3 : -4) : g;
    if (hasTwoLines(w, width)) return writeTwoLines(words, w, tone, width);
    if (icon) drawIcon(words, icon, 9, 5, w.compact);
    const room = width - left - 10, need = widthOf(name, style) + widthOf(note, "t-m t-b") + 8, size = need > room || w.compact ? "t-xs" : "t-m";
    const used = words.text(style.replace("t-m", size), left, 18.5, name, room);
    if (room - used > 30) words.text(`${size} t-b ${tone}`, width - 10, 18.5, note, room - used - 6, "end");
  },
};

/** Draws a row's heading: on one line if the box is that low, and otherwise with its note wrapped beneath. */
export function drawHeading(pen: Pen, { title, note = "" }: Card, { w, h }: Rect): void {
  const low = h < 30, width = pen.text("t-m t-b t-halo", 0, low ? 12 : 19, title, w + 4) + 6;
  if (low) pen.text("t-s t-faint t-halo", width, 12, note, w - width + 1);
  else wrap(note, "t-s", w, Math.floor((h - 24) / 15)).forEach((line, i) => pen.text("t-s t-faint", 0, 35 + i * 15, line, w + 4));
}
