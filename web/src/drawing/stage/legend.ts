// The legend under the stage.

import type { Mark, Shape, Stage } from "../../base/bridge/schema";
import { epochClass } from "../draw/ink";
import { sum } from "./geometry";
import { allWidgets } from "./logs";
import { widthOf, type Pen } from "./pen";

type Entry = NonNullable<Stage["legend"]>[number];

const sampleWidth = 24, gap = 14, rowHeight = 18;

const cellMarks = /^(|committed|doubt|undone|locked|copy|lost|outlined|caution|missing)$/, linkStyles = /^(data|bulk|control|peer|idle|failing|blocked|quiet)$/;

/** Samples that are a single path: its classes and its outline. */
const paths: Readonly<Record<string, { cls: string; d: string }>> = {
  bar: { cls: "sg-bar", d: "M14 0v14" },
  cursor: { cls: "sg-cursor", d: "M13 3l4.5 8h-9Z" },
  busy: { cls: "sg-busy", d: "M11 1.5h6v11h-6Z" },
  queued: { cls: "sg-queued", d: "M11 1.5h6v11h-6Z" },
  failed: { cls: "sg-failed", d: "M11 1.5h6v11h-6Z" },
  arc: { cls: "sg-arc is-thin e2", d: "M0 7h19" },
  timer: { cls: "timer", d: "M13 1a6 6 0 1 1-6 6" },
  struck: { cls: "sg-strike", d: "M2.5 .5h16v13h-16ZM0 7.5h21" },
  replicas: { cls: "sg-walk", d: "M0 7h19" },
};

/** dots: the stage draws its nodes as dots, so the samples of shapes are dots too. */
function drawSample(pen: Pen, { sample, ink = 0 }: Entry, dots: boolean): void {
  const path = paths[sample];
  if (path) pen.path(path.cls + epochClass(ink), path.d);
  else if (cellMarks.test(sample)) pen.cell({ text: "", mark: sample as Mark, epoch: ink }, { x: 2, y: 0, w: 17, h: 14 });
  else if (linkStyles.test(sample)) pen.path(`sg-link is-${sample}`, "M0 7h19");
  else if (dots) pen.circle(`sg-dot is-${sample}${epochClass(ink)}`, { x: 13, y: 7 }, sample === "dashed" ? 3 : 6);
  else pen.sign(sample as Shape, 13, 7, ink);
}

const entryWidth = (e: Entry): number => sampleWidth + widthOf(e.text ?? "", "t-s") + gap;

function rowsOf(entries: readonly Entry[], width: number): Entry[][] {
  const rows: Entry[][] = [];
  for (const e of entries) {
    const row = rows.at(-1);
    if (row && sum([...row, e].map(entryWidth)) - gap <= width) row.push(e);
    else rows.push([e]);
  }
  return rows;
}

export const legendHeight = ({ legend = [] }: Stage, width: number): number => rowsOf(legend, width).length * rowHeight;

/** Draws the legend below the origin. */
export function drawLegend(pen: Pen, { legend = [], cards, rows }: Stage, width: number, centered: boolean, dots: boolean): void {
  const plain = allWidgets(cards).some((w) => w.kind === "tree");
  rowsOf(legend, width).forEach((row, i) => {
    let x = centered ? Math.max(0, Math.round((width - sum(row.map(entryWidth)) + gap) / 2)) : 0;
    for (const e of row) {
      const g = pen.group(plain ? "sg-plain" : rows ? "sg-chip" : "", x, i * rowHeight);
      drawSample(g, e, dots);
      g.text("t-s t-dim", sampleWidth, 11, e.text, width - sampleWidth);
      x += Math.round(entryWidth(e));
    }
  });
}
