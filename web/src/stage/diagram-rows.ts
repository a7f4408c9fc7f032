// The rows widget: named lines of chips, each with a note at the right. In a slim card, each is set on two lines.

import type { StageLine, Widget } from "../bridge/schema";
import * as Say from "../words/stage";
import { clamp, sum } from "./geometry";
import type { Painter } from "./painter";
import { markStyle, widthOf, type Pen } from "./pen";
import { chipWidth, drawChip, slimChip } from "./diagram-chips";

const pitch = 27, chipHeight = 22, gap = 5, captionHeight = 20;

const namesWidth = (w: Widget): number => (w.width ? Math.ceil(w.width * 6.2) + 9 : 0);
const top = (w: Widget): number => (w.name ? captionHeight : 0);
const leastWidth = (w: Widget): number => Math.min(290, namesWidth(w) + (w.chars ?? 12) * 5.8);

const slimPitch = 36, slimLine = 17, slimGap = 2;
const isSlim = (w: Widget, width = Infinity): boolean => width < Math.min(240, Math.floor(leastWidth(w)));

/** Sets a line on two. Values follow the name. Boxed chips go beneath it, except for the first few if there are too many. */
function fold({ name = "", chips = [] }: StageLine, width: number): { chips: ReturnType<typeof slimChip>[]; left: number }[] {
  const all = chips.map(slimChip), left = widthOf(name, "t-xs t-b") + 5, fits = (some: typeof all, from: number): boolean => from + sum(some.map((c) => c.w + slimGap)) - slimGap <= width;
  let above = chips[0]?.style && fits(all, left) ? all.length : 0;
  while (!fits(all.slice(above), 0) && fits(all.slice(0, above + 1), left)) above++;
  return [{ chips: all.slice(0, above), left }, { chips: all.slice(above), left: 0 }];
}

/** Draws a line in a slim card. Its note takes the first free place, or is left out. */
function drawSlimLine(pen: Pen, line: StageLine, width: number): void {
  pen.text(line.strong ? "t-xs t-b" : "t-xs t-faint", 0, 12, line.name, width);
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
    if (shown < chips.length) x += pen.text("t-xs t-dim", x, i * slimLine + 12, `+${chips.length - shown}`);
    return x;
  });
  const tone = markStyle(line.mark), style = `t-xs ${tone ? `t-b ${tone}` : "t-dim"}`;
  if (!lower) pen.text(style, 0, slimLine + 11, line.note, width + 2);
  else if (widthOf(line.note ?? "", style) <= width - upper) pen.text(style, width, 12, line.note, Infinity, "end");
}

function drawLine(pen: Pen, { name, chips = [], note, mark, strong }: StageLine, left: number, width: number): void {
  const base = chipHeight / 2 + 4.3, widths = chips.map(chipWidth), end = (n: number): number => left + sum(widths.slice(0, n)) + gap * (n - 1);
  pen.text(strong ? "t-s t-b" : "t-s t-faint", 0, base, name, chips.length ? left - 3 : width / 2);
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
  const style = `${widthOf(note ?? "", `t-s ${color}`) > free ? "t-xs" : "t-s"} ${color}`;
  if (rest) pen.text("t-xs t-dim", width, base, rest, Infinity, "end");
  // A note that would lose more than a third is left out.
  else if (widthOf(note ?? "", style) <= 1.5 * free) pen.text(style, width, base, note, free, "end");
}

export const rows: Painter = {
  size(w, _, width) {
    const { chars = 12, height: n = 0 } = w, height = top(w) + (isSlim(w, width) ? n * slimPitch - 4 : n * pitch - (pitch - chipHeight));
    return { min: leastWidth(w), want: namesWidth(w) + chars * 7.2, slim: Math.min(leastWidth(w), Math.max(96, chars * 3.5)), height };
  },
  lineY: (w, i, _, width) => top(w) + (isSlim(w, width) ? i * slimPitch + 7 : i * pitch + chipHeight / 2),
  lineDepth: (w, width) => (isSlim(w, width) ? slimLine : 0),
  lineGap(w, i, width) {
    const line = w.lines?.[i], { name = "", chips = [], note = "" } = line ?? {};
    if (line && isSlim(w, width)) {
      const [upper, lower] = fold(line, width), noted = lower?.chips.length ? widthOf(note, "t-xs t-b") : 0;
      return [(upper?.left ?? 0) + sum(upper?.chips.map((c) => c.w + 8) ?? []), width - noted];
    }
    return [Math.max(namesWidth(w), widthOf(name, "t-s t-b")) + sum(chips.map((c) => chipWidth(c) + gap)), width - widthOf(note, "t-s t-b")];
  },
  draw(pen, w, width) {
    const { lines = [], more = 0 } = w, shown = more && lines.length > 1 ? lines.slice(0, -1) : lines;
    pen.text("t-s t-faint", 0, 12, w.name, width);
    const slim = isSlim(w, width), y = (i: number): number => top(w) + i * (slim ? slimPitch : pitch);
    shown.forEach((line, i) => (slim ? drawSlimLine(pen.group("", 0, y(i)), line, width) : drawLine(pen.group("", 0, y(i)), line, namesWidth(w), width)));
    if (shown.length < lines.length || !lines.length) pen.text("t-s t-faint", 0, y(shown.length) + 15, lines.length ? Say.more(more + 1) : w.text, width);
  },
};
