// The grid widget: lines of equally wide chips. Its columns are declared, or they are the indexes of logs that scroll together.

import type { StageLine } from "../../base/bridge/schema";
import * as Say from "../../base/words/stage";
import type { Chip, Widget } from "./compact";
import { center, clamp, legsOf, roundedPath, type Leg, type Point, type Rect } from "./geometry";
import type { Painter, WidgetContext } from "./painter";
import { widthOf, type Pen } from "./pen";
import { drawChip, toneStyle, wrap } from "./diagram-chips";

const gap = 5, namesWidth = 92, totalWidth = 45, breakWidth = 14;
/** The most indexes to show. engine.gridTail holds one more. */
const maxIndexes = 15;
/** The width that logs keep before totals get any. */
const leastLogWidth = 240;

/** What follows from a grid's room and its width, whatever its content. */
interface Metrics {
  /** The width that a chip needs, and that the notes need. */
  need: number;
  notes: number;
  /** Whether names and notes stand above their lines. */
  stacked: boolean;
  /** The height of those names, or 0. */
  nameLine: number;
  head: number;
  chipHeight: number;
  pitch: number;
}

function compactMetrics({ columns, tall, compact, width: chars = 4, chars: noteChars = 0, totals }: Widget, width: number): Metrics {
  const n = columns?.length ?? 0, notes = noteChars && noteChars * (tall ? 6.2 : 9) + 10, twoLines = tall && !(compact === "flat" && !columns);
  const text = Math.max(...(columns ?? [{ chars }]).map((c) => c.chars * 6.2 + 6));
  // A flat log has each entry's note beside its text.
  const need = Math.ceil(Math.max(tall ? 42 : 18, text) + (tall && !twoLines ? 10 : 0));
  const stacked = n > 1 && width < n * (0.85 * need + gap) + namesWidth + notes, cramped = width < 0.9 * n * need;
  const chipHeight = twoLines ? (cramped && n > 1 ? 42 : 29) : cramped && n === 1 ? 27 : compact === "flat" && !tall ? 14 : 17;
  const head = columns ? (columns.some((c) => c.name) ? 17 : 0) : totals && width >= 400 ? 31 : 17;
  const nameLine = stacked ? 16 : 0, between = tall && n > 1 && !stacked ? 14 : 2;
  return { need, notes, stacked, nameLine, head, chipHeight, pitch: chipHeight + between + nameLine };
}

function metricsOf(w: Widget, width = Infinity): Metrics {
  if (w.compact) return compactMetrics(w, width);
  const { columns, tall, width: chars = 4, chars: noteChars = 0, totals } = w;
  const n = columns?.length ?? 0, notes = noteChars && noteChars * 6.6 + 10;
  const need = Math.ceil(Math.max(tall ? 42 : 24, ...(columns ?? [{ chars }]).map((c) => c.chars * (tall ? 7 : 6.6) + 9)));
  const stacked = n > 1 && width < n * (0.85 * need + gap) + namesWidth + notes, cramped = n > 0 && width < n * need;
  // Logs that are too narrow for totals are also lower, so that they fit on a phone's screen with their nodes.
  const low = !columns && width < leastLogWidth + namesWidth + breakWidth;
  const chipHeight = !tall ? (n === 1 && width < 0.8 * need ? 32 : 24) : low ? 32 : cramped && n > 1 ? 62 : 40, between = low ? 3 : tall && n > 1 && !stacked ? 20 : tall ? 10 : 5;
  const head = !columns ? ((tall || totals) && !low ? 31 : 17) : columns.some((c) => c.name) ? 17 : 0;
  const nameLine = stacked ? 18 : 0;
  return { need, notes, stacked, nameLine, head, chipHeight, pitch: chipHeight + between + nameLine };
}

const chipTop = (m: Metrics, i: number): number => m.head + i * m.pitch + m.nameLine;

/** A column on the screen. at is −1 for the break between kept indexes and the tail. */
interface Column {
  at: number;
  name: string;
  x: number;
  w: number;
}

function declaredColumns(w: Widget, m: Metrics, left: number, right: number, { spanOf }: WidgetContext): Column[] {
  const columns = w.columns ?? [], n = columns.length, spans = (w.over ?? []).flatMap((id) => spanOf?.(id) ?? []), [first] = spans, last = spans.at(-1);
  if (first && last && spans.length === n && spans.every((s) => s.y === first.y)) {
    const each = Math.floor(Math.min(first.w - 20, Math.max(m.need + 34, 120), 2 * (center(first).x - left), 2 * (right - center(last).x)));
    if (each >= 0.85 * m.need) return spans.map((s, at) => ({ at, name: columns[at]?.name ?? "", x: Math.round(center(s).x - each / 2), w: each }));
  }
  const between = w.tall ? clamp((right - left - n * (m.need + 20)) / Math.max(1, n - 1), w.arrows ? 14 : gap, 50) : gap, pitch = (right - left + between) / n;
  return columns.map(({ name }, at) => ({ at, name, x: Math.round(left + at * pitch), w: Math.floor(pitch - between) }));
}

/** The tail of the longest log and one free index, after the kept indexes if those have scrolled out. Further columns have no number. */
function numberedColumns({ lines = [], keep = 0 }: Widget, m: Metrics, left: number, right: number): Column[] {
  const count = clamp(Math.floor((right - left - breakWidth + gap) / (m.need + gap)), 1, maxIndexes), each = Math.min(m.need + 12, Math.floor((right - left - breakWidth + gap) / count) - gap);
  const first = lines.some((l) => l.chips && !l.chips[0]?.at) ? 0 : 1, end = Math.max(first + count, ...lines.map((l) => (l.length ?? 0) + (count > 4 ? 1 : 0)));
  const kept = keep > 0 && keep < end - count && count > 2 ? (count > 4 ? 2 : 1) : 0, from = end - count + kept;
  const indexes = [...Array.from({ length: kept }, (_, i) => keep + i), ...(kept ? [-1] : []), ...Array.from({ length: end - from }, (_, i) => from + i)];
  const free = Math.max(first, ...lines.map((l) => l.length ?? 0));
  let x = left;
  return indexes.map((at) => {
    const column = { at, name: at < 0 ? "…" : at > free ? "" : String(at), x, w: at < 0 ? breakWidth - gap : each };
    x += column.w + gap;
    return column;
  });
}

/** Writes a bold text and a small one: side by side, or on two lines around y. */
function writePair(pen: Pen, [bold, boldStyle]: readonly [string, string], [small, smallStyle]: readonly [string, string], x: number, y: number, room: number, twoLines: boolean): number {
  if (twoLines && bold && small) return Math.max(pen.text(boldStyle, x, y - 3, bold, room), pen.text(smallStyle, x, y + 12, small, room));
  const used = bold && pen.text(boldStyle, x, y + 4.5, bold, room) + 5;
  return (used || 0) + pen.text(smallStyle, x + (used || 0), y + 4.5, small, room - (used || 0));
}

function drawLabels(pen: Pen, line: StageLine, m: Metrics, top: number, left: number, right: number, width: number): void {
  const { name = "", role = "", tag = "", note = "" } = line, tone = toneStyle(line.mark, line.epoch), y = m.stacked ? top - m.nameLine / 2 - 1 : top + m.chipHeight / 2, two = !m.stacked && m.chipHeight > 28;
  const used = writePair(pen, [name, `t-m t-b ${role ? "" : tone}`], [role, tone ? `t-s t-b ${tone}` : "t-s t-dim"], 0, y, m.stacked ? width : left - 4, two);
  const wanted = (tag && widthOf(tag, "t-m t-b") + 5 || 0) + widthOf(note, "t-s") + 1, x = m.stacked ? Math.max(used + 10, width - wanted) : right + 10;
  if (two && !tag) wrap(note, "t-s", width - x, 2).forEach((words, i, all) => pen.text("t-s t-dim", x, y + 4.5 + (i - (all.length - 1) / 2) * 15, words, width - x));
  else if (!m.stacked && m.chipHeight > 20 && tag && note && wanted > width - x) writePair(pen, [tag, "t-s t-b"], [note, "t-xs t-dim"], x, y, width - x, true);
  else writePair(pen, [tag, "t-m t-b"], [note, "t-s t-dim"], x, y, width - x, two);
}

function drawArrows(pen: Pen, { arrows = [] }: Widget, boxOf: (line: number, column: number) => Rect | undefined): void {
  for (const { fromLine, fromColumn, toLine, toColumn, mark = "" } of arrows) {
    const a = boxOf(fromLine, fromColumn), b = boxOf(toLine, toColumn), dx = Math.sign(toColumn - fromColumn), dy = Math.sign(toLine - fromLine);
    if (!a || !b || (!dx && !dy)) continue;
    const edge = (r: Rect, ux: number, uy: number): Point => ({ x: center(r).x + (ux * r.w) / 2, y: center(r).y + (uy * r.h) / 2 });
    const legs = legsOf(dx && dy ? [edge(a, 0, dy), { x: center(a).x, y: center(b).y }, edge(b, -dx, 0)] : [edge(a, dx, dy), edge(b, -dx, -dy)]), last = legs.at(-1) as Leg;
    const classes = mark === "missing" ? "is-faint" : mark === "caution" || mark === "doubt" ? "is-caution" : "";
    pen.path(`sg-link ${classes}`, roundedPath(legs, 6));
    pen.arrow(classes, last.to, last.ux, last.uy);
  }
}

/** Draws what a numbered line has besides its chips: free indexes, its bar, and where it ends if that has scrolled out. */
function drawLog(pen: Pen, { length = 0, bar }: StageLine, columns: readonly Column[], y: number, h: number): void {
  const before = columns.find((c) => c.at === bar), after = columns.find((c) => c.at >= 0 && c.at + 1 === bar), [first] = columns;
  // The label takes the place of the empty cells that it would cover.
  const ended = first && length > 1 && length <= first.at ? first.x + 4 + pen.text("t-xs t-faint", first.x + 4, y + h / 2 + 4, Say.endsAt(length - 1)) : 0;
  const free = columns.filter((c) => c.at >= length && c.x > ended);
  if (free.length) pen.path("sg-free", free.map((c) => `M${c.x + 0.5} ${y + 0.5}h${c.w - 1}v${h - 1}h${1 - c.w}Z`).join(""));
  const x = before ? before.x - gap / 2 : after && after.x + after.w + gap / 2;
  if (x !== undefined) pen.path("sg-bar", `M${x} ${y - 2}v${h + 4}`);
}

/** Shortens a note such as "term 2" to "t2", so that it fits beside the entry. */
const abbreviated = (chip: Chip): Chip => ({ ...chip, note: chip.note?.replace(/^(\w)\w* (?=\d)/, "$1") ?? "" });

export const grid: Painter = {
  size(w, _, width) {
    const m = metricsOf(w, width), n = w.columns?.length ?? 0, all = n ? n * (m.need + gap) + (n > 1 ? namesWidth : 0) + m.notes : 62 + 5 * (m.need + gap) + 3 * totalWidth;
    const slim = n === 1 ? (w.compact ? 0.55 : 0.62) * all : w.compact ? Math.min(all, n ? 236 : 280) : undefined;
    return { min: n === 1 ? 0.8 * all : Math.min(all, n ? 280 : 400), want: all + 12 * n, slim, height: chipTop(m, (w.height ?? 1) - 1) + m.chipHeight };
  },
  lineY(w, i, _, width) {
    const m = metricsOf(w, width);
    return chipTop(m, i) + m.chipHeight / 2;
  },
  draw(pen, w, width, context) {
    const { lines = [] } = w, m = metricsOf(w, width), two = m.chipHeight > 28;
    const widest = Math.max(0, ...lines.map(({ name = "", role = "" }) => (two ? Math.max(widthOf(name, "t-m t-b"), widthOf(role, "t-s t-b")) : widthOf(`${name} ${role}`.trim(), "t-m t-b"))));
    // The names' width moves in large steps, so that a change of role leaves the chips where they are.
    const left = m.stacked || !widest ? 0 : Math.min(width / 3, widest < 26 && !lines.some((l) => l.role) ? 34 : widest < 60 ? 66 : w.compact && widest < 80 ? 78 : widest < 88 ? namesWidth : widest + 8);
    const totals = (w.columns || m.head > 20 ? (w.totals ?? []) : []).slice(0, Math.max(0, Math.floor((width - left - (w.columns ? w.columns.length * (m.need + gap) : leastLogWidth) - breakWidth) / totalWidth)));
    const totalsLeft = width - totals.length * totalWidth, right = totalsLeft - (m.stacked ? 0 : m.notes);
    const columns = w.columns ? declaredColumns(w, m, left, right, context) : numberedColumns(w, m, left, right);
    const boxOf = (i: number, at: number): Rect | undefined => {
      const column = columns.find((c) => c.at === at);
      return column && { x: column.x, y: chipTop(m, i), w: column.w, h: m.chipHeight };
    };
    // The title of logs stands above the name of their index, or in its place if there is only one line.
    if (!w.columns && w.label) pen.text("t-m t-b", 0, 10, w.label, Math.max(left - 3, 34));
    if (!w.columns && (!w.label || m.head > 20)) pen.text("t-xs t-faint", 0, m.head - 7, w.name, left - 3);
    if (m.head) for (const c of columns) pen.text("t-xs t-faint", c.x + c.w / 2, m.head - 7, c.name, c.w + gap, "middle");
    totals.forEach(({ text, note, epoch }, k) => {
      const x = totalsLeft + (k + 0.5) * totalWidth, style = epoch ? `t-xs t-b ${toneStyle("", epoch)}` : "t-xs t-faint";
      if (m.head > 20) pen.text("t-xs t-faint", x, m.head - (note ? 20 : 7), text, totalWidth, "middle");
      if (m.head) pen.text(style, x, m.head - 7, m.head > 20 ? note : text, totalWidth, "middle");
    });
    drawArrows(pen, w, boxOf);
    lines.forEach((line, i) => {
      const top = chipTop(m, i);
      drawLabels(pen, line, m, top, left, Math.min(right, Math.max(...columns.map((c) => c.x + c.w)) + 4), totalsLeft);
      for (const chip of line.chips ?? []) {
        const box = boxOf(i, chip.at ?? 0), turns = w.arrows?.some((a) => a.toLine === i && a.fromLine !== i && a.fromColumn === (chip.at ?? 0) && a.toColumn !== a.fromColumn);
        // Text stands beneath an arrow that turns in its place.
        if (box) drawChip(pen, w.compact === "flat" && !w.columns ? abbreviated(chip) : chip, turns && chip.style === "plain" ? { ...box, y: top + box.h / 2 + 3, h: box.h / 2 + (box.h > 60 ? 2 : 0) } : box, true);
      }
      if (!w.columns) drawLog(pen, line, columns, top, m.chipHeight);
      totals.forEach((_, k) => {
        const cell = line.cells[k];
        pen.text(`t-m t-b ${toneStyle(cell?.mark, cell?.epoch)}`, totalsLeft + (k + 0.5) * totalWidth, top + m.chipHeight / 2 + 4.5, cell?.text, totalWidth, "middle");
      });
    });
    if (!lines.length) pen.text("t-s t-faint", 0, m.head + 16, w.text, width);
  },
};
