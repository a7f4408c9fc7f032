// Draws the chance of a violation from each step of a run, as a step chart from 0 to 100% on the space-time diagram's time axis.

import { textWidth } from "./measure";
import { make, r1, set, setText, show, size } from "./svg";

const HEIGHT = 76;
const TOP = 9;
const BOTTOM = 8;
const FONT = 11.5;

/** The fraction of continuations from time t that fail. */
export interface Odds {
  readonly t: number;
  readonly share: number;
}

export interface ViolationChart {
  /** The left edge and width of the time axis, in CSS pixels. */
  readonly left: number;
  readonly wide: number;
  readonly from: number;
  readonly to: number;
  readonly now: number;
  readonly odds: readonly Odds[];
  /** The turning point, where the chance rises most, and its label. */
  readonly lost: (Odds & { readonly says: string }) | undefined;
}

const y = (share: number): number => HEIGHT - BOTTOM - share * (HEIGHT - TOP - BOTTOM);

export class ViolationChartView {
  private readonly axes = make("path", "axis");
  private readonly ticks = [0, 0.5, 1].map((share) => ({ share, text: make("text", "t-s t-faint", { y: y(share) + 4, "text-anchor": "end" }) }));
  private readonly area = make("path", undefined, { fill: "var(--ql-fault)", opacity: 0.14 });
  private readonly line = make("path", "odds-line", { fill: "none", stroke: "var(--ql-fault)", "stroke-width": 2, "stroke-linejoin": "round" });
  private readonly playhead = make("path", undefined, { fill: "none", stroke: "var(--ql-accent)", "stroke-width": 1.5 });
  private readonly ring = make("circle", undefined, { r: 4.5, fill: "var(--ql-paper)", stroke: "var(--ql-fault)", "stroke-width": 2 });
  private readonly label = make("text", "t-s t-b halo odds-lost");

  /** percent: formats a fraction. */
  constructor(private readonly svg: SVGSVGElement, percent: (share: number) => string) {
    svg.classList.add("ql-fig");
    for (const { share, text } of this.ticks) text.textContent = percent(share);
    svg.append(this.axes, ...this.ticks.map((t) => t.text), this.area, this.line, this.playhead, this.ring, this.label);
  }

  draw({ left, wide, from, to, now, odds, lost }: ViolationChart): void {
    const inside = (t: number): boolean => t >= from && t <= to, x = (t: number): number => r1(left + (Math.min(Math.max(t - from, 0), to - from) / (to - from)) * wide);
    size(this.svg, left + wide + 8, HEIGHT);
    set(this.axes, "d", this.ticks.map(({ share }) => `M${r1(left)} ${y(share)}h${r1(wide)}`).join(""));
    for (const { text } of this.ticks) set(text, "x", left - 7);
    const seen = odds.filter((o, i) => o.t <= to && (odds[i + 1]?.t ?? Infinity) >= from), begins = x(seen[0]?.t ?? to);
    const line = seen.map((o, i) => `${i ? "V" : `M${begins} `}${r1(y(o.share))}H${x(seen[i + 1]?.t ?? to)}`).join("");
    set(this.line, "d", line || "M0 0");
    set(this.area, "d", line ? `${line}V${y(0)}H${begins}z` : "M0 0");
    show(this.playhead, inside(now));
    set(this.playhead, "d", `M${x(now)} 0V${HEIGHT}`);
    for (const mark of [this.ring, this.label]) show(mark, lost !== undefined && inside(lost.t));
    if (!lost) return;
    // The line is low before the rise and high after it. Put the label where the line is not.
    const at = x(lost.t), labelWidth = textWidth(lost.says, FONT, true) + 10, before = at - labelWidth > left;
    set(this.ring, "cx", at);
    set(this.ring, "cy", y(lost.share));
    set(this.label, "x", before ? at - labelWidth : Math.min(at + 10, left + wide - labelWidth + 10));
    set(this.label, "y", y(before || lost.share > 0.9 ? 0.75 : 1) + 4);
    setText(this.label, lost.says);
  }
}
