// Histogram lanes: what the space-time diagram draws in place of arrows that are too close together to be told apart.

import { isLost } from "./arrow";
import type { Arrow } from "../../model/engine/run-items";
import type { Sheet } from "./sheet";
import { r1 } from "./svg";

/** The least distance between arrows, and the width of a bar, in px. */
const APART = 4;
/** Up to this many arrows are always drawn, and more than MOST never. */
const FEW = 60, MOST = 1200;

/**
 * isCrowd reports whether the arrows between any two adjacent rows are under APART px apart: on average, or at least half of them if there
 * is little room between their bursts. They must be in order of departure.
 */
export function isCrowd(arrows: readonly Arrow[], nodes: readonly string[], sheet: Sheet): boolean {
  if (arrows.length <= FEW || arrows.length > MOST) return arrows.length > MOST;
  return nodes.some((node) => {
    const y = sheet.y(node), xs = arrows.filter((a) => sheet.y(a.from) > y !== sheet.y(a.to) > y).map((a) => Math.max(0, sheet.x(a.leaves)));
    const gaps = xs.slice(1).map((x, i) => x - (xs[i] ?? x)), mean = gaps.reduce((a, b) => a + b, 0) / gaps.length;
    return gaps.length >= FEW && mean < (gaps.filter((gap) => gap < APART).length >= gaps.length / 2 ? 1.5 * APART : APART);
  });
}

/** messageBars returns the paths of bars that count each node's outgoing messages, with the lost ones on top. All rows share one scale. */
export function messageBars(arrows: readonly Arrow[], sheet: Sheet): [sent: string, lost: string] {
  const bars = new Map<string, { x: number; y: number; all: number; lost: number }>(), step = APART / sheet.scale;
  let most = 2, sent = "", lost = "";
  for (const a of arrows) {
    // Intervals count from time 0, so that they stay the same when the sheet moves.
    const i = Math.floor(a.leaves / step), key = `${a.from} ${i}`, bar = bars.get(key) ?? { x: sheet.x(i * step), y: sheet.y(a.from), all: 0, lost: 0 };
    bars.set(key, bar);
    most = Math.max(most, ++bar.all);
    if (isLost(a)) bar.lost++;
  }
  const box = (x: number, y: number, height: number): string => (height ? `M${r1(x)} ${r1(y)}v${r1(-height)}h${APART - 1}v${r1(height)}z` : "");
  for (const { x, y, all, lost: failed } of bars.values()) {
    // Even one message has to rise above the node's line.
    const height = 4 + ((sheet.rowHeight - 13) * all) / most, top = (height * failed) / all;
    sent += box(x, y, height - top);
    lost += box(x, y - height + top, top);
  }
  return [sent, lost];
}
