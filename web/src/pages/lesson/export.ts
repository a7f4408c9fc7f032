// Exports an experiment's data as CSV and its chart as SVG.

import { csvField } from "../../features/share/csv-field";
import { Words } from "../../base/words/experiment";
import type { Point } from "./curve";

interface Counted extends Point {
  readonly sample: { readonly trials: number; readonly cut: number } | undefined;
}

/** A setting's value is text, such as "5ms", unless it is a plain number. */
const cellOf = (value: string): string | number => (/^-?\d+(\.\d+)?$/.test(value) ? Number(value) : value);

/** Values are in raw units: proportions in millionths, and times in µs. */
export function csvOf(points: readonly Counted[]): string {
  const rows: (string | number)[][] = [[Words.value, Words.trials, Words.cut, "own", Words.low, Words.high, Words.published]];
  for (const { value, sample, own, published } of points) rows.push([cellOf(value), sample?.trials ?? 0, sample?.cut ?? 0, own?.value ?? "", own?.low ?? "", own?.high ?? "", published ?? ""]);
  return rows.map((row) => `${row.map(csvField).join(",")}\n`).join("");
}

const inlinedStyles = ["fill", "fill-opacity", "stroke", "stroke-width", "stroke-dasharray", "font-family", "font-size", "font-weight"];

/** The chart as a standalone SVG, with its computed styles inlined. */
export function svgOf(svg: SVGSVGElement): string {
  const copy = svg.cloneNode(true) as SVGSVGElement, from = [svg, ...svg.querySelectorAll<SVGElement>("*")], to = [copy, ...copy.querySelectorAll<SVGElement>("*")];
  from.forEach((e, i) => {
    const style = getComputedStyle(e);
    for (const name of inlinedStyles) to[i]?.setAttribute(name, style.getPropertyValue(name));
    for (const name of ["class", "role", "tabindex", "aria-pressed"]) to[i]?.removeAttribute(name);
  });
  copy.setAttribute("style", `background: ${getComputedStyle(document.body).backgroundColor}`);
  return new XMLSerializer().serializeToString(copy);
}

/** Saves text as a file download. */
export function save(text: string, name: string, type: string): void {
  const url = URL.createObjectURL(new Blob([text], { type })), a = document.createElement("a");
  [a.href, a.download] = [url, name];
  a.click();
  setTimeout(() => URL.revokeObjectURL(url), 60_000);
}
