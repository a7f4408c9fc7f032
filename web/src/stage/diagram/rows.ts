// The rows widget: named lines of chips, each with a note at the right.

import type { StageLine, Widget } from "../../engine/stage";
import * as Say from "../../words/stage";
import { sum } from "../geometry";
import type { Painter } from "../painter";
import { markStyle, widthOf, type Pen } from "../pen";
import { chipWidth, drawChip } from "./chips";

const pitch = 27, chipHeight = 22, gap = 5, captionHeight = 20;

const namesWidth = (w: Widget): number => (w.width ? Math.ceil(w.width * 6.2) + 9 : 0);
const top = (w: Widget): number => (w.name ? captionHeight : 0);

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
  size(w) {
    const left = namesWidth(w), chars = w.chars ?? 12;
    return { min: Math.min(290, left + chars * 5.8), want: left + chars * 7.2, height: top(w) + (w.height ?? 0) * pitch - (pitch - chipHeight) };
  },
  lineY: (w, i) => top(w) + i * pitch + chipHeight / 2,
  lineGap(w, i, width) {
    const { name = "", chips = [], note = "" } = w.lines?.[i] ?? {};
    return [Math.max(namesWidth(w), widthOf(name, "t-s t-b")) + sum(chips.map((c) => chipWidth(c) + gap)), width - widthOf(note, "t-s t-b")];
  },
  draw(pen, w, width) {
    const { lines = [], more = 0 } = w, shown = more && lines.length > 1 ? lines.slice(0, -1) : lines;
    pen.text("t-s t-faint", 0, 12, w.name, width);
    shown.forEach((line, i) => drawLine(pen.group("", 0, top(w) + i * pitch), line, namesWidth(w), width));
    if (shown.length < lines.length || !lines.length) pen.text("t-s t-faint", 0, top(w) + shown.length * pitch + 15, lines.length ? Say.more(more + 1) : w.text, width);
  },
};
