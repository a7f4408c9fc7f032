// Draws a run's metrics on the space-time diagram's time axis, with one chart per unit. A compared run's lines are dashed.

import type { PanelRow } from "../../base/bridge/schema";
import { textWidth } from "./measure";
import { Keyed, make, r1, set, setText, show, size } from "./svg";
import { group, stepFor } from "./ticks";

const HEIGHT = 80;
const TOP = 25;
const BOTTOM = 6;
const FONT = 11.5;

export interface Curves {
  /** The left edge and width of the time axis, in CSS pixels. */
  readonly left: number;
  readonly wide: number;
  readonly width: number;
  readonly from: number;
  readonly to: number;
  readonly now: number;
  /** The length of an interval, in µs. */
  readonly every: number;
  readonly rows: readonly PanelRow[];
  /** The rows of the compared run. */
  readonly other?: readonly PanelRow[] | undefined;
}

type Point = readonly [number, number];

/** Colors are attributes rather than CSS, because prerendered figures don't have this component's style sheet. */
const ink = (stroke: string, more?: Readonly<Record<string, string | number>>): Readonly<Record<string, string | number>> => ({ fill: "none", stroke, "stroke-width": 2, "stroke-linejoin": "round", ...more });

/** Clips a curve to a window, interpolating at the edges. */
function clip(points: readonly Point[], from: number, to: number): Point[] {
  const between = (a: Point, b: Point, t: number): Point => [t, a[1] + ((b[1] - a[1]) * (t - a[0])) / (b[0] - a[0])];
  return points.flatMap((p, i) => {
    const before = points[i - 1], next = points[i + 1];
    if (p[0] < from) return next && next[0] > from ? [between(p, next, from)] : [];
    if (p[0] > to) return before && before[0] < to ? [between(before, p, to)] : [];
    return [p];
  });
}

class Line {
  readonly root = make("g");
  private readonly compared = make("path", "measure was", ink("var(--ql-ink3)", { "stroke-width": 1.25, "stroke-dasharray": "4 3" }));
  private readonly past = make("path", "measure", ink("var(--ql-ink)"));
  private readonly future = make("path", "measure next", ink("var(--ql-ink3)", { opacity: 0.6 }));
  private readonly name = make("text", "t-s t-b halo", { "text-anchor": "end" });

  constructor() {
    this.root.append(this.compared, this.future, this.past, this.name);
  }

  draw(points: readonly Point[], other: readonly Point[], place: (p: Point) => Point, now: number, thin: boolean, name: string, end: number, below: boolean): Name | undefined {
    const path = (ps: readonly Point[]): string => ps.map((p, i) => `${i ? "L" : "M"}${place(p).map(r1).join(" ")}`).join("") || "M0 0";
    set(this.root, "class", thin ? "thin" : undefined);
    set(this.compared, "d", path(other));
    set(this.past, "d", path(points.filter(([t]) => t <= now)));
    set(this.future, "d", path(points.filter(([t], i) => t > now || (points[i + 1]?.[0] ?? 0) > now)));
    const last = points.findLast((p) => place(p)[0] <= end);
    show(this.name, last !== undefined && name !== "");
    if (!last) return undefined;
    const [x, y] = place(last);
    set(this.name, "x", Math.max(x, textWidth(name, FONT, true) + 4));
    setText(this.name, name);
    return { text: this.name, y: below ? y + 15 : Math.max(TOP - 2, y - 6) };
  }
}

/** A line's name, and the baseline that it would like. */
interface Name {
  text: SVGTextElement;
  y: number;
}

/** Gives each name a baseline near its own, a line apart from the others. */
function spread(names: Name[]): void {
  const pitch = 13;
  names.sort((a, b) => a.y - b.y).forEach((name, i) => {
    name.y = Math.max(name.y, (names[i - 1]?.y ?? -Infinity) + pitch);
    set(name.text, "y", Math.min(name.y, HEIGHT - 2 - (names.length - 1 - i) * pitch));
  });
}

class Chart {
  readonly root = make("g");
  private readonly title = make("text", "t-s t-b", { x: 0, y: 12 });
  private readonly axes = make("g");
  private readonly lines = new Keyed(this.root, () => new Line());
  private key = "";

  constructor() {
    this.root.prepend(this.title, this.axes);
  }

  draw(c: Curves, rows: readonly PanelRow[], title: string): void {
    const points = (row: PanelRow | undefined): Point[] => (row?.cells ?? []).map((cell): Point => [(cell.at ?? 0) * c.every, Number(cell.text)]);
    const other = (row: PanelRow): Point[] => points(c.other?.find((o) => o.name === row.name)), inside = (ps: readonly Point[]): Point[] => clip(ps, c.from, c.to);
    const lines = rows.map((row) => ({ row, points: points(row), other: other(row) }));
    const max = Math.max(1, ...lines.flatMap((l) => [...l.points, ...l.other]).map(([, v]) => v)), step = stepFor(max, 2), top = Math.ceil(max / step) * step;
    const place = ([t, v]: Point): Point => [c.left + ((t - c.from) / (c.to - c.from)) * c.wide, HEIGHT - BOTTOM - (v / top) * (HEIGHT - TOP - BOTTOM)];
    setText(this.title, title);
    this.scale(c, top, step, (v) => place([0, v])[1]);
    const low = [...lines].sort((a, b) => (a.points.at(-1)?.[1] ?? 0) - (b.points.at(-1)?.[1] ?? 0))[0];
    spread(lines.flatMap((l, i) =>
      this.lines.take(l.row.name).draw(inside(l.points), inside(l.other), place, c.now, i > 0, lines.length > 1 ? l.row.name : "", c.left + c.wide, lines.length > 1 && l === low) ?? []));
    this.lines.sweep();
  }

  private scale(c: Curves, top: number, step: number, y: (v: number) => number): void {
    const key = `${c.left} ${c.wide} ${top}`;
    if (key === this.key) return;
    this.key = key;
    this.axes.replaceChildren();
    for (let v = 0; v <= top; v += step) {
      const text = make("text", "t-s t-faint", { x: c.left - 7, y: r1(y(v) + 4), "text-anchor": "end" });
      text.textContent = group(String(v));
      this.axes.append(make("path", "axis", { d: `M${r1(c.left)} ${r1(y(v))}h${r1(c.wide)}` }), text);
    }
  }
}

export class CurvesView {
  private readonly charts: Keyed<Chart>;
  private readonly playhead = make("path", "now", ink("var(--ql-accent)", { "stroke-width": 1.5 }));

  constructor(private readonly svg: SVGSVGElement) {
    const charts = make("g");
    svg.classList.add("ql-fig");
    svg.append(this.playhead, charts);
    this.charts = new Keyed(charts, () => new Chart());
  }

  /** titled: returns the title of the chart for a unit. */
  draw(c: Curves, titled: (rows: readonly PanelRow[], unit: string) => string): void {
    const units = [...new Set(c.rows.map((r) => r.unit ?? ""))], height = HEIGHT * units.length;
    size(this.svg, c.width, height);
    units.forEach((unit, i) => {
      const rows = c.rows.filter((r) => (r.unit ?? "") === unit), chart = this.charts.take(unit);
      set(chart.root, "transform", `translate(0 ${i * HEIGHT})`);
      chart.draw(c, rows, titled(rows, unit));
    });
    this.charts.sweep();
    const inside = c.now >= c.from && c.now <= c.to;
    show(this.playhead, inside);
    if (inside) set(this.playhead, "d", `M${r1(c.left + ((c.now - c.from) / (c.to - c.from)) * c.wide)} 0V${height}`);
  }
}
