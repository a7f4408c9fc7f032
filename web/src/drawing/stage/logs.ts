// The log widget: numbered entries, with a bar, readers' cursors and lost entries under each line.

import type { StageLine } from "../../base/bridge/schema";
import * as Say from "../../base/words/stage";
import type { Card, Widget } from "./compact";
import { clamp } from "./geometry";
import type { LogWindows, Painter, WidgetContext } from "./painter";
import { charsWidth, widthOf, type Pen } from "./pen";

const axisHeight = 14, noteHeight = 12;
const cellHeightOf = (w: Widget): number => (w.compact === "flat" ? 14 : w.compact ? 16 : 20);
/** From this width on, lines show their role and the notes are indented. */
const roomyWidth = 400;

/** Only a log whose bar has a name has room for notes under its lines. */
const pitch = (w: Widget): number => cellHeightOf(w) + 2 + (w.label ? noteHeight : 2);
const top = (axis: boolean): number => (axis ? axisHeight : 0);

export const allWidgets = (cards: readonly Card[]): Widget[] => cards.flatMap((c) => [...(c.widgets ?? []), ...allWidgets(c.parts ?? [])]);

/** Chooses the windows of all logs. A window follows the tail of the logs with one name, or their first lost entry. */
export function logWindows(cards: readonly Card[]): LogWindows {
  const tails = new Map<string, number>(), gone = new Map<string, number>();
  // Logs are numbered from 0 or from 1.
  let longest = 0, first = 1;
  for (const w of allWidgets(cards)) {
    if (w.kind !== "log") continue;
    longest = Math.max(longest, charsWidth(w.chars ?? 0));
    for (const { name = "", length = 0, cells, gone: lost = [] } of w.lines ?? []) {
      first = Math.min(first, cells[0]?.at ?? length);
      tails.set(name, Math.max(tails.get(name) ?? 0, length));
      for (const c of lost) gone.set(name, Math.min(gone.get(name) ?? Infinity, c.at ?? 0));
      for (const c of [...cells, ...lost]) longest = Math.max(longest, widthOf(c.text, "t-xs t-b"));
    }
  }
  const own = (name: string, cells: number): number => Math.max(first, Math.min((tails.get(name) ?? 0) + 1 - cells, (gone.get(name) ?? Infinity) - Math.floor(cells / 3)));
  const shared = (cells: number): number | undefined => {
    const from = Math.max(first, ...[...tails.keys()].map((name) => own(name, cells)));
    return [...tails].every(([name, tail]) => from === first || (tail >= from + 2 && (gone.get(name) ?? from) >= from)) ? from : undefined;
  };
  return { cellWidth: clamp(Math.ceil(longest) + 6, 31, 110), from: (name, cells) => shared(cells) ?? own(name, cells), aligned: (cells) => shared(cells) !== undefined };
}

/** Where the cells of a log stand. */
interface Grid {
  width: number;
  left: number;
  nameWidth: number;
  cellWidth: number;
  cells: number;
}

function gridOf(w: Widget, width: number, { cellWidth }: LogWindows): Grid {
  const lines = w.lines ?? [], roomy = width >= roomyWidth;
  const nameWidth = Math.min(width / 3, Math.max(0, ...lines.map((l) => (l.shape ? 16 : 0) + widthOf(l.name ?? "", "t-b"))));
  const left = Math.ceil(nameWidth && nameWidth + 6) + (roomy && lines.some((l) => l.role) ? 64 : 0), right = !w.label && roomy && lines.some((l) => l.note) ? 90 : 0;
  return { width, left, nameWidth, cellWidth, cells: Math.max(1, Math.floor((width - left - right + 2) / cellWidth)) };
}

function drawLine(pen: Pen, w: Widget, line: StageLine, grid: Grid, from: number): void {
  const cellHeight = cellHeightOf(w);
  const { left, cellWidth, cells } = grid, { length = 0, bar } = line, leads = line.shape === "double", base = cellHeight / 2 + 4;
  const x = (i: number): number => left + (i - from) * cellWidth, end = length > from + cells ? from + cells - 1 : from + cells, indent = line.shape ? 16 : 0;
  if (line.shape) pen.sign(line.shape, 6, cellHeight / 2, line.epoch);
  pen.text(leads ? "t-b" : "t-dim", indent, base, line.name, grid.nameWidth - indent + 1);
  pen.text(leads ? "t-s t-b" : "t-s t-faint", grid.nameWidth + 6, base, line.role, left - grid.nameWidth - 8);
  const shown = line.cells.filter((c) => (c.at ?? 0) >= from && (c.at ?? 0) < end), row = pen.group(line.role && !leads ? "sg-copy" : "");
  let free = "";
  for (let i = Math.max(from, length); i < end; i++) free += `M${x(i) + 0.5} .5h${cellWidth - 3}v${cellHeight - 1}h${3 - cellWidth}Z`;
  if (free) row.path("sg-free", free);
  for (const c of shown) row.cell(c, { x: x(c.at ?? 0), y: 0, w: cellWidth - 2, h: cellHeight });
  if (length > end) pen.text("t-xs t-dim", x(end) + 2, base, `+${length - end}`);
  if (length > 1 && length <= from) pen.text("t-xs t-faint t-halo", left + 3, base, Say.endsAt(length));
  if (bar !== undefined && bar >= from && bar <= end) pen.path(leads || !line.role ? "sg-bar" : "sg-bar is-thin", `M${x(bar) - 1} -1v${cellHeight + 2}`);
  if (w.label) drawNotes(pen, w.label, line, grid, from, end, cellHeight);
  else if (grid.width >= roomyWidth) pen.text("t-xs t-dim", grid.width, base, line.note, grid.width - x(from + cells) - 4, "end");
}

/** Fills the line under a log, most important things first. What would overlap is left out. */
function drawNotes(pen: Pen, barName: string, line: StageLine, { width, left, cellWidth }: Grid, from: number, end: number, cellHeight: number): void {
  const x = (i: number): number => left + (i - from) * cellWidth, y = cellHeight + 11.5, taken: [number, number][] = [];
  const claim = (x0: number, w: number): boolean => x0 >= 0 && x0 + w <= width + 2 && !taken.some(([a, b]) => x0 < b + 2 && a < x0 + w + 2) && taken.push([x0, x0 + w]) > 0;
  const write = (style: string, text: string, ...places: ((w: number) => number)[]): boolean => {
    const w = widthOf(text, style), at = places.map((place) => place(w)).find((x0) => claim(x0, w));
    if (at !== undefined) pen.text(style, at, y, text);
    return at !== undefined;
  };
  const gone = (line.gone ?? []).filter((c) => (c.at ?? 0) >= from && (c.at ?? 0) < end), last = Math.max(...gone.map((c) => c.at ?? 0));
  for (const c of gone) {
    pen.cell(c, { x: x(c.at ?? 0), y: cellHeight - 1, w: cellWidth - 2, h: noteHeight });
    taken.push([x(c.at ?? 0), x(c.at ?? 0) + cellWidth - 2]);
  }
  const hidden = (line.gone?.length ?? 0) - gone.length, beside = [(): number => x(last + 1) + 2, (w: number): number => x(gone[0]?.at ?? 0) - w - 4];
  if (gone.length && !write("t-xs t-b t-fault", Say.lost(hidden, line.name), ...beside)) write("t-xs t-b t-fault", Say.lost(hidden), ...beside);
  if (line.note) write("t-xs t-dim", line.note, () => (width >= roomyWidth ? 16 : 0));
  if (line.bar !== undefined && (line.shape === "double" || !line.role)) {
    const name = `${barName} ${line.bar}`, at = x(line.bar);
    if (line.bar > end) write("t-xs t-b", `${name} ›`, (w) => width - w);
    else if (line.bar >= from) write("t-xs t-b", name, () => at + 3, (w) => at - w - 4);
  }
  for (const { name, at } of line.cursors ?? []) {
    const w = widthOf(name, "t-xs") + 12, tip = x(at) - 6;
    if (at < from) write("t-xs t-dim", `‹ ${name}`, () => left, () => left + 24);
    else if (at <= end && claim(tip + 4 - w, w)) {
      pen.path("sg-cursor", `M${tip} ${y - 9}l4.5 8h-9Z`);
      pen.text("t-xs t-dim", tip - 7, y, name, Infinity, "end");
    }
  }
}

function drawAxis(pen: Pen, w: Widget, grid: Grid, { windows }: WidgetContext): void {
  const from = windows.from(w.lines?.[0]?.name ?? "", grid.cells), step = Math.ceil((widthOf(String(from + grid.cells), "t-xs") + 4) / grid.cellWidth);
  const nameWidth = grid.left > 30 ? pen.text("t-xs t-faint", 0, 9, w.name, grid.left - 2) : 0;
  // Where the windows differ, the numbers belong to the first line only.
  if (nameWidth && grid.left > 90 && !windows.aligned(grid.cells)) pen.text("t-xs t-faint", nameWidth + 4, 9, Say.inLog(w.lines?.[0]?.name ?? ""), grid.left - nameWidth - 6);
  for (let i = 0; i < grid.cells; i += step) pen.text("t-xs t-faint", grid.left + (i + 0.5) * grid.cellWidth - 1, 9, String(from + i), Infinity, "middle");
}

/** A compact log keeps room for four entries, and for the notes under them. */
const leastWidth = (w: Widget): number => (w.compact ? clamp(74 + 4 * charsWidth(w.chars ?? 0), w.label ? 280 : 240, 320) : 240);

export const log: Painter = {
  size: (w, axis) => ({ min: leastWidth(w), want: 600, height: top(axis) + (w.height ?? 0) * pitch(w) - 3 }),
  lineY: (w, i, axis) => top(axis) + i * pitch(w) + cellHeightOf(w) / 2,
  draw(pen, w, width, context) {
    const grid = gridOf(w, width, context.windows), lines = w.lines ?? [];
    if (context.axis) drawAxis(pen, w, grid, context);
    lines.forEach((line, i) => drawLine(pen.group("", 0, top(context.axis) + i * pitch(w)), w, line, grid, context.windows.from(line.name ?? "", grid.cells)));
    if (!lines.length) pen.text("t-s t-faint", 0, top(context.axis) + 14, w.text, width);
  },
};
