// Saves the stage or the space-time diagram, as it is at the playhead, as a standalone SVG or a PNG.

import { moment } from "../../model/engine/time";
import { figures, type Figure } from "../../figure/figure";
import { scenarioTitle } from "../../figure/narration";
import type { View } from "../../model/view/view";
import * as Say from "../../base/words/picture";
import { Words } from "../../base/words/picture";
import { fontStyles } from "./picture-font";
import { pngScale, rasterize } from "./picture-png";
import { Shapes } from "./picture-shapes";
import { element, escaped } from "./picture-xml";

type Diagram = "stage" | "spacetime";

/** Where each diagram is in a figure. A large crowd's grid is a second svg under the stage. */
const selectors = { stage: ".cluster > :is(.field, .members) > svg", spacetime: ".st > figure > .field > svg" };

/** The space around and between diagrams, the height of a heading, and the width of a closed diagram, in px. */
const margin = 16, headingHeight = 28, closedWidth = 960;

/** The diagrams of one run. Only runs that are being compared have a heading. */
interface Column {
  readonly heading?: string;
  readonly diagrams: readonly SVGSVGElement[];
}

interface Drawing {
  readonly width: number;
  readonly height: number;
  /** SVG elements. */
  readonly content: string;
}

const figureOf = (view: View): Figure | undefined => [...figures].find((f) => f.player?.session === view.session);

/** The diagrams that can be saved. */
export function pictures(view: View): Diagram[] {
  const figure = figureOf(view);
  return (["stage", "spacetime"] as const).filter((of) => figure?.element.querySelector(selectors[of]));
}

/** Throws an Error with a message for the reader. */
export async function picture(view: View, of: Diagram, as: "svg" | "png"): Promise<Blob> {
  const figure = figureOf(view), drawing = figure && draw(comparedRuns(figure, of) ?? [ownRun(figure, view, of)]);
  if (!figure || !drawing) throw new Error(Words.notDrawn);
  const { width, height, content } = drawing, scale = as === "png" ? pngScale(width, height) : 1;
  const title = Say.title(scenarioTitle(view.session.opened) ?? view.decl.title, Words[of], moment(view.t)), font = await fontStyles(figure.element);
  const root = element("svg", { "xmlns": "http://www.w3.org/2000/svg", "width": width * scale, "height": height * scale, "viewBox": `0 0 ${width} ${height}`, "role": "img", "font-family": Words.fallbackFonts },
    ["", element("title", {}, escaped(title)), font && element("style", { type: "text/css" }, escaped(font)), content].join("\n"));
  const svg = new Blob([`<?xml version="1.0" encoding="UTF-8"?>\n${root}\n`], { type: "image/svg+xml" });
  return as === "png" ? rasterize(svg) : svg;
}

/** Redraws a diagram without the selection, even if it is closed. The figure restores it before the browser next paints. */
function ownRun(figure: Figure, view: View, of: Diagram): Column {
  const part = of === "stage" ? figure.picture.parentElement : figure.diagram.element;
  figure.drawOnce(part, { ...view, chosen: undefined, focus: undefined, playing: false, how: "seek" }, closedWidth);
  return { diagrams: [...(part?.querySelectorAll<SVGSVGElement>(selectors[of]) ?? [])] };
}

/** The two sides of a comparison, if one is open. */
function comparedRuns({ element: lab }: Figure, of: Diagram): Column[] | undefined {
  if (!lab.classList.contains("comparing")) return undefined;
  return [...lab.querySelectorAll(".half")].filter((half) => half.getClientRects().length > 0).map((half) => ({
    heading: [...half.querySelectorAll(":scope > .ql-h :is(b, option:checked, input)")].map((e) => (e instanceof HTMLInputElement ? e.value : e.textContent)).filter(Boolean).join(" · "),
    diagrams: [...half.querySelectorAll<SVGSVGElement>(selectors[of])],
  }));
}

/** Arranges columns side by side on a background. Returns undefined if one of them is still blank. */
function draw(columns: readonly Column[]): Drawing | undefined {
  const shapes = new Shapes(), first = columns[0]?.diagrams[0];
  if (!first) return undefined;
  let content = "", x = margin, height = 0;
  for (const { heading, diagrams } of columns) {
    const widest = Math.max(0, ...diagrams.map((svg) => sizeOf(svg, "width")));
    if (!widest) return undefined;
    let y = margin;
    if (heading !== undefined) {
      content += element("text", { x, "y": y + 14, "font-size": 15, "font-weight": "bold", "fill": shapes.themeColor(first, "--ql-ink") }, escaped(heading));
      y += headingHeight;
    }
    for (const svg of diagrams) {
      content += `${element("g", { transform: `translate(${x} ${y})` }, `\n${shapes.copy(svg)}`)}\n`;
      y += sizeOf(svg, "height") + margin;
    }
    x += widest + 2 * margin;
    height = Math.max(height, y);
  }
  const width = x - margin;
  return { width, height, content: `${element("rect", { width, height, fill: shapes.themeColor(first, "--ql-paper") })}\n${content}` };
}

const sizeOf = (svg: SVGSVGElement, side: "width" | "height"): number => Math.ceil(Number(svg.getAttribute(side)));
