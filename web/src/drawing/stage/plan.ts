// Fits a stage and its legend into a height: first by putting cards side by side, and then by scaling it down or, if
// its text must keep its size, by taking its compact form.

import type { Stage } from "../../base/bridge/schema";
import type { Scene } from "../../model/view/scene";
import type { Layout } from "./box";
import { cardSize, compactCard } from "./card";
import type { Packing } from "./compact";
import { layOut, layOutCompact, phoneWidth } from "./layout";
import { legendHeight } from "./legend";

export interface StagePlan {
  /** In the stage's own coordinates, before it is scaled. */
  layout: Layout;
  /** Whether it fills a given height. Its legend then stands in the bottom left corner, instead of centered under the cards. */
  limited: boolean;
  scale: number;
  /** Whether the legend has room. */
  legend: boolean;
  /** The height on the screen, with the legend. */
  height: number;
}

/** The scales to try, and whether tall stacks of cards may take more columns. At the last scale, the smallest text is 9 px. */
const attempts = [[0.95, false], [1, true], [0.9, false], [0.95, true], [0.9, true], [0.86, false], [0.86, true], [0.82, false], [0.82, true]] as const;

/** The packings to try, roomiest first: the density, the gap, the least height of a ring, and the arrangements. */
const packings = ([
  ["roomy", 72, 260, ["columns"]],
  ["roomy", 50, 260, ["columns"]],
  ["roomy", 34, 260, ["columns", "rows"]],
  ["close", 24, 230, ["columns", "rows"]],
  ["roomy", 34, 260, ["free"]],
  ["close", 24, 230, ["free"]],
  ["close", 18, 170, ["columns", "rows", "free"]],
  ["flat", 14, 140, ["columns", "rows", "free"]],
] as const).flatMap(([density, gap, ring, all]) => all.map((tiers): Packing => ({ tiers, gap, ring, density })));

/** Only a diagram's pills need the widest gaps. Its logs show fewer entries beside their circle, so lossless tries that last. */
function packingsFor({ rows }: Stage, lossless = false): Packing[] {
  if (!rows) return packings.filter((p) => p.gap < 50);
  return lossless ? [...packings].sort((a, b) => Number(a.tiers === "free") - Number(b.tiers === "free")) : packings;
}

const ringStep = 12, largestRing = 500;

/** The roomiest compact plan that is at most so high. If there is none, it is the lowest one, or natural if that is lower. */
function planCompact({ width, height = 0, lossless }: Scene, stage: Stage, most: number, natural: StagePlan): StagePlan {
  const plan = (packing: Packing, legend: boolean): StagePlan | undefined => {
    const below = legend ? legendHeight(stage, width) : 0, layout = layOutCompact(stage, width, height - below, packing);
    return layout && { layout, limited: true, scale: 1, legend, height: layout.height + below };
  };
  /** Grows a ring into the room that is left. */
  const grown = (fitting: StagePlan, packing: Packing): StagePlan => {
    const larger = { ...packing, ring: packing.ring + ringStep };
    const across = packing.tiers === "free" ? 0.55 * width : width;
    const other = larger.ring <= Math.min(across, largestRing) ? plan(larger, fitting.legend) : undefined;
    return other && other.height <= most ? grown(other, larger) : fitting;
  };
  let lowest = natural;
  for (const packing of packingsFor(stage, lossless)) {
    const whole = plan(packing, true);
    if (!whole) continue;
    // The legend goes before the links get cramped, but only if the stage then fits.
    const dropsLegend = whole.height > most && whole.layout.height <= most && packing.density !== "roomy";
    const other = (dropsLegend && plan(packing, false)) || whole;
    if (other.height <= most) return stage.groups?.some((g) => g.ring) ? grown(other, packing) : other;
    if (other.height < lowest.height) lowest = other;
  }
  return lowest;
}

const isBareCircle = ({ cards, groups }: Stage): boolean => cards.every((c) => groups?.some((g) => g.large && g.name === c.group));

/** Whether a layout leaves a tile, a circle or a wide card too little width for its text. */
const cutsText = ({ boxes }: Layout, { cards }: Stage): boolean => cards.some((card) => {
  const box = boxes.get(card.id);
  if (box?.large) return (boxes.get(box.parent ?? "")?.w ?? 0) < 400;
  if (box?.kind !== "card") return box?.kind === "tile" && box.w < 90;
  return cardSize(card, false).wide && box.w < compactCard.statusBeside;
});

/** Whether a diagram's row of nodes has wrapped, which makes its links detour around the cards. */
function wrapsRow({ boxes, rows }: Layout, { cards }: Stage): boolean {
  const nodes = cards.filter((c) => !c.side && !c.id.startsWith("@") && boxes.get(c.id)?.kind === "card");
  return rows && nodes.some((a) => nodes.some((b) => a.tier === b.tier && boxes.get(a.id)?.y !== boxes.get(b.id)?.y));
}

export function planStage(scene: Scene, stage: Stage): StagePlan {
  const { width, height = 0, maxHeight, unscaled, detail = "full" } = scene;
  const limited = maxHeight !== undefined && width >= 0.875 * phoneWidth, most = Math.max(height, maxHeight ?? 0);
  const plan = (scale: number, dense: boolean): StagePlan => {
    const wide = Math.floor(width / scale), legend = detail === "full" ? legendHeight(stage, wide) : 0;
    const layout = layOut(stage, wide, Math.floor(height / scale) - legend, detail, dense ? most / scale - legend : Infinity);
    return { layout, limited, scale, legend: detail === "full", height: Math.ceil((layout.height + legend) * scale) };
  };
  const natural = plan(1, false);
  if (unscaled && maxHeight !== undefined && detail === "full") {
    // A circle by itself always takes the compact form, which spreads it over all of the room.
    const usual = natural.height <= most ? natural : plan(1, true);
    const isCramped = cutsText(usual.layout, stage) || wrapsRow(usual.layout, stage);
    const suits = usual.height <= most && !isBareCircle(stage) && !isCramped;
    return suits ? usual : planCompact(scene, stage, most, usual);
  }
  if (!limited || natural.height <= most) return natural;
  let lowest = natural;
  for (const [scale, dense] of attempts) {
    const other = plan(scale, dense);
    if (other.height <= most) return other;
    if (other.height < lowest.height) lowest = other;
  }
  // A stage that has to scroll anyway keeps its size, unless that costs much more height.
  return lowest.height < 0.7 * natural.height || lowest.height < 1.15 * most ? lowest : natural;
}
