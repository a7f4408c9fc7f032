// Lays out a stage whose tiers are rows. The cards of a row share its width by their spans, and are equally tall.

import type { Card } from "../../base/bridge/schema";
import type { Block, Layout } from "./box";
import { clamp, sum } from "./geometry";
import { widthOf } from "./pen";

/** A card, or a group with its first card. */
export type Item = readonly [Card, Block];

export const headingWidth = 92, headingHeight = 22, leastGap = 12, mostGap = 88, sideGap = 40, leastDrop = 46, mostDrop = 100;
/** On a phone: the gap between slim cards, the side margin that they may take, the room for links between rows, and beneath a row. */
export const slimGap = 5, margin = 14, phoneDrop = 34, loopRoom = 22;

/** One line of cards on the screen. */
interface Line {
  items: Item[];
  heading: Card | undefined;
  /** Whether it continues the tier above it. */
  wrapped: boolean;
  /** Whether its cards are slim, and how far they reach into each side margin. */
  slim: boolean;
  bleed: number;
}

const spanOf = ([card]: Item): number => card.span ?? 1;
const isLargeCaption = ([card]: Item): boolean => card.style === "bare" && card.widgets?.[0]?.tall === true;
export const isNode = ([card]: Item): boolean => !card.id.startsWith("@") || card.group !== undefined;
const fitsTight = (line: readonly Item[], width: number): boolean => line.length < 2 || sum(line.map(([, b]) => b.tight + leastGap)) - leastGap <= width;

/** Whether these are nodes of one kind that fit side by side, equally wide, in their slim form. */
function fitsSlim(line: readonly Item[], width: number): boolean {
  const each = (width + slimGap) / line.length - slimGap;
  return line.every((item) => isNode(item) && item[0].icon === line[0]?.[0].icon && (item[1].slim ?? Infinity) <= each);
}

export interface Tier {
  items: Item[];
  heading: Card | undefined;
}

/** Sorts cards into the tiers that the stage gives them, and those at the side. */
export function tiersOf(cards: readonly Card[], itemsOf: (cards: readonly Card[]) => Item[]): { given: Tier[]; sides: Item[] } {
  const all = itemsOf(cards.filter((c) => c.style !== "heading")), sides = all.filter(([c]) => c.side);
  const given = [...new Set(all.filter(([c]) => !c.side).map(([c]) => c.tier))].sort((a, b) => a - b).map((tier) => ({
    items: all.filter(([c]) => !c.side && c.tier === tier), heading: cards.find((c) => c.style === "heading" && c.tier === tier),
  }));
  return { given, sides };
}

/** Rearranges tiers for a phone, where captions and headings give way to the nodes. Side cards come last. */
function forPhone(tiers: readonly Tier[], sides: Item[]): Tier[] {
  const last: Item[] = [];
  const kept = tiers.map(({ items, heading }, i): Tier => {
    const nodes = items.filter(isNode), above = tiers[i - 1]?.items ?? [], alone = (some: readonly Item[]): boolean => some.every(isLargeCaption);
    // A large caption shrinks to stand beside the first node. A small one would split a row of nodes.
    const captions = alone(items) && tiers[i + 1] ? [] : [...(alone(above) ? above : []), ...items.filter(isLargeCaption)];
    const late = items.filter((item) => nodes.length > 2 && item[0].style === "bare" && !isLargeCaption(item));
    last.push(...late);
    const repeats = nodes.length < 3 && !heading?.note && nodes.some(([card]) => heading?.title.startsWith(card.title));
    return {
      items: [...captions.map(([card, block]): Item => [card, { ...block, tight: 140, min: 140 }]), ...items.filter((item) => !isLargeCaption(item) && !late.includes(item))],
      heading: repeats ? undefined : heading,
    };
  });
  return [...kept, { items: last, heading: undefined }, { items: sides, heading: undefined }].filter((tier) => tier.items.length);
}

/** Breaks a tier into the fewest lines of about equal length that fit a width. slim: cards may take their slim form. */
export function wrapTier(items: readonly Item[], width: number, slim: boolean): Item[][] {
  const fits = (line: readonly Item[]): boolean => fitsTight(line, width) || (slim && fitsSlim(line, width));
  const fill = (most: number): Item[][] => items.reduce<Item[][]>((lines, item) => {
    const line = lines.at(-1);
    if (line && line.length < most && fits([...line, item])) line.push(item);
    else lines.push([item]);
    return lines;
  }, []);
  const greedy = fill(Infinity), even = fill(Math.ceil(items.length / greedy.length));
  return even.length > greedy.length ? greedy : even;
}

/** Shares a width by spans. An item that needs more than its share gets what it needs, and the others share the rest. A circle takes no more. */
function share(items: readonly Item[], width: number, gap: number): number[] {
  const level = (["want", "min"] as const).find((l) => sum(items.map(([, b]) => b[l] + gap)) - gap <= width) ?? "tight";
  const fixed = new Map(items.filter((item) => item[1].round && items.length > 1 && level === "want").map((item) => [item, item[1].want]));
  for (;;) {
    const free = items.filter((item) => !fixed.has(item)), unit = (width + gap - sum([...fixed.values()].map((w) => w + gap))) / sum(free.map(spanOf));
    const short = free.length > 1 && free.find((item) => unit * spanOf(item) - gap < item[1][level]);
    if (!short) return items.map((item) => Math.floor(fixed.get(item) ?? unit * spanOf(item) - gap));
    fixed.set(short, short[1][level]);
  }
}

/** Returns the block of a whole stage. height is what it may fill. */
export function arrange(layout: Layout, cards: readonly Card[], itemsOf: (cards: readonly Card[]) => Item[], height: number): Block {
  const { narrow, boxes } = layout, { given, sides } = tiersOf(cards, itemsOf);
  const tiers = narrow ? forPhone(given, sides) : given;
  const beside = narrow ? [] : sides, sideWidth = Math.max(0, ...beside.map(([, b]) => b.want)), indent = sideWidth && sideWidth + sideGap;

  const plan = (width: number): { height: number; place(left: number, top: number): void } => {
    const gutter = (heading: Card | undefined): number => (heading && !narrow ? headingWidth : 0), room = (line: Pick<Line, "heading">): number => width - indent - gutter(line.heading);
    const lines = tiers.flatMap((tier, t) => {
      // No link passes the last row of nodes, so it may take the margins.
      const final = !tiers.slice(t + 1).some((below) => below.items.some(isNode));
      const bleed = narrow && final && !fitsTight(tier.items, width) && fitsSlim(tier.items, width + 2 * margin) ? margin : 0;
      return (bleed ? [tier.items] : wrapTier(tier.items, room(tier), narrow)).map((items, i): Line => ({
        items, heading: tier.heading, wrapped: i > 0, slim: !fitsTight(items, room(tier)), bleed,
      }));
    });
    // All lines have the same gap, so that cards with the same spans line up. Spare width goes to it first, for the labels of links.
    const spare = lines.filter((l) => l.items.length > 1).map((l) => (l.items.some(([, b]) => b.round) ? 0 : room(l) - sum(l.items.map(([, b]) => b.want))) / (l.items.length - 1));
    const gap = narrow ? leastGap : Math.floor(clamp(Math.min(...spare), leastGap, mostGap));
    const widths = lines.map((l) => {
      if (l.slim) return l.items.map(() => Math.floor((width + 2 * l.bleed + slimGap) / l.items.length - slimGap));
      // The last line of a wrapped tier keeps the widths of the line above it.
      const full = lines.find((other) => other.items[0]?.[0].tier === l.items[0]?.[0].tier && other.items.length > l.items.length && l.items.every(isNode));
      return share(l.items, full && l.wrapped && l.items[0]?.[1].min === full.items[0]?.[1].min ? ((room(l) + gap) * l.items.length) / full.items.length - gap : room(l), gap);
    });
    const heights = lines.map((l, i) => Math.max(...l.items.map(([, b], k) => b.height(widths[i]?.[k] ?? 0))));
    // Links arrive above a line that has nodes.
    const linked = lines.map((l, i) => l.items.some(isNode) && lines.slice(0, i).some((above) => above.items.some(isNode))), count = linked.filter(Boolean).length;
    const looped = lines.map((l, i) => (narrow && l.items.filter(isNode).length > 1 ? (i === lines.length - 1 ? loopRoom + 4 : loopRoom - leastGap) : 0));
    const titled = lines.map((l, i) => (narrow && l.heading && !l.wrapped ? headingHeight - (linked[i] ? 8 : 0) : 0));
    const fixed = sum(heights) + sum(titled) + sum(looped) + (lines.length - 1 - count) * leastGap;
    const sideHeight = sum(beside.map(([, b]) => b.height(sideWidth) + leastGap)) - leastGap;
    const drop = Math.floor(narrow ? phoneDrop : clamp((height - fixed) / (count || 1), leastDrop, mostDrop)), total = Math.max(fixed + count * drop, sideHeight);
    const put = ([card, block]: Item, x: number, y: number, w: number, h: number, slot: number, slots: number): void => {
      block.place(x, y, w, slot, slots);
      const box = boxes.get(card.id);
      if (box?.kind === "card" && !box.parent) box.h = h;
    };
    return {
      height: total,
      place(left, top) {
        let y = top;
        for (const item of beside) {
          const h = item[1].height(sideWidth) + (total - sideHeight) / beside.length;
          put(item, left, y, sideWidth, h, 0, 1);
          y += h + leastGap;
        }
        if (indent) layout.xs.push({ at: left + indent - sideGap / 2, play: 0 });
        y = top;
        lines.forEach(({ items, heading, wrapped, slim }, i) => {
          const between = slim ? slimGap : gap;
          const before = i ? (linked[i] ? drop : leastGap) : 0, h = heights[i] ?? 0, ws = widths[i] ?? [];
          if (i) layout.ys.push({ at: y + before / 2, play: before / 2 - 14 });
          y += before + (titled[i] ?? 0);
          if (heading && !wrapped) {
            const low = { heading: true, y: y - headingHeight, w: Math.min(width, widthOf(heading.title, "t-m t-b") + widthOf(heading.note ?? "", "t-s") + 8), h: 16 };
            boxes.set(heading.id, { kind: "card", x: left + indent, slot: 0, slots: 1, ...(narrow ? low : { y, w: headingWidth - 10, h }) });
          }
          let x = left + indent + gutter(heading) + Math.floor((room({ heading }) - sum(ws) - between * (items.length - 1)) / 2);
          items.forEach((item, k) => {
            const [card, block] = item, whole = ws[k] ?? 0, fills = narrow || card.span || card.style || card.group || card.widgets?.some((w) => w.kind === "grid");
            const w = fills ? whole : Math.min(whole, Math.max(300, Math.round(block.want * 1.25)));
            if (k && !slim) layout.xs.push({ at: x - gap / 2, play: 0 });
            // A circle, and whatever stands beside one, keeps its own height.
            const own = items.some(([, b]) => b.round) ? block.height(w) : h;
            put(item, x + Math.round((whole - w) / 2), y + Math.round((h - own) / 2), w, own, k - (items.length - 1) / 2, items.length);
            if (slim) Object.assign(boxes.get(card.id) ?? {}, { slim });
            x += whole + between;
          });
          y += h + (looped[i] ?? 0);
        });
        layout.ys.push({ at: y + 9, play: 0 });
      },
    };
  };
  return { tight: 0, min: 0, want: 0, wide: true, height: (w) => plan(w).height, place: (x, y, w) => plan(w).place(x, y) };
}
