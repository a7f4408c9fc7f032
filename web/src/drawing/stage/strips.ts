// The queue and blocks widgets: rows of cells without indexes.

import { Words } from "../../base/words/stage";
import * as Say from "../../base/words/stage";
import type { Widget } from "./compact";
import type { Painter } from "./painter";
import { charsWidth, widthOf, type Pen } from "./pen";

const cellHeight = (w: Widget): number => (w.compact ? 16 : 20);
const blocksPitch = (w: Widget): number => (w.compact ? 34 : 41);

const cellWidthOf = (w: Widget, chars: number): number => Math.ceil(charsWidth(w.chars ?? chars)) + 8;

/** Outlines the empty cells from..to−1. */
function drawFree(pen: Pen, w: Widget, from: number, to: number, x: (i: number) => number, y: number, width: number): void {
  let d = "";
  for (let i = from; i < to; i++) d += `M${Math.round(x(i)) + 0.5} ${y + 0.5}h${width - 3}v${cellHeight(w) - 1}h${3 - width}Z`;
  if (d) pen.path("sg-free", d);
}

export const queue: Painter = {
  size: (w) => ({ min: Math.min(w.width ?? 1, 6) * cellWidthOf(w, 3), want: (w.width ?? 1) * cellWidthOf(w, 3), height: cellHeight(w) + 19 }),
  lineY: (w) => cellHeight(w) / 2,
  draw(pen, w, width) {
    const { cells = [], cursors = [], length = 0, note } = w.lines?.[0] ?? {}, count = Math.max(length, cells.length);
    const longest = Math.max(0, ...cells.map((c) => widthOf(c.text, "t-xs t-b"))), cw = Math.max(cellWidthOf(w, 3), Math.min(Math.ceil(longest) + 6, 70));
    const fit = Math.max(1, Math.floor((width + 2) / cw)), shown = Math.min(cells.length, count > fit ? fit - 1 : fit), x = (i: number): number => width + 2 - (i + 1) * cw;
    cells.slice(0, shown).forEach((c, i) => pen.cell(c, { x: x(i), y: 0, w: cw - 2, h: cellHeight(w) }));
    if (count > shown) pen.text("t-xs t-dim", x(shown) + cw - 4, 14, `+${count - shown}`, Infinity, "end");
    else drawFree(pen, w, shown, fit, x, 0, cw);
    let at = 0, right = width;
    for (const { name, at: run } of cursors.filter((c) => c.at > 0)) {
      const a = x(Math.min(fit, at + run) - 1) + 0.5, b = x(Math.min(at, fit - 1)) + cw - 2.5, label = /\d/.test(name) ? name : `${run} ${name}`;
      pen.path("sg-edge", `M${a} ${cellHeight(w) + 3}v3H${b}v-3`);
      right = Math.min(right, Math.max((a + b + widthOf(label, "t-xs")) / 2, widthOf(label, "t-xs")));
      right -= pen.text("t-xs t-dim", right, cellHeight(w) + 18, label, right + 1, "end") + 8;
      at += run;
    }
    if (!at) pen.text("t-xs t-faint", width, cellHeight(w) + 16, note ?? (count ? Say.waiting(count) : Words.empty), width, "end");
  },
};

export const blocks: Painter = {
  size: (w) => ({ min: Math.max(110, w.compact ? Math.min(220, (w.width ?? 1) * (charsWidth(w.chars ?? 2, w.compact) + 5)) : (w.width ?? 1) * 13), want: Math.max(110, (w.width ?? 1) * cellWidthOf(w, 2)), height: (w.height ?? 0) * blocksPitch(w) - (w.compact ? 3 : 5) }),
  lineY: (w, i) => i * blocksPitch(w) + 25,
  draw(pen, w, width) {
    const count = w.width ?? 1, cw = Math.min(Math.floor((width + 2) / count), 2 * cellWidthOf(w, 2));
    (w.lines ?? []).forEach((line, i) => {
      const y = i * blocksPitch(w), leads = line.shape === "double", nameWidth = pen.text("t-s t-b", 0, y + 10, line.name, width);
      const roleWidth = pen.text(leads ? "t-s t-b" : "t-s t-faint", width, y + 10, [line.role, line.note].filter(Boolean).join(", "), width - nameWidth - 20, "end");
      if (line.shape && roleWidth) pen.sign(line.shape, width - roleWidth - 9, y + 6);
      line.cells.slice(0, count).forEach((c, k) => pen.cell(widthOf(c.text, "t-xs") > cw - 3 && cw < 30 ? { ...c, text: "" } : c, { x: k * cw, y: y + 15, w: cw - 2, h: cellHeight(w) }));
      drawFree(pen, w, line.cells.length, count, (k) => k * cw, y + 15, cw);
    });
    if (!w.lines) pen.text("t-s t-faint", 0, 12, w.text, width);
  },
};
