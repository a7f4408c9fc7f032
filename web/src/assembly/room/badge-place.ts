// Finds a place for a badge beside a node.

import { covered, outsideBy, overlap, type Box, type Stroke } from "../../drawing/draw/room";

export interface Size {
  readonly w: number;
  readonly h: number;
}

export interface Surroundings {
  readonly width: number;
  readonly height: number;
  /** Labels and other badges. A badge never covers these. */
  readonly labels: readonly Box[];
  /** Other nodes, and the links. A badge avoids these where it can. */
  readonly nodes: readonly Box[];
  readonly links: readonly Stroke[];
  /** Where the badge is now. It prefers to stay there, so that it doesn't jump as labels change. */
  readonly current?: Box | undefined;
}

/** In px: the space between a node and its badge. */
const gap = 5;
/** Costs: of the next smaller size, of each pixel of a link, and of each square pixel of another node. The next position costs 1. */
const sizeCost = 30, linkCost = 1, nodeCost = 0.3;
/** The cost of moving. It is below sizeCost, so that a badge grows again when it can. */
const moveCost = 20;

/** The positions to try, best first. */
function positions({ x0, y0, x1, y1 }: Box, { w, h }: Size, round: boolean): Box[] {
  const at = (x: number, y: number): Box => ({ x0: x, y0: y, x1: x + w, y1: y + h });
  const center = (x0 + x1 - w) / 2, middle = (y0 + y1 - h) / 2, right = x1 + gap, left = x0 - gap - w, above = y0 - h, below = y1;
  const sides = [at(right, middle), at(left, middle)];
  const corners = [y0 - h / 2, y1 - h / 2].flatMap((y) => [at(x1 - h / 2, y), at(x0 + h / 2 - w, y)]);
  if (round) return [...sides, ...[y0 - h / 2, y1 - h / 2].flatMap((y) => [at(x1, y), at(x0 - w, y)]), at(center, above - gap), at(center, below + gap), ...corners];
  // On a card's border, a badge can't be mistaken for a neighbor's.
  const borders = [above + 9, below - 9, y0 + 3].flatMap((y) => [at(x1 - 8 - w, y), at(center, y), at(x0 + 8, y)]);
  return [...borders, ...sides, ...corners];
}

/** Returns the best box for a badge and the index of its size, or undefined if every position covers a label. sizes are largest first. */
export function placeBadge(node: Box, round: boolean, sizes: readonly Size[], { width, height, labels, nodes, links, current }: Surroundings): { box: Box; size: number } | undefined {
  let best: { box: Box; size: number } | undefined, least = Infinity;
  sizes.forEach((wanted, size) => positions(node, wanted, round).forEach((box, i) => {
    if (outsideBy(box, width, height) > 0 || labels.some((label) => overlap(label, box) > 0)) return;
    const moves = box.x0 !== current?.x0 || box.y0 !== current.y0;
    const cost = i + size * sizeCost + (moves ? moveCost : 0) + links.reduce((sum, l) => sum + linkCost * covered(box, l), 0) + nodes.reduce((sum, n) => sum + nodeCost * overlap(n, box), 0);
    if (cost < least) [best, least] = [{ box, size }, cost];
  }));
  return best;
}
