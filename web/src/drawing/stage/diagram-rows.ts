// The rows widget: named lines of chips, each with a note at the right. In a slim card, each is set on two lines.

import type { StageLine } from "../../base/bridge/schema";
import * as Say from "../../base/words/stage";
import type { Widget } from "./compact";
import { clamp, sum } from "./geometry";
import type { Painter } from "./painter";
import { markStyle, widthOf, type Pen } from "./pen";
import { chipWidth, drawChip, slimChip } from "./diagram-chips";

const usual = { pitch: 27, chipHeight: 22, gap: 5, caption: 20, slimPitch: 36, slimLine: 17, nameChar: 6.2, char: 5.8 };
const compact = { pitch: 18, chipHeight: 16, gap: 3, caption: 16, slimPitch: 29, slimLine: 14, nameChar: 5.2, char: 5 };
const spacing = (w: Widget): typeof usual => (w.compact ? compact : usual);

const namesWidth = (w: Widget): number => (w.width ? Math.ceil(w.width * spacing(w).nameChar) + 9 : 0);
const top = (w: Widget): number => (w.name ? spacing(w).caption : 0);
const leastWidth = (w: Widget): number => Math.min(290, namesWidth(w) + Math.max(w.chars ?? 12, w.compact === "roomy" ? 25 : 0) * spacing(w).char);

const slimGap = 2;
const isSlim = (w: Widget, width = Infinity): boolean => width < Math.min(240, Math.floor(leastWidth(w)));

/** Sets a line on two. Values follow the name. Boxed chips go beneath it, except for the first few if there are too many. */
function fold({ name = "", chips = [] }: StageLine, width: number): { chips: ReturnType<typeof slimChip>[]; left: number }[] {
  const all = chips.map(slimChip), left = widthOf(name, "t-xs t-b") + 5, fits = (some: typeof all, from: number): boolean => from + sum(some.map((c) => c.w + slimGap)) - slimGap <= width;
  let above = chips[0]?.style && fits(all, left) ? all.length : 0;
  while (!fits(all.slice(above), 0) && fits(all.slice(0, above + 1), left)) above++;
  return [{ chips: all.slice(0, above), left }, { chips: all.slice(above), left: 0 }];
}

/** Draws a line in a slim card. Its note takes the first free place, or is left out. */
function drawSlimLine(pen: Pen, line: StageLine, width: number, { slimLine }: typeof usual): void {
  const base = slimLine / 2 + 3.5;
  pen.text(line.strong ? "t-xs t-b" : "t-xs t-faint", 0, base, line.name, width);
  const [upper = 0, lower = 0] = fold(line, width).map(({ chips, left }, i) => {
    const end = (n: number): number => left + sum(chips.slice(0, n).map((c) => c.w + slimGap));
    let shown = chips.length, x = left;
    while (shown > 1 && end(shown) - slimGap + (shown < chips.length ? 16 : 0) > width) shown--;
    const limit = width - (shown < chips.length ? 16 : 0), spare = clamp((limit + slimGap - end(shown)) / shown, 0, 6);
    for (const chip of chips.slice(0, shown)) {
      const w = Math.min(Math.floor(chip.w + spare), limit - x);
      chip.draw(pen, x, i * slimLine - (i ? 0 : 1), w);
      x += w + slimGap;
    }
    if (shown < chips.length) x += pen.text("t-xs t-dim", x, i * slimLine + base, `+${chips.length - shown}`);
    return x;
  });
  const tone = markStyle(line.mark), style = `t-xs ${tone ? `t-b ${tone}` : "t-dim"}`;
  if (!lower) pen.text(style, 0, slimLine + 11, line.note, width + 2);
  else if (widthOf(line.note ?? "", style) <= width - upper) pen.text(style, width, base, line.note, Infinity, "end");
}

function drawLine(pen: Pen, { name, chips = [], note, mark, strong }: StageLine, w: Widget, width: number): void {
  const { chipHeight, gap } = spacing(w), size = w.compact ? "t-xs" : "t-s";
  // In a compact card, chips move closer to a short name before their note is cut.
  const leaves = width - sum(chips.map((c) => chipWidth(c) + gap)) - widthOf(note ?? "", "t-xs") - 5;
  const left = Math.min(namesWidth(w), w.compact ? Math.max(leaves, widthOf(name ?? "", "t-xs t-b") + 4) : Infinity);
  const base = chipHeight / 2 + 4.3, widths = chips.map(chipWidth), end = (n: number): number => left + sum(widths.slice(0, n)) + gap * (n - 1);
  pen.text(`${size} ${strong ? "t-b" : "t-faint"}`, 0, base, name, chips.length ? left - 3 : width / 2);
  let shown = chips.length;
  while (shown > 1 && end(shown) + (shown < chips.length ? 22 : 0) > width) shown--;
  const rest = shown < chips.length ? `+${chips.length - shown}` : "", limit = width - (rest ? 22 : 0);
  chips.slice(0, shown).forEach((chip, i) => {
    const x = end(i) + gap;
    // Text whose note has no room stays at the left.
    const own = chip.style && (widths[i] ?? 0) > limit - x ? { ...chip, note: "" } : chip;
    drawChip(pen, own, { x, y: 0, w: Math.min(chipWidth(own), limit - x), h: chipHeight });
  });
  const tone = markStyle(mark), color = tone ? `t-b ${tone}` : "t-dim", free = width - (chips.length ? end(shown) : Math.max(left, widthOf(name ?? "", "t-s t-b"))) - 7;
  const style = `${widthOf(note ?? "", `t-s ${color}`) > free ? "t-xs" : size} ${color}`;
  if (rest) pen.text("t-xs t-dim", width, base, rest, Infinity, "end");
  // A note that would lose more than a third is left out.
  else if (widthOf(note ?? "", style) <= 1.5 * free) pen.text(style, width, base, note, free, "end");
}

export const rows: Painter = {
  size(w, _, width) {
    const { pitch, chipHeight, slimPitch, slimLine } = spacing(w);
    const { chars = 12, height: n = 0 } = w, height = top(w) + (isSlim(w, width) ? (n - 1) * slimPitch + slimLine + (w.compact ? 13 : 15) : n * pitch - (pitch - chipHeight));
    return { min: leastWidth(w), want: namesWidth(w) + chars * 7.2, slim: Math.min(leastWidth(w), Math.max(96, chars * 3.5)), height };
  },
  lineY: (w, i, _, width) => top(w) + (isSlim(w, width) ? i * spacing(w).slimPitch + 7 : i * spacing(w).pitch + spacing(w).chipHeight / 2),
  lineDepth: (w, width) => (isSlim(w, width) ? spacing(w).slimLine : 0),
  lineGap(w, i, width) {
    const line = w.lines?.[i], { name = "", chips = [], note = "" } = line ?? {};
    if (line && isSlim(w, width)) {
      const [upper, lower] = fold(line, width), noted = lower?.chips.length ? widthOf(note, "t-xs t-b") : 0;
      return [(upper?.left ?? 0) + sum(upper?.chips.map((c) => c.w + 8) ?? []), width - noted];
    }
    return [Math.max(namesWidth(w), widthOf(name, "t-s t-b")) + sum(chips.map((c) => chipWidth(c) + spacing(w).gap)), width - widthOf(note, "t-s t-b")];
  },
  draw(pen, w, width) {
    const { lines = [], more = 0 } = w, shown = more && lines.length > 1 ? lines.slice(0, -1) : lines;
    pen.text("t-s t-faint", 0, 12, w.name, width);
    const slim = isSlim(w, width), y = (i: number): number => top(w) + i * spacing(w)[slim ? "slimPitch" : "pitch"];
    shown.forEach((line, i) => (slim ? drawSlimLine(pen.group("", 0, y(i)), line, width, spacing(w)) : drawLine(pen.group("", 0, y(i)), line, w, width)));
    if (shown.length < lines.length || !lines.length) pen.text("t-s t-faint", 0, y(shown.length) + spacing(w).chipHeight / 2 + 4, lines.length ? Say.more(more + 1) : w.text, width);
  },
};
