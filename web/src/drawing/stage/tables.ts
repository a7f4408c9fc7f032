// The widgets that are lines of text: facts, tables and trees.

import type { Cell, StageLine } from "../../base/bridge/schema";
import * as Say from "../../base/words/stage";
import { sized, type Widget } from "./compact";
import { sum } from "./geometry";
import type { Painter } from "./painter";
import { charsWidth, markStyle, widthOf, type Pen } from "./pen";

const usual = { linePitch: 19, headHeight: 18, treePitch: 22, columnGap: 9 };
const compact = { linePitch: 15, headHeight: 15, treePitch: 19, columnGap: 6 };
const spacing = (w: Widget): typeof usual => (w.compact ? compact : usual);

/** Writes a value: plain text, or boxed if it has a mark. x is its left edge, or its right edge if right is set. */
function drawValue(pen: Pen, widget: Widget, cell: Cell | undefined, x: number, y: number, room: number, right = false): void {
  if (!cell?.text) return;
  if (cell.mark) {
    const w = Math.min(room + 2, widthOf(cell.text, "t-xs t-b") + 9);
    pen.cell(cell, { x: right ? x - w : x - 1, w, ...(widget.compact ? { y: y - 11, h: 14 } : { y: y - 12.5, h: 17 }) });
  } else pen.text(sized(widget, right ? "t-b" : ""), x, y, cell.text, room, right ? "end" : "start");
}

/** The lines to draw. If some did not fit, the last one gives way to a count of the rest. */
function linesOf(pen: Pen, w: Widget, width: number, baseline: (i: number) => number): StageLine[] {
  const { lines = [], more = 0 } = w;
  if (!lines.length) pen.text("t-s t-faint", 0, baseline(0), w.text, width);
  if (!more || lines.length < 2) return lines;
  pen.text("t-xs t-faint", 0, baseline(lines.length - 1), Say.more(more + 1), width);
  return lines.slice(0, -1);
}

export const facts: Painter = {
  size(w) {
    const min = Math.max(0, ...(w.lines ?? []).map((l) => widthOf(l.name ?? "", sized(w)))) + spacing(w).columnGap + charsWidth(w.chars ?? 4, w.compact) + (w.compact ? 6 : 0);
    return { min, want: min + 14, height: (w.height ?? 0) * spacing(w).linePitch - (w.compact ? 0 : 3) };
  },
  lineY: (w, i) => i * spacing(w).linePitch + 8,
  draw(pen, w, width) {
    (w.lines ?? []).forEach((line, i) => {
      const y = i * spacing(w).linePitch + (w.compact ? 11 : 12), nameWidth = pen.text(sized(w, "t-dim"), 0, y, line.name, width);
      drawValue(pen, w, line.cells[0], width, y, width - nameWidth - 6, true);
    });
  },
};

const columnWidths = (w: Widget): number[] => (w.columns ?? []).map((c) => Math.max(widthOf(c.name, "t-xs"), charsWidth(c.chars, w.compact)) + spacing(w).columnGap);
const headOf = (w: Widget): number => (w.name ? spacing(w).headHeight : 0) + (w.columns?.some((c) => c.name) ? spacing(w).headHeight : 0);

export const table: Painter = {
  size(w) {
    const min = sum(columnWidths(w)) - spacing(w).columnGap;
    return { min, want: min + 4 * (w.columns?.length ?? 0), height: headOf(w) + (w.height ?? 0) * spacing(w).linePitch - (w.compact ? 0 : 2) };
  },
  lineY: (w, i) => headOf(w) + i * spacing(w).linePitch + 9,
  draw(pen, w, width) {
    const natural = columnWidths(w), scale = Math.min(1.5, (width + spacing(w).columnGap) / sum(natural)), head = headOf(w), baseline = (i: number): number => head + i * spacing(w).linePitch + (w.compact ? 11 : 13);
    const lines = linesOf(pen, w, width, baseline);
    pen.text("t-s t-b", 0, 11, w.name, width);
    if (head > (w.name ? spacing(w).headHeight : 0)) pen.path("sg-rule", `M0 ${head - (w.compact ? 1.5 : 2.5)}H${width}`);
    let x = 0;
    (w.columns ?? []).forEach((column, k) => {
      const room = k === natural.length - 1 ? width - x + 4 : (natural[k] ?? 0) * scale - 3;
      pen.text("t-xs t-faint", x, head - (w.compact ? 5 : 7), column.name, room);
      lines.forEach((line, i) => drawValue(pen, w, line.cells[k], x, baseline(i), room));
      x += room + 3;
    });
  },
};

function drawTag(pen: Pen, tag: string, x: number, y: number, room: number): number {
  const w = Math.min(room, widthOf(tag, "t-xs t-b") + 29);
  if (w < 50) return 0;
  pen.rect("sg-tag", { x: Math.round(x) + 0.5, y: y - 8.5, w, h: 18 }, 3);
  pen.icon("eye", x + 3, y - 8.5);
  pen.text("t-xs t-b", x + 24, y + 4, tag, w - 27);
  return w;
}

export const tree: Painter = {
  size: (w) => ({ min: Math.min(240, charsWidth(w.chars ?? 34)), want: charsWidth(w.chars ?? 50), height: (w.height ?? 0) * spacing(w).treePitch - 3 }),
  lineY: (w, i) => i * spacing(w).treePitch + 9,
  draw(pen, w, width) {
    const step = width < 340 ? 12 : 20, lines = linesOf(pen, w, width, (i) => i * spacing(w).treePitch + 13), parents: number[] = [];
    lines.forEach(({ depth = 0, name, shape = "square", mark, tag, note }, i) => {
      const x = 6 + depth * step, y = i * spacing(w).treePitch + 9, parent = parents[depth - 1], style = markStyle(mark);
      parents[depth] = y;
      if (parent !== undefined) pen.path("sg-edge", `M${x - step} ${parent + 7}V${y - 4}q0 4 4 4H${x - 6}`);
      pen.group("sg-plain").sign(shape, x, y);
      let end = x + 18 + pen.text(sized(w, style && `t-b ${style}`), x + 11, y + 4, name, width - x - 11);
      if (tag) end += drawTag(pen, tag, end, y, width - end) + 4;
      pen.text(style ? `t-s t-b ${style}` : "t-s t-dim", width, y + 4, note, width - end, "end");
    });
  },
};
