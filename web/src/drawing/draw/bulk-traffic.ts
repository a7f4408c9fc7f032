// Draws bulk traffic: bars in the space-time diagram, and streams between nodes in the cluster diagram. Solid means succeeded, hollow
// rejected, dashed unknown outcome, and pale pending.

import { zeroSum, interval, type Sum, type Sums } from "../../model/engine/bulk-traffic";
import { textWidth } from "./measure";
import type { Layer } from "./over";
import { covered, outsideBy, overlap, type Box, type Stroke } from "./room";
import type { SpaceTimeData } from "../../model/view/scene";
import type { Sheet } from "./sheet";
import { Keyed, make, r1, set, setText, show } from "./svg";

const SORTS = ["asked", "yes", "unsure", "no"] as const;
type Sort = (typeof SORTS)[number];
/** Colors are attributes rather than CSS, because prerendered figures don't have this component's style sheet. */
const INK: Readonly<Record<Sort, Readonly<Record<string, string | number>>>> = {
  asked: { fill: "color-mix(in oklab, var(--ql-ink2) 30%, var(--ql-paper))" },
  yes: { fill: "var(--ql-ink2)" },
  unsure: { fill: "none", stroke: "var(--ql-doubt)", "stroke-width": 1.25, "stroke-dasharray": "1.5 2" },
  no: { fill: "var(--ql-paper)", stroke: "var(--ql-ink2)", "stroke-width": 1 },
};
/** The minimum width of a bar, in px. */
const MIN_BAR_WIDTH = 4;
/** The gap between a row's tallest bar and the row above, in px. */
const ROW_GAP = 9;
/** The width of the widest stream, in px. */
const MAX_STREAM_WIDTH = 26;
/** Streams show the last second, which is this many intervals. */
const INTERVALS_PER_SECOND = 1_000_000 / interval;

/** A styled path for a bar, a stream or a legend swatch. */
export const trafficPath = (sort: Sort, is: "mass" | "stream"): SVGPathElement => make("path", `${is} ${sort}`, INK[sort]);

class Bars {
  readonly root = make("g");
  private readonly paths = new Map(SORTS.map((sort) => [sort, trafficPath(sort, "mass")]));

  constructor() {
    this.root.append(...this.paths.values());
  }

  draw(sums: readonly (readonly [number, Sum])[], width: number, y: number, scale: number): void {
    const paths = new Map<string, string>();
    for (const [x, sum] of sums) {
      let top = y;
      const pending = Math.max(0, sum.asked - sum.yes - sum.no - sum.unsure);
      for (const [sort, n] of [["yes", sum.yes], ["unsure", sum.unsure], ["no", sum.no], ["asked", pending]] as const) {
        if (!n) continue;
        const height = n * scale;
        top -= height;
        paths.set(sort, `${paths.get(sort) ?? ""}M${r1(x + 0.5)} ${r1(top)}h${r1(width - 1)}v${r1(height)}h${r1(1 - width)}z`);
      }
    }
    for (const [sort, path] of this.paths) set(path, "d", paths.get(sort) ?? "M0 0");
  }
}

/** A row's total over the intervals [from, to). */
function totalOf(row: ReadonlyMap<number, Sum>, from: number, to: number): Sum {
  const all = { ...zeroSum };
  for (let i = from; i < to; i++) {
    const s = row.get(i);
    if (s) for (const sort of SORTS) all[sort] += s[sort];
  }
  return all;
}

/** The bars: a client's calls by invocation time, and any other node's responses by send time. */
export class TrafficLayer implements Layer {
  readonly root = make("g");
  private readonly rows = new Keyed(this.root, () => new Bars());

  /** individual: whether individual messages are showing, in which case there are no bars. */
  constructor(private readonly sums: Sums, private readonly individual: () => boolean) {}

  hasBars(node: string): boolean {
    return !this.individual() && (this.sums.calls.has(node) || this.sums.answers.has(node));
  }

  draw(d: SpaceTimeData, sheet: Sheet): void {
    const step = Math.max(1, Math.ceil(MIN_BAR_WIDTH / (interval * sheet.scale))), width = step * interval * sheet.scale;
    const first = Math.floor(Math.max(0, sheet.from) / interval / step), last = Math.ceil(Math.min(sheet.to, d.end ?? sheet.to) / interval / step);
    const rows = this.individual() ? [] : d.nodes.map((node): readonly [string, (readonly [number, Sum])[]] => {
      const all: (readonly [number, Sum])[] = [], row = this.sums.calls.get(node) ?? this.sums.answers.get(node);
      for (let i = first; row && i < last; i++) all.push([sheet.x(i * step * interval), totalOf(row, i * step, (i + 1) * step)]);
      return [node, all];
    });
    const max = rows.reduce((m, [, all]) => all.reduce((n, [, s]) => Math.max(n, s.asked, s.yes + s.no + s.unsure), m), 1);
    for (const [node, all] of rows) {
      if (all.some(([, s]) => s.asked || s.yes || s.no)) this.rows.take(node).draw(all, width, sheet.y(node), (sheet.rowHeight - ROW_GAP) / max);
    }
    this.rows.sweep();
  }
}

interface Spot {
  x: number;
  y: number;
  r: number;
}

/** The traffic from one node to another, as parallel bands. */
class Stream {
  readonly root = make("g");
  private readonly bands = SORTS.map((sort) => trafficPath(sort, "stream"));

  constructor() {
    this.root.append(...this.bands);
  }

  /** scale: pixels per message per second. Requests are on one side of the link, and responses on the other. */
  draw(a: Spot, b: Spot, sum: Sum, scale: number): void {
    const length = Math.hypot(b.x - a.x, b.y - a.y) || 1, dx = (b.x - a.x) / length, dy = (b.y - a.y) / length;
    let at = 2;
    SORTS.forEach((sort, i) => {
      const band = this.bands[i] as SVGPathElement, n = sum[sort], width = Math.max(1.5, n * scale);
      show(band, n > 0);
      if (!n) return;
      const x = (along: number, aside: number): string => `${r1(a.x + dx * along - dy * aside)} ${r1(a.y + dy * along + dx * aside)}`;
      const from = a.r + 6, to = length - b.r - 8 - Math.min(6, width / 2), tip = Math.min(6, width / 2 + 2);
      // Requests have a pointed end, and responses a round one.
      const end = sort === "asked" ? `L${x(to + tip, at + width / 2)}L${x(to, at + width)}` : `A${r1(width / 2)} ${r1(width / 2)} 0 0 1 ${x(to, at + width)}`;
      set(band, "d", `M${x(from, at)}L${x(to, at)}${end}L${x(from, at + width)}Z`);
      at += width + 1.5;
    });
  }
}

const FONT = 11.5;
const LINE = 15;
/** If more streams than this leave one node, their labels would be ambiguous, so they get none. */
const MAX_LABELED_STREAMS = 4;

/** A link's label with its rates: requests, successes and rejections. */
class RateLabel {
  readonly root = make("text", "t-s t-dim halo rate");
  private readonly rows = [make("tspan"), make("tspan"), make("tspan")];
  private key = "";
  private box: Box | undefined;
  private lines = 0;
  private names = "";
  /** The longest text so far. The reserved space grows but never shrinks. */
  private longest = 0;

  constructor() {
    this.root.append(...this.rows);
  }

  /**
   * The label stays in place unless the link moves or something covers it, since a jumping label is unreadable. room: returns the available
   * space. names: the message labels shown while paused.
   */
  draw(link: Stroke, clear: readonly [number, number], texts: readonly string[], room: () => LabelSpace, names: string): void {
    this.longest = Math.max(this.longest, texts.join("").length);
    const key = `${Object.values(link).map(Math.round).join(" ")} ${texts.length} ${this.longest}`, { box: was } = this;
    const hidden = names !== this.names && was !== undefined && room().taken.some((t) => overlap(t, was) > 0);
    this.names = names;
    if (key !== this.key || hidden) {
      this.key = key;
      const free = room(), flat = Math.abs(link.y1 - link.y0) < Math.abs(link.x1 - link.x0);
      for (this.lines of [...(flat ? [0] : []), texts.length, 1]) {
        const lines = labelLines(texts, this.lines);
        this.box = findLabelBox(link, clear, Math.max(...lines.map((l) => textWidth(l, FONT))) + 10, lines.length * LINE, free);
        if (this.box) break;
      }
    }
    const { box } = this, lines = labelLines(texts, this.lines);
    show(this.root, box !== undefined);
    if (!box) return;
    const middle = (link.x0 + link.x1) / 2, anchor = box.x0 > middle ? "start" : box.x1 < middle ? "end" : "middle";
    const x = anchor === "start" ? box.x0 : anchor === "end" ? box.x1 : (box.x0 + box.x1) / 2;
    set(this.root, "text-anchor", anchor);
    this.rows.forEach((row, i) => {
      set(row, "x", x);
      set(row, "y", box.y0 + LINE * (i + 1) - 4);
      setText(row, lines[i] ?? "");
    });
  }

  get taken(): readonly Box[] {
    return this.box ? [this.box] : [];
  }
}

/** The first few items, one per line. With lines = 0, all items on one line. */
const labelLines = (texts: readonly string[], lines: number): readonly string[] => lines ? texts.slice(0, lines) : [texts.join("; ")];

/** The space for a label. It must avoid the taken boxes, and should avoid the links. */
interface LabelSpace {
  width: number;
  height: number;
  taken: readonly Box[];
  links: readonly Stroke[];
}

/** Finds a free box next to a link, as close to its middle as possible. clear: the clearance on each side. */
function findLabelBox(l: Stroke, clear: readonly [number, number], w: number, h: number, room: LabelSpace): Box | undefined {
  const length = Math.hypot(l.x1 - l.x0, l.y1 - l.y0) || 1, dx = (l.x1 - l.x0) / length, dy = (l.y1 - l.y0) / length;
  for (const links of [room.links, []]) {
    for (const along of [0.5, 0.4, 0.6, 0.3, 0.7]) {
      for (const side of [1, -1]) {
        const off = side * ((clear[side > 0 ? 0 : 1] ?? 0) + (Math.abs(dy) * w + Math.abs(dx) * h) / 2);
        const x = l.x0 + dx * along * length - dy * off, y = l.y0 + dy * along * length + dx * off;
        const box = { x0: x - w / 2, y0: y - h / 2, x1: x + w / 2, y1: y + h / 2 };
        if (!outsideBy(box, room.width, room.height) && room.taken.every((t) => !overlap(t, box)) && links.every((other) => !covered(box, other))) return box;
      }
    }
  }
  return undefined;
}

export class Streams {
  readonly root = make("g", undefined, { "aria-hidden": "true" });
  private readonly streams = new Keyed(this.root, () => new Stream());
  private readonly labels = new Keyed(this.root, () => new RateLabel());

  constructor(private readonly sums: Sums) {}

  /**
   * Draws the traffic of the second before t. as: maps a node to its crowd, or to itself. place: a node's position, if it is drawn. size,
   * taken: the diagram's size and occupied boxes. names: the message labels shown while paused.
   */
  draw(t: number, as: (node: string) => string, place: (node: string) => Spot | undefined, texts: (asked: number, yes: number, no: number) => readonly string[],
    size: () => { width: number; height: number }, taken: () => readonly Box[], names: string): void {
    const flows = this.lastSecond(t, as), outgoing = new Map<string, number>();
    let max = 50;
    for (const { all } of flows.values()) max = Math.max(max, all.asked + all.yes + all.no);
    const scale = MAX_STREAM_WIDTH / max;
    const asked = [...flows].flatMap(([way, { from, to, all }]) => {
      const a = place(from), b = a && place(to);
      if (!a || !b) return [];
      this.streams.take(way).draw(a, b, all, scale);
      if (!all.asked) return [];
      outgoing.set(from, (outgoing.get(from) ?? 0) + 1);
      return [{ way, from, all, back: flows.get(`${to} ${from}`)?.all ?? zeroSum, link: { x0: a.x, y0: a.y, x1: b.x, y1: b.y } }];
    });
    for (const { way, all, back, link } of asked.filter((o) => (outgoing.get(o.from) ?? 0) <= MAX_LABELED_STREAMS)) {
      const others = asked.filter((o) => o.way !== way);
      this.labels.take(way).draw(link, [all.asked * scale + 8, (back.yes + back.no) * scale + 8], texts(all.asked, back.yes, back.no), () => ({
        ...size(), taken: [...taken(), ...others.flatMap((o) => this.labels.take(o.way).taken)], links: others.map((o) => o.link),
      }), names);
    }
    this.streams.sweep();
    this.labels.sweep();
  }

  /** The message rates per link, keyed like "c1 n1". */
  private lastSecond(t: number, as: (node: string) => string): Map<string, { from: string; to: string; all: Sum }> {
    const end = Math.max(1, Math.floor(t / interval)), begin = Math.max(0, end - INTERVALS_PER_SECOND), rates = new Map<string, { from: string; to: string; all: Sum }>();
    for (let i = begin; i < end; i++) {
      for (const flow of this.sums.flows.get(i) ?? []) {
        const from = as(flow.from), to = as(flow.to);
        if (from === to) continue;
        const way = rates.get(`${from} ${to}`) ?? { from, to, all: { ...zeroSum } };
        way.all[flow.is] += flow.many;
        rates.set(`${from} ${to}`, way);
      }
    }
    for (const way of rates.values()) way.all = scaleSum(way.all, INTERVALS_PER_SECOND / (end - begin));
    return rates;
  }
}

const scaleSum = (s: Sum, by: number): Sum => ({ asked: Math.round(s.asked * by), yes: Math.round(s.yes * by), no: Math.round(s.no * by), unsure: Math.round(s.unsure * by) });
