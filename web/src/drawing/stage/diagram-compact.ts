// Lays out a diagram in its compact form, across the whole width of its layout.

import type { Block, Layout } from "./box";
import type { Card, Packing } from "./compact";
import { headingHeight, isNode, leastGap, phoneDrop, slimGap, tiersOf, wrapTier, type Item, type Tier } from "./diagram-arrange";
import { clamp, sum, type Rect } from "./geometry";
import { widthOf } from "./pen";

/** Shares a width among compact cards. All reach one level of comfort before any gets more. */
function shareCompact(items: readonly Item[], width: number): number[] {
  const total = (level: "tight" | "min" | "want"): number => sum(items.map(([, b]) => b[level]));
  const alike = items.every(([card, b]) => card.icon === items[0]?.[0].icon && !b.round && b.tight <= width / items.length);
  if (alike) return items.map(() => Math.floor(width / items.length));
  const [from, to] = total("min") > width ? (["tight", "min"] as const) : (["min", "want"] as const);
  const part = (width - total(from)) / (total(to) - total(from) || 1);
  return items.map(([, b]) => Math.floor(b[from] + (b[to] - b[from]) * part));
}

/** Breaks compact tiers into lines. A caption that would crowd the nodes of its tier goes below all of them. */
function compactLines(tiers: readonly Tier[], width: number, stackCircle: boolean): Tier[] {
  const captions: Item[] = [];
  const lines = tiers.flatMap(({ items, heading }) => {
    const crowded = sum(items.map(([, b]) => b.min + leastGap)) > width;
    const kept = items.filter(([card]) => !crowded || card.style !== "bare");
    captions.push(...items.filter((item) => !kept.includes(item)));
    const stacked = stackCircle && kept.some(([, b]) => b.round);
    const wrapped = stacked ? kept.map((item) => [item]) : wrapTier(kept, width, true);
    // A heading is needed only where the cards are too slim for their titles.
    return wrapped.map((line, i) => ({ items: line, heading: !i && width / line.length < 85 ? heading : undefined }));
  });
  return captions.length ? [...lines, { items: captions, heading: undefined }] : lines;
}

/** Side cards keep their column, or come last in "rows". In "free" they join the first row, as logs join their circle. */
export function arrangeCompact(layout: Layout, { tiers: as, gap }: Packing, cards: readonly Card[], itemsOf: (cards: readonly Card[]) => Item[]): Block {
  const { given, sides } = tiersOf(cards, itemsOf);
  const { boxes } = layout, beside = as === "columns" ? sides : [], aside = Math.min(gap, phoneDrop);
  const sideWidth = Math.max(0, ...beside.map(([, b]) => b.min)), indent = sideWidth && sideWidth + aside;
  const width = layout.width - indent;
  const tiers = given.map((tier, i) => (as === "free" && !i ? { ...tier, items: [...sides, ...tier.items] } : tier));
  if (as === "rows") tiers.push({ items: sides, heading: undefined });
  const placings: ((top: number) => void)[] = [];
  const put = ([card, block]: Item, { x, y, w, h }: Rect, slot: number, slots: number, slim = false): void => {
    placings.push((top) => {
      block.place(x, top + y, w, slot, slots);
      const box = boxes.get(card.id);
      if (box?.kind === "card" && !box.parent) Object.assign(box, { h, slim, aside: indent > 0 && card.side });
    });
  };
  let bottom = 0;
  compactLines(tiers, width, as !== "free").forEach(({ items, heading }, i, lines) => {
    const n = items.length, nodes = items.filter(isNode), round = items.some(([, b]) => b.round);
    const spare = (width - sum(items.map(([, b]) => b.min))) / n;
    const peers = nodes.length > 1 && nodes.every(([card]) => card.icon === nodes[0]?.[0].icon);
    const between = peers && spare < leastGap ? slimGap : Math.floor(clamp(spare, leastGap, peers ? leastGap : 2 * gap));
    const widths = shareCompact(items, width - between * (n - 1));
    const heights = items.map(([, b], k) => b.height(widths[k] ?? 0)), h = Math.max(...heights);
    const linked = nodes.length > 0 && lines.slice(0, i).some((above) => above.items.some(isNode));
    const drop = !i ? 0 : linked ? gap + 8 : slimGap, y = bottom + drop + (heading ? (i ? 12 : 18) : 0);
    const lane = bottom + drop / 2;
    placings.push((top) => {
      if (i) layout.ys.push({ at: top + lane, play: 0 });
      if (!heading) return;
      const w = Math.min(width, widthOf(heading.title, "t-m t-b") + widthOf(heading.note ?? "", "t-s") + 8);
      boxes.set(heading.id, { kind: "card", heading: true, x: indent, y: top + y - headingHeight, w, h: 14, slot: 0, slots: 1 });
    });
    let x = indent;
    items.forEach((item, k) => {
      const w = widths[k] ?? 0, own = round ? (heights[k] ?? 0) : h;
      if (k && between > slimGap) layout.xs.push({ at: x - between / 2, play: 0 });
      put(item, { x, y: y + Math.round((h - own) / 2), w, h: own }, k - (n - 1) / 2, n, peers);
      x += w + between;
    });
    // Links between peers loop beneath them, in the room for the next row's links if there is one.
    const looped = peers && !lines[i + 1]?.items.some(isNode);
    bottom = y + h + (looped ? aside + 2 : 0);
  });
  let sideBottom = 0;
  for (const item of beside) {
    const h = item[1].height(sideWidth);
    put(item, { x: 0, y: sideBottom, w: sideWidth, h }, 0, 1);
    sideBottom += h + leastGap;
  }
  if (indent) layout.xs.push({ at: indent - aside / 2, play: 0 });
  const min = indent && indent + Math.max(...given.flatMap((tier) => tier.items.map(([, b]) => b.min + leastGap)));
  return {
    tight: min, min, want: min, wide: true,
    height: () => Math.max(bottom, sideBottom - leastGap),
    place: (_, top) => placings.forEach((place) => place(top)),
  };
}
