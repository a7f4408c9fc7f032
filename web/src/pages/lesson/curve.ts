// An experiment's chart: published results as a dashed line, and the reader's measurements with 95% confidence intervals. Each x value is a
// clickable column.

import type { Estimate } from "../../base/bridge/schema";
import { textWidth } from "../../drawing/draw/measure";
import { make, r1, set, size } from "../../drawing/draw/svg";
import { stepFor } from "../../drawing/draw/ticks";
import * as Say from "../../base/words/experiment";
import { number } from "../../base/words/numbers";

export type Unit = "share" | "time" | "number";

export interface Point {
  readonly value: string;
  readonly published: number | undefined;
  own: Estimate | undefined;
  /** The fraction of trials completed. */
  done: number;
}

export interface Curve {
  readonly points: readonly Point[];
  readonly varied: string;
  readonly measure: string;
  readonly unit: Unit;
  readonly guess: { readonly value: string; readonly is: number } | undefined;
  /** Hides the published curve, which would give away the answer. */
  readonly hidden: boolean;
  readonly chosen: string | undefined;
}

const HEIGHT = 280, TOP = 24, BOTTOM = 44, RIGHT = 12, FONT = 11.5, DOT = 4.5;
/** If the largest value exceeds the smallest by more than this factor, the y axis is logarithmic. */
const logScaleRatio = 20;

const scale: Readonly<Record<Unit, number>> = { share: 10_000, time: 1000, number: 1 };
const unitSymbol: Readonly<Record<Unit, string>> = { share: "%", time: "ms", number: "" };

/** Formats an amount, such as "5.1%" or "171 ms", with more decimals for small values. */
export function amount(v: number, unit: Unit): string {
  if (unit === "time" && v >= 1e6) return withUnit(number(v / 1e6, 2), "s");
  const x = v / scale[unit], text = number(x, Math.abs(x) >= 10 ? 0 : Math.abs(x) >= 1 ? 1 : 2);
  return withUnit(text, unitSymbol[unit]);
}

/** "15 ms" for "15ms", "150–300 ms" for "150ms..300ms". */
export function valueText(value: string): string {
  const [, from, unit, to] = /^([\d.]+)([a-zµ%]*)(?:\.\.([\d.]+)\2)?$/.exec(value) ?? [];
  if (from === undefined) return value;
  return withUnit(to === undefined ? from : `${from}–${to}`, unit);
}

const withUnit = (text: string, unit = ""): string => (unit && unit !== "%" ? `${text}\u00a0${unit}` : text + unit);

interface Axis {
  at(index: number): number;
  title: string;
  labels: readonly (readonly string[])[];
}

/** Numeric values with a common unit get a linear axis. Others are evenly spaced. */
function axisOf({ points, varied }: Curve): Axis {
  const texts = points.map((p) => valueText(p.value).replace(/^([\d.–]+)%$/, "$1\u00a0%")), units = new Set(texts.map((t) => t.split("\u00a0")[1] ?? ""));
  const unit = units.size === 1 ? [...units][0] ?? "" : "", title = unit ? Say.inMeasure(varied, unit) : varied;
  const plain = texts.map((t) => (unit ? t.split("\u00a0")[0] ?? t : t)), numbers = plain.map(Number);
  const even = numbers.some(Number.isNaN), min = Math.min(...numbers), max = Math.max(...numbers);
  return {
    title,
    // A range takes two lines, so that nine of them fit on a phone.
    labels: plain.map((t) => (t.includes("–") ? [t.split("–")[0] ?? "", `–${t.split("–")[1] ?? ""}`] : [t])),
    at: (i) => (even || max === min ? (i + 0.5) / points.length : 0.04 + 0.92 * (((numbers[i] ?? 0) - min) / (max - min))),
  };
}

interface Scale {
  ticks: readonly number[];
  at(v: number): number;
  from(part: number): number;
}

function scaleOf({ points, unit, hidden }: Curve): Scale {
  const all = points.flatMap((p) => [p.published ?? 0, p.own?.value ?? 0, hidden ? 0 : p.own?.high ?? 0]).filter((v) => v > 0).map((v) => v / scale[unit]);
  const max = Math.max(...all, 0), min = Math.min(...all, max);
  if (unit !== "share" && min > 0 && max / min > logScaleRatio) {
    const low = Math.log10(min * 0.8), high = Math.log10(max * 1.2), ticks: number[] = [];
    for (let ten = 10 ** Math.floor(low); Math.log10(ten) <= high; ten *= 10) ticks.push(...[ten, 2 * ten, 5 * ten].filter((v) => Math.log10(v) >= low && Math.log10(v) <= high));
    return { ticks, at: (v) => (Math.log10(Math.max(v / scale[unit], 10 ** low)) - low) / (high - low), from: (part) => 10 ** (low + part * (high - low)) * scale[unit] };
  }
  const step = stepFor(max || 1, 5), top = Math.ceil((max || 1) / step) * step;
  return { ticks: Array.from({ length: Math.round(top / step) + 1 }, (_, i) => i * step), at: (v) => v / scale[unit] / top, from: (part) => part * top * scale[unit] };
}

function text(content: string, cls: string, x: number, y: number, anchor = "middle"): SVGTextElement {
  const e = make("text", cls, { x: r1(x), y: r1(y), "text-anchor": anchor });
  e.textContent = content;
  return e;
}

/** The value at the top of the y axis. */
export const topOf = (curve: Curve): number => scaleOf(curve).from(1);

/** The three layers: background, columns and foreground. */
function layersOf(svg: SVGSVGElement): [SVGGElement, SVGGElement, SVGGElement] {
  if (!svg.firstChild) svg.append(make("g"), make("g"), make("g"));
  return [...svg.children] as [SVGGElement, SVGGElement, SVGGElement];
}

/**
 * Draws the chart. The columns are a single tab stop, navigated with the arrow keys. press receives the clicked column's value and the y
 * value at the click. Column elements are reused across redraws, because a click must start and end on the same element and new points can
 * arrive in between.
 */
export function drawCurve(svg: SVGSVGElement, curve: Curve, width: number, press: (value: string, is: number) => void): void {
  const [under, columns, over] = layersOf(svg);
  under.replaceChildren();
  over.replaceChildren();
  if (!width) return;
  size(svg, width, HEIGHT);
  const { points, unit, guess, hidden, chosen } = curve, axis = axisOf(curve), yScale = scaleOf(curve);
  const marks = yScale.ticks.map((v) => number(v, 2)), left = Math.max(...marks.map((m) => textWidth(m, FONT))) + 10;
  const x = (i: number): number => left + axis.at(i) * (width - left - RIGHT), y = (v: number): number => TOP + (1 - yScale.at(v)) * (HEIGHT - TOP - BOTTOM);
  yScale.ticks.forEach((v, i) => {
    const at = y(v * scale[unit]);
    under.append(make("path", "axis", { d: `M${r1(left)} ${r1(at)}H${r1(width - RIGHT)}` }), text(marks[i] ?? "", "t-s t-faint", left - 6, at + 4, "end"));
  });
  under.append(text(unitSymbol[unit] ? Say.inMeasure(curve.measure, unitSymbol[unit]) : curve.measure, "t-s t-faint", 0, 11, "start"), text(axis.title, "t-s t-faint", width - RIGHT, HEIGHT - 3, "end"));
  // The clickable columns, and their highlight, lie below the data.
  while (columns.childElementCount < points.length) columns.append(newColumn());
  const stop = columns.querySelector<SVGGElement>(":focus")?.dataset["value"] ?? chosen ?? points[0]?.value;
  points.forEach((p, i) => updateColumn(columns.children[i] as SVGGElement, p, i));
  let free = -Infinity;
  axis.labels.forEach((lines, i) => {
    const labelWidth = Math.max(...lines.map((l) => textWidth(l, FONT)));
    if (x(i) - labelWidth / 2 < free) return;
    free = x(i) + labelWidth / 2 + 5;
    lines.forEach((l, n) => over.append(text(l, "t-s t-faint", x(i), HEIGHT - BOTTOM + 15 + 12 * n)));
  });
  const line = (of: readonly (readonly [number, number])[], cls: string): void => {
    if (of.length > 1) over.append(make("path", cls, { d: of.map(([i, v], n) => `${n ? "L" : "M"}${r1(x(i))} ${r1(y(v))}`).join("") }));
  };
  const published = hidden ? [] : points.flatMap((p, i) => (p.published === undefined ? [] : [[i, p.published] as const]));
  line(published, "law");
  for (const [i, v] of published) over.append(make("path", "law at", { d: `M${r1(x(i))} ${r1(y(v) - 5)}l5 5l-5 5l-5 -5Z` }));
  line(points.flatMap((p, i) => (p.own ? [[i, p.own.value] as const] : [])), "own");
  points.forEach((p, i) => {
    if (guess?.value === p.value) over.append(make("rect", "guess", { x: r1(x(i) - 9), y: r1(y(guess.is) - 4), width: 18, height: 8, rx: 3 }), text(Say.yourGuess, "t-s guess", x(i), y(guess.is) + 17));
    if (!p.own) return;
    const at = r1(x(i));
    over.append(make("path", "whisker", { d: `M${at} ${r1(y(p.own.low))}V${r1(y(p.own.high))}` }), make("circle", p.done < 1 ? "dot coming" : "dot", { cx: at, cy: r1(y(p.own.value)), r: DOT }));
  });

  /** Updates a column, which extends at most halfway to its neighbors. */
  function updateColumn(g: SVGGElement, p: Point, i: number): void {
    const half = Math.min(22, i ? (x(i) - x(i - 1)) / 2 : 22, i < points.length - 1 ? (x(i + 1) - x(i)) / 2 : 22), is = p.own?.value ?? (hidden ? undefined : p.published);
    g.classList.toggle("on", chosen === p.value);
    set(g, "tabindex", p.value === stop ? 0 : -1);
    set(g, "data-value", p.value);
    set(g, "aria-pressed", String(chosen === p.value));
    set(g, "aria-label", is === undefined ? valueText(p.value) : `${valueText(p.value)}: ${amount(is, unit)}`);
    const hit = g.firstElementChild as SVGRectElement;
    set(hit, "x", x(i) - half);
    set(hit, "width", 2 * half);
    g.onclick = (e) => {
      const box = svg.getBoundingClientRect(), part = 1 - (e.clientY - box.top - TOP) / (HEIGHT - TOP - BOTTOM);
      press(p.value, yScale.from(Math.min(1, Math.max(0, part))));
    };
    g.onkeydown = (e) => {
      const to = e.key === "ArrowRight" ? g.nextElementSibling : e.key === "ArrowLeft" ? g.previousElementSibling : undefined;
      if (to instanceof SVGGElement) return to.focus();
      if (e.key !== "Enter" && e.key !== " ") return;
      e.preventDefault();
      press(p.value, guess?.is ?? 0);
    };
  }
}

function newColumn(): SVGGElement {
  const g = make("g", "col", { role: "button" });
  g.append(make("rect", "hit", { y: TOP, height: HEIGHT - TOP - BOTTOM + 18 }));
  return g;
}
