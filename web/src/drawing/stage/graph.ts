// The graph widget: up to six vertices on an ellipse, with labeled edges and a highlighted cycle.
//
// It imports only types from the rest of the stage. Sharing code would split the stage's chunk in two for every page.

import type { Widget } from "../../base/bridge/schema";
import { Words } from "../../base/words/graph";
import * as Say from "../../base/words/graph";
import type { Point, Rect } from "./geometry";
import type { Pen } from "./pen";

type Measure = (text: string, style: string) => number;

/** An edge as a quadratic curve between the centers of its vertices. */
interface Curve {
  from: Point;
  control: Point;
  to: Point;
  label: string;
  inCycle: boolean;
}

const vertexWidth = 40, vertexHeight = 22, captionHeight = 17, textHeight = 13, maxNoteWidth = 84;
/** How far each of two opposing edges bends away from the straight line, in px. */
const maxBend = 13;
/** The number of straight pieces that stand in for a curve. */
const pieces = 48;
/** Where a label may go along its edge, best first. */
const labelStops = [0.5, 0.42, 0.58, 0.34, 0.66, 0.26, 0.74, 0.2, 0.8];

/** The vertices' places by their number, clockwise, as fractions of the width and the height. */
const places: readonly (readonly (readonly [number, number])[])[] = [
  [],
  [[0.5, 0.5]],
  [[0, 0.5], [1, 0.5]],
  [[0, 0], [1, 0], [0.5, 1]],
  [[0, 0], [1, 0], [1, 1], [0, 1]],
  [[0.14, 0], [0.86, 0], [1, 0.66], [0.5, 1], [0, 0.66]],
  [[0.17, 0], [0.83, 0], [1, 0.5], [0.83, 1], [0.17, 1], [0, 0.5]],
];

const boxAround = ({ x, y }: Point, w: number, h: number): Rect => ({ x: x - w / 2, y: y - h / 2, w, h });
const inside = (r: Rect, p: Point): boolean => p.x >= r.x && p.x <= r.x + r.w && p.y >= r.y && p.y <= r.y + r.h;
const meet = (a: Rect, b: Rect): boolean => a.x < b.x + b.w && b.x < a.x + a.w && a.y < b.y + b.h && b.y < a.y + a.h;
const pathPoint = (p: Point): string => `${p.x.toFixed(1)} ${p.y.toFixed(1)}`;

/** The curve's polar form. With s equal to t it is the point at t; otherwise it is the control point of the part from s to t. */
function at({ from, control, to }: Curve, s: number, t = s): Point {
  const a = (1 - s) * (1 - t), c = s * t, b = 1 - a - c;
  return { x: a * from.x + b * control.x + c * to.x, y: a * from.y + b * control.y + c * to.y };
}

function direction(from: Point, to: Point): Point {
  const length = Math.hypot(to.x - from.x, to.y - from.y) || 1;
  return { x: (to.x - from.x) / length, y: (to.y - from.y) / length };
}

const samples = (c: Curve): Point[] => Array.from({ length: pieces + 1 }, (_, i) => at(c, i / pieces));

/** The edges between visible vertices. Those of the cycle come first. */
function curvesOf({ edges = [], cycle = [] }: Widget, centers: readonly Point[]): Curve[] {
  return edges.flatMap((edge, i): Curve[] => {
    const from = centers[edge.from], to = centers[edge.to];
    if (!from || !to || from === to) return [];
    const opposed = edges.some((e) => e.from === edge.to && e.to === edge.from), u = direction(from, to), pull = opposed ? 2 * maxBend : 0;
    return [{ from, to, control: { x: (from.x + to.x) / 2 + u.y * pull, y: (from.y + to.y) / 2 - u.x * pull }, label: edge.label, inCycle: cycle.includes(i) }];
  }).sort((a, b) => Number(b.inCycle) - Number(a.inCycle));
}

function drawEdge(pen: Pen, c: Curve): void {
  const ends = [c.from, c.to].map((p) => boxAround(p, vertexWidth + 2, vertexHeight + 2)), free = samples(c).map((p) => !ends.some((box) => inside(box, p)));
  const start = free.indexOf(true) / pieces, end = free.lastIndexOf(true) / pieces, tip = at(c, end), u = direction(at(c, end - 0.05), tip), size = c.inCycle ? 10 : 7;
  // The line stops inside the arrowhead, so that a thick one doesn't blunt it.
  const stop = end - (0.7 * size) / Math.hypot(c.to.x - c.from.x, c.to.y - c.from.y);
  pen.path(c.inCycle ? "sg-link is-cycle" : "sg-link", `M${pathPoint(at(c, start))}Q${pathPoint(at(c, start, stop))} ${pathPoint(at(c, stop))}`);
  pen.arrow(c.inCycle ? "is-cut" : "", tip, u.x, u.y, size);
}

/** The free place for a label that covers the fewest other edges: beside its edge, or else on it. Undefined if there is none. */
function placeLabel(c: Curve, width: number, area: Rect, taken: readonly Rect[], others: readonly Point[][]): Rect | undefined {
  const u = direction(c.from, c.to), beside = (Math.abs(u.y) * width + Math.abs(u.x) * textHeight) / 2 + 3;
  let best: Rect | undefined, lowest = Infinity;
  for (const [k, side] of [1, -1, 0].entries()) {
    for (const [i, stop] of labelStops.entries()) {
      const p = at(c, stop), box = boxAround({ x: p.x + u.y * beside * side, y: p.y - u.x * beside * side }, width + 2, textHeight);
      box.x = Math.max(0, Math.min(area.w - box.w, box.x));
      if (box.y < 0 || box.y + box.h > area.y + area.h || taken.some((r) => meet(r, box))) continue;
      // A label next to another edge could be taken for that edge's.
      const near = { x: box.x - 3, y: box.y - 3, w: box.w + 6, h: box.h + 6 }, cost = 20 * others.filter((line) => line.some((q) => inside(near, q))).length + 3 * k + i;
      if (cost < lowest) [best, lowest] = [box, cost];
    }
  }
  return best;
}

/** Draws the vertices, with each note on the side that has fewer edges. Returns the room that they take. */
function drawVertices(pen: Pen, { lines = [] }: Widget, centers: readonly Point[], area: Rect, edges: readonly Point[], widthOf: Measure): Rect[] {
  return centers.flatMap((center, i) => {
    const { name = "", note = "", mark, epoch } = lines[i] ?? {}, box = boxAround(center, vertexWidth, vertexHeight);
    pen.cell({ text: name, ...(mark && { mark }), ...(epoch && { epoch }) }, box);
    if (!note) return [box];
    const w = Math.min(maxNoteWidth, widthOf(note, "t-xs")), x = Math.max(0, Math.min(area.w - w, center.x - w / 2));
    const above = box.y - textHeight - 1, below = box.y + box.h + 1, covered = (top: number): number => edges.filter((p) => inside({ x, y: top, w, h: textHeight }, p)).length;
    const y = center.y < area.y + area.h / 3 || covered(above) < covered(below) ? above : below;
    pen.text("t-xs t-dim t-halo", x, y + 10.5, note, maxNoteWidth);
    return [box, { x, y, w, h: textHeight }];
  });
}

export function drawGraph(parent: Pen, w: Widget, width: number, height: number, widthOf: Measure): void {
  const pen = parent.group("sg-graph"), area = { x: 0, y: captionHeight, w: width, h: height - 2 * captionHeight };
  const left = vertexWidth / 2 + 8, top = vertexHeight / 2 + textHeight + 3;
  const centers = (places[Math.min(w.lines?.length ?? 0, places.length - 1)] ?? []).map(([x, y]) => ({ x: Math.round(left + x * (width - 2 * left)), y: Math.round(area.y + top + y * (area.h - 2 * top)) }));
  const curves = curvesOf(w, centers), lines = curves.map(samples);
  const more = w.more ? pen.text("t-xs t-faint", width, 11, Say.more(w.more), width, "end") : 0;
  const caption = [{ x: 0, y: 0, w: pen.text("t-s t-b", 0, 11, w.name, width - more - 6) + 6, h: textHeight + 1 }, { x: width - more, y: 0, w: more, h: textHeight + 1 }];
  pen.text(w.cycle?.length ? "t-s t-b t-fault" : "t-s t-faint", width / 2, centers.length ? height - 3 : height / 2 + 4, w.text, width, "middle");
  for (const c of [...curves].reverse()) drawEdge(pen, c);
  const taken = [...caption, ...drawVertices(pen, w, centers, area, lines.flat(), widthOf)];
  // In a dense graph, the labels that find no room are left to the text form.
  curves.forEach((c, i) => {
    const style = c.inCycle ? "t-xs t-b t-fault t-halo" : "t-xs t-dim t-halo";
    const box = c.label && placeLabel(c, widthOf(c.label, style), area, taken, lines.filter((_, k) => k !== i));
    if (!box) return;
    taken.push(box);
    pen.text(style, box.x + box.w / 2, box.y + 10.5, c.label, Infinity, "middle");
  });
}

export function graphText({ name, text, lines = [], edges = [], cycle = [], more }: Widget): string {
  const vertices = lines.map((l) => [...new Set([l.name, l.note, l.mark && Words.marks[l.mark]])].filter(Boolean).join(" "));
  const listOf = (indexes: Iterable<number>): string => [...indexes].flatMap((i) => {
    const edge = edges[i], from = edge && lines[edge.from]?.name, to = edge && lines[edge.to]?.name;
    return edge && from && to ? Say.edge(from, to, edge.label) : [];
  }).join(", ");
  const all = listOf(edges.keys()), highlighted = listOf(cycle);
  return [name, vertices.join(", ") || Words.empty, more && Say.more(more), all && Say.edges(all), highlighted && Say.cycle(highlighted), text].filter(Boolean).join("; ");
}
