// Draws the operation history: one row of bars per client, with a pin at each linearization point. A solid bar succeeded and a hollow one
// failed. A dashed one is still open, so it may take effect later or never.

import { textWidth } from "./measure";
import { Axis } from "./strip";
import { Keyed, make, moveTo, r1, set, setText, show, size } from "./svg";

export interface CallBar {
  readonly op: number;
  readonly client: string;
  readonly from: number;
  /** Infinity if there is no response. */
  readonly to: number;
  readonly sort?: "no" | "unsure" | undefined;
  readonly call: string;
  readonly answer?: string | undefined;
  /** The pin's time and position in the order; Infinity and 0 if the operation has not taken effect. */
  readonly at: number;
  readonly rank: number;
  /** The order doesn't explain its result. */
  readonly bad: boolean;
  /** Its pin is being dragged or has focus. */
  readonly held: boolean;
}

export interface CallsData {
  readonly width: number;
  readonly from: number;
  readonly to: number;
  readonly now: number;
  /** In invocation order. */
  readonly calls: readonly CallBar[];
}

const ROW = 44;
/** The bar's offset in its row, below the label. */
const TOP = 17;
const BAR_HEIGHT = 20;
const PIN = 9;
const FONT = 11.5;
/** Margins: at the top for the axis, on the left for names, and on the right. */
const AXIS = 20;
const LEFT = 30;
const RIGHT = 12;
/** The touch tolerance, in px. */
const TOUCH_RADIUS = 22;

type Ink = Readonly<Record<string, string | number>>;

/** Colors are attributes rather than CSS, because prerendered figures don't have this component's style sheet. */
const INK: Readonly<Record<"yes" | "no" | "open" | "unsure", Ink>> = {
  yes: { fill: "color-mix(in oklab, var(--ql-ink2) 22%, var(--ql-paper))", stroke: "var(--ql-ink2)" },
  no: { fill: "var(--ql-paper)", stroke: "var(--ql-ink2)" },
  open: { fill: "none", stroke: "var(--ql-ink2)", "stroke-dasharray": "4 3" },
  unsure: { fill: "none", stroke: "var(--ql-doubt)", "stroke-dasharray": "4 3" },
};

interface Place {
  readonly bar: CallBar;
  readonly x0: number;
  readonly x1: number;
  /** The top of its row. */
  readonly y: number;
  readonly pin: number;
}

class Pin {
  readonly root = make("g");
  private readonly ring = make("circle", undefined, { r: PIN + 4, fill: "none", stroke: "var(--ql-accent)", "stroke-width": 2 });
  private readonly head = make("circle", undefined, { r: PIN, stroke: "var(--ql-accent)", "stroke-width": 1.75 });
  private readonly number = make("text", undefined, { "text-anchor": "middle", y: 4 });

  constructor() {
    this.root.append(this.ring, this.head, this.number);
  }

  draw({ bar: { rank, held }, y, pin }: Place): void {
    moveTo(this.root, pin, y + TOP + BAR_HEIGHT / 2);
    show(this.ring, held);
    set(this.head, "fill", rank ? "var(--ql-accent)" : "var(--ql-paper)");
    set(this.number, "class", `t-s t-b ${rank ? "t-paper" : "t-acc"}`);
    setText(this.number, rank ? String(rank) : "–");
  }
}

class Bar {
  readonly root = make("g");
  private readonly shape = make("path", undefined, { "stroke-width": 1.25 });
  private readonly text = make("text", "t-s halo");

  constructor() {
    this.root.append(this.shape, this.text);
  }

  draw({ bar, x0, x1, y }: Place, free: number, edge: number): number {
    const open = bar.to === Infinity || bar.sort === "unsure", ink = INK[bar.sort ?? (open ? "open" : "yes")], top = y + TOP;
    // An open operation has no right edge.
    set(this.shape, "d", open ? `M${r1(x1)} ${top}H${r1(x0)}V${top + BAR_HEIGHT}H${r1(x1)}` : `M${r1(x0)} ${top}H${r1(x1)}V${top + BAR_HEIGHT}H${r1(x0)}Z`);
    for (const name of ["fill", "stroke", "stroke-dasharray"]) set(this.shape, name, name === "stroke" && bar.bad ? "var(--ql-fault)" : ink[name]);
    set(this.shape, "stroke-width", bar.bad ? 2 : 1.25);
    return this.write(bar, x0, y, free, edge);
  }

  /** Labels the bar with the call and its result, or only the result if space is short. Returns the next free x. */
  private write({ call, answer, bad }: CallBar, x0: number, y: number, free: number, edge: number): number {
    const labels = answer === undefined ? [call] : [`${call} → ${answer}`, `→ ${answer}`];
    const widthOf = (t: string): number => textWidth(t, FONT, bad);
    const text = labels.find((t) => Math.max(x0, free) + widthOf(t) <= edge) ?? labels.find((t) => edge - widthOf(t) >= free);
    show(this.text, text !== undefined);
    if (text === undefined) return free;
    const wide = widthOf(text), x = Math.min(Math.max(x0, free), edge - wide);
    set(this.text, "class", `t-s halo${bad ? " t-fault t-b" : ""}`);
    set(this.text, "x", x);
    set(this.text, "y", y + 12);
    setText(this.text, text);
    return x + wide + 8;
  }
}

export class CallsView {
  private readonly axis = new Axis("axis");
  private readonly names = make("g");
  private readonly rows = new Keyed(this.names, () => new Name());
  private readonly head = make("path", "now", { stroke: "var(--ql-accent)", "stroke-width": 1.5 });
  private readonly guide = make("path", "guide", { stroke: "var(--ql-accent)", "stroke-width": 1, "stroke-dasharray": "2 3" });
  private readonly calls = make("g", "bars");
  private readonly bars = new Keyed(this.calls, () => new Bar());
  private readonly heads = make("g", "pins");
  private readonly pins = new Keyed(this.heads, () => new Pin());
  private places: readonly Place[] = [];
  private data: CallsData | undefined;

  constructor(private readonly svg: SVGSVGElement) {
    svg.classList.add("ql-fig");
    svg.append(this.axis.root, this.names, this.head, this.calls, this.guide, this.heads);
  }

  draw(d: CallsData): void {
    const rows = rowsOf(d.calls), top = AXIS, high = top + Math.max(1, rows.names.length) * ROW, right = d.width - RIGHT, wide = right - LEFT;
    const x = (t: number): number => LEFT + ((t - d.from) / Math.max(1, d.to - d.from)) * wide;
    this.data = d;
    size(this.svg, d.width, high);
    this.axis.draw({ from: d.from, to: d.to, x, most: Math.max(2, Math.floor(wide / 72)), width: d.width, top: top - 4, foot: high, text: 12 });
    rows.names.forEach((name, i) => this.rows.take(String(i)).draw(name, top + i * ROW));
    this.rows.sweep();
    const now = x(d.now);
    set(this.head, "d", d.now <= d.to ? `M${r1(now)} ${top}V${high}` : "M0 0");
    this.places = d.calls.flatMap((bar, i) => {
      const end = bar.to === Infinity || bar.sort === "unsure" ? d.now : bar.to;
      if (end < d.from || bar.from > d.to) return [];
      const x0 = Math.max(LEFT - 2, x(bar.from)), x1 = Math.min(right + 2, Math.max(x(end), x0 + 3));
      return [{ bar, x0, x1, y: top + (rows.of[i] ?? 0) * ROW, pin: bar.at === Infinity ? x1 : x(bar.at) }];
    });
    const free = new Map<number, number>();
    this.places.forEach((p, i) => {
      const next = this.places.slice(i + 1).find((o) => o.y === p.y);
      if (p.bar.at >= d.from) this.pins.take(String(p.bar.op)).draw(p);
      free.set(p.y, this.bars.take(String(p.bar.op)).draw(p, free.get(p.y) ?? LEFT, next ? Math.max(next.x0 - 6, p.x0) : d.width - 4));
    });
    this.bars.sweep();
    this.pins.sweep();
    const held = this.places.find((p) => p.bar.held && p.bar.rank);
    set(this.guide, "d", held ? `M${r1(held.pin)} ${top}V${high}` : "M0 0");
  }

  /** The operation whose pin is at or near a point. */
  hit(px: number, py: number): number | undefined {
    let best: number | undefined, near = TOUCH_RADIUS;
    for (const { bar, x0, x1, y, pin } of this.places) {
      if (py < y || py >= y + ROW) continue;
      const distance = Math.min(Math.abs(px - pin), px >= x0 && px <= x1 ? PIN : Infinity);
      if (distance < near) [best, near] = [bar.op, distance];
    }
    return best;
  }

  /** The time at an x coordinate, in µs; Infinity at or after the playhead. */
  timeAt(px: number): number {
    const d = this.data;
    if (!d) return 0;
    const t = d.from + ((px - LEFT) / (d.width - LEFT - RIGHT)) * (d.to - d.from);
    return t >= d.now ? Infinity : t;
  }
}

class Name {
  readonly root = make("text", "t-b", { x: 0 });

  draw(name: string, y: number): void {
    set(this.root, "y", y + TOP + BAR_HEIGHT / 2 + 4);
    setText(this.root, name);
  }
}

/** One row per client, plus extra rows for its overlapping calls. Only a client's first row is labeled. */
function rowsOf(calls: readonly CallBar[]): { names: string[]; of: number[] } {
  const clients = [...new Set(calls.map((c) => c.client))].sort((a, b) => a.localeCompare(b, "en", { numeric: true }));
  const lanes = new Map(clients.map((c): [string, number[]] => [c, []])), lane = calls.map(({ client, from, to, sort }) => {
    const ends = lanes.get(client) ?? [], free = ends.findIndex((end) => end <= from), at = free < 0 ? ends.length : free;
    ends[at] = sort === "unsure" ? from : to;
    return at;
  });
  const names = clients.flatMap((c) => (lanes.get(c) ?? []).map((_, i) => (i ? "" : c)));
  return { names, of: calls.map((c, i) => names.indexOf(c.client) + (lane[i] ?? 0)) };
}
