// Fits a stage and its legend into a height: first by putting cards side by side, and then by scaling it down.

import type { Stage } from "../bridge/schema";
import type { Scene } from "../view/scene";
import type { Layout } from "./box";
import { layOut, phoneWidth } from "./layout";
import { legendHeight } from "./legend";

export interface StagePlan {
  /** In the stage's own coordinates, before it is scaled. */
  layout: Layout;
  /** Whether it fills a given height. Its legend then stands in the bottom left corner, instead of centered under the cards. */
  limited: boolean;
  scale: number;
  /** The height on the screen, with the legend. */
  height: number;
}

/** The scales to try, and whether tall stacks of cards may take more columns. At the last scale, the smallest text is 9 px. */
const attempts = [[0.95, false], [1, true], [0.9, false], [0.95, true], [0.9, true], [0.86, false], [0.86, true], [0.82, false], [0.82, true]] as const;

export function planStage({ width, height = 0, maxHeight, unscaled, detail = "full" }: Scene, stage: Stage): StagePlan {
  const limited = maxHeight !== undefined && width >= 0.875 * phoneWidth, most = Math.max(height, maxHeight ?? 0);
  const plan = (scale: number, dense: boolean): StagePlan => {
    const wide = Math.floor(width / scale), legend = detail === "full" ? legendHeight(stage, wide) : 0;
    const layout = layOut(stage, wide, Math.floor(height / scale) - legend, detail, dense ? most / scale - legend : Infinity);
    return { layout, limited, scale, height: Math.ceil((layout.height + legend) * scale) };
  };
  const natural = plan(1, false);
  if (!limited || natural.height <= most) return natural;
  let lowest = natural;
  for (const [scale, dense] of attempts) {
    if (unscaled && scale < 1) continue;
    const other = plan(scale, dense);
    if (other.height <= most) return other;
    if (other.height < lowest.height) lowest = other;
  }
  // A stage that has to scroll anyway keeps its size, unless that costs much more height.
  return lowest.height < 0.7 * natural.height || lowest.height < 1.15 * most ? lowest : natural;
}
