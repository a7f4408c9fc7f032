// Measures the least height of a lesson's framed figure, so that its page can place it before it is live.

import { isSystem } from "../../model/engine/program";
import type { Figure } from "../../figure/figure";
import { narrowInColumnBelow } from "../../figure/widths";
import { consolesHeight, partsRowHeight } from "../../assembly/layouts/framed-figure";
import { trimming } from "../../assembly/layouts/trim-stage";
import { Picture } from "../../drawing/picture/picture";
import type { Placement } from "../../pages/page/placement";
import sheet from "../../../styles/framed-figure.css" with { type: "text" };

/** The figure's widths on small and ordinary phones, in the two columns, and inline. */
const widths = [344, 374, 680, 840, 1120];
/** The least heights of a cluster without a stage, and of panels, which only a browser can measure. */
const minCircles = 250, minPanels = 240;
/** These views are lists that grow with the run. */
const longViews = ["calls", "consistency", "history", "joined-logs", "outcomes", "trace-subject"], minLongView = 400;
/** What the space-time diagram has above it and, for bulk traffic, below it. */
const spaceTimeHeading = 40, trafficCharts = 220;

/** The height or least height, in px, that the style sheet's rule with exactly this selector sets. */
function styledHeight(selector: string): number {
  const rule = sheet.split("\n").find((line) => line.startsWith(`${selector} {`)) ?? "";
  const [, px] = /[ ;](?:min-)?height: (\d+)px;/.exec(rule) ?? [];
  if (px === undefined) throw new Error(`framed-figure.css has no line that sets the height of ${selector} in px`);
  return Number(px);
}

/** The heights of the rows around a frame's views. A narrow frame hides its tools, and has a lower top row if that has no tabs. */
const wideRows = {
  tools: styledHeight(".framed > .ql-tools"),
  topWithTabs: styledHeight(".framed > .top"),
  topWithoutTabs: styledHeight(".framed > .top"),
  narration: styledHeight(".framed > .told"),
  controls: styledHeight(".lab.figure.framed > .ql-ctl.bar"),
};
const narrowRows = {
  tools: 0,
  topWithTabs: wideRows.topWithTabs,
  topWithoutTabs: styledHeight(".framed.narrow > .top:not(:has(.views))"),
  narration: styledHeight(".framed.narrow > .told"),
  controls: styledHeight(".lab.figure.framed.narrow > .ql-ctl.bar"),
};

// A live figure needs this height too, but has no text of the style sheet to read it from.
if (partsRowHeight !== styledHeight(".framed .open-part.open-part")) throw new Error("partsRowHeight differs from framed-figure.css");

/** The height of a frame's rows other than its views. */
export function heightAroundViews(figure: Element, width: number): number {
  const rows = width < narrowInColumnBelow ? narrowRows : wideRows;
  const has = (selector: string): boolean => figure.querySelector(selector) !== null;
  let height = rows.controls;
  if (has(".ql-tools")) height += rows.tools;
  if (has(".top")) height += has(".views") ? rows.topWithTabs : rows.topWithoutTabs;
  if (!has(".silent")) height += rows.narration;
  return height;
}

/** The height of a frame that has its narration, and leaves its views as much room as this placement does. */
export const uncrampedHeight = ({ height, cramped }: Placement): number => height + (cramped ? narrowRows.narration : 0);

/** Returns a list for listedHeight in page/placement.ts. */
export function frameHeights(figure: Figure): string {
  const shown = figure.shown(), { element, options } = figure;
  if (!shown) throw new Error("the figure has not been drawn");
  const view = trimming(options.hide ?? [])(shown), { frame, decl, t } = view;
  const has = (pane: string): boolean => element.querySelector(`[data-pane="${pane}"]`) !== null;
  const stageHeight = (width: number): number => {
    const svg = document.createElementNS("http://www.w3.org/2000/svg", "svg"), height = frame.stage ? 1 : minCircles;
    new Picture(svg).render({ width, height, maxHeight: height, unscaled: true, lossless: true, decl, frame, t, flying: [], changed: new Set() });
    return Math.ceil(Number(svg.getAttribute("height"))) + (isSystem(view.session.module) ? partsRowHeight : 0);
  };
  const spaceTime = has("spacetime") ? figure.diagram.height(view) + spaceTimeHeading + (decl.masses ? trafficCharts : 0) : 0;
  const panels = options.view?.some((name) => longViews.includes(name)) ? minLongView : minPanels;
  const others = Math.max(spaceTime, has("details") ? panels : 0);
  const consoles = element.querySelector(".consoles") ? consolesHeight : 0, hasStage = element.querySelector(".cluster") !== null;
  const leastAt = (width: number): number => heightAroundViews(element, width) + Math.max(others, consoles + (hasStage ? stageHeight(width) : 0));
  return widths.map((width) => `${width}:${leastAt(width)}`).join(" ");
}
