// Places the cards of a stage. Tiers are columns where they fit, and rows otherwise. The result depends only on the width and on what the
// cards have room for, so nothing moves while a run plays.

import type { Card, Group, Stage } from "../../base/bridge/schema";
import type { Block, BoxKind, Layout } from "./box";
import { cardSize, compactCard, headerHeight } from "./card";
import { inForm, type Packing } from "./compact";
import { clamp, sum } from "./geometry";
import { boxes, diagram } from "./graph-loader";
import { allWidgets } from "./logs";
import { Packer } from "./pack";
import { widthOf } from "./pen";
import { Ring } from "./ring";

/** full: cards with widgets. icons: each card is an icon. named: an icon and an ID. */
export type Detail = "full" | "icons" | "named";

/** A narrower stage, in px, stacks its tiers. A 600 px column with a scrollbar is still wide enough. */
export const phoneWidth = 584;
const maxCards = 7, maxInRow = 12, maxTiles = 48, maxNarrowWidth = 560, maxSideBySide = 380;
/** Around a compact stage: the room for the flags on its cards, and for links that pass them. */
const compactMargin = { top: 10, bottom: 2, side: 5 };

/** The name of a card's group. Many cards with the same title form one by themselves. */
function groupsOf(cards: readonly Card[], most = maxCards): Map<Card, string> {
  const stem = (c: Card): string => `${c.tier} ${c.title.replace(/ \d+$/, "")}`, counts = new Map<string, number>();
  for (const c of cards) if (!c.group) counts.set(stem(c), (counts.get(stem(c)) ?? 0) + 1);
  return new Map(cards.map((c) => [c, c.group ?? ((counts.get(stem(c)) ?? 0) > most ? ` ${stem(c)}` : "")]));
}

class Builder {
  readonly layout: Layout;
  readonly #full: boolean;
  readonly #narrow: boolean;
  readonly #packer: Packer;

  /** roomy: use the larger vertical gaps. maxHeight limits a ring or a column of icons, and a stack of cards above stackHeight takes more columns. */
  constructor(private readonly stage: Stage, private readonly detail: Detail, width: number, narrow: boolean, private readonly roomy: boolean, private readonly maxHeight: number, private readonly stackHeight: number, private readonly packing?: Packing) {
    const axis = stage.cards.flatMap((c) => [c, ...(c.parts ?? [])]).find((c) => allWidgets([{ ...c, parts: [] }]).some((w) => w.kind === "log"))?.id ?? "";
    this.layout = { width, height: 0, bottom: 0, narrow, rows: detail === "full" && stage.rows === true, boxes: new Map(), titles: [], xs: [], ys: [], axis, packing };
    this.#packer = new Packer(this.layout, width - 2 * compactMargin.side);
    this.#full = detail === "full";
    this.#narrow = narrow;
  }

  get #rowGap(): number {
    return !this.#full ? 8 : this.roomy ? 28 : 18;
  }

  #leaf(id: string, kind: BoxKind, parent: string | undefined, size: Omit<Block, "place">): Block {
    return { ...size, place: (x, y, w, slot, slots) => this.layout.boxes.set(id, { kind, x, y, w, h: size.height(w), slot, slots, ...(parent && { parent }) }) };
  }

  #card(card: Card, parent?: string): Block {
    if (!this.#full) {
      const w = this.detail === "named" ? 30 + Math.ceil(widthOf(card.id.startsWith("@") ? "" : card.id, "t-s t-b")) : 30;
      return this.#leaf(card.id, "card", parent, { tight: w, min: w, want: w, wide: false, height: () => 28 });
    }
    if (card.parts) return this.#frame(card.id, "frame", parent, widthOf(card.title, "t-h t-b") + 62, this.tiers(card.parts, card.id), true);
    const axis = card.id === this.layout.axis;
    const size = cardSize(card, axis), wraps = card.widgets?.some((w) => /rows|grid|text|footer/.test(w.kind));
    const least = Math.min(size.tight, this.layout.width - 4 * compactMargin.side - 10);
    const widths = wraps ? undefined : [least, Math.max(least, compactCard.statusBeside)];
    return this.#leaf(card.id, "card", parent, { ...size, widths, height: (w) => cardSize(card, axis, w).height });
  }

  /** Wraps a block in a frame with a title of this width. lanes: links may run inside its sides. */
  #frame(id: string, kind: BoxKind, parent: string | undefined, title: number, inner: Block, lanes: boolean): Block {
    if (this.packing) return this.#compactFrame(id, kind, parent, title, inner, lanes ? 10 : 5);
    const pad = !this.#full ? 4 : this.#narrow ? 14 : lanes ? 20 : 10, top = this.#full && title ? headerHeight + 2 : Math.min(pad, 10), bottom = Math.min(pad, 14);
    // On a phone the frame reaches into the margins, so that its cards are as wide as those outside.
    const bleed = this.#narrow && !parent ? pad : 0, extra = 2 * (pad - bleed);
    const outer = this.#leaf(id, kind, parent, {
      tight: inner.tight + extra, min: inner.min + extra, want: inner.want + extra, wide: true, height: (w) => top + inner.height(w - 2 * pad) + bottom,
    });
    return {
      ...outer,
      height: (w) => outer.height(w + 2 * bleed),
      place: (left, y, width, slot, slots) => {
        const x = left - bleed, w = width + 2 * bleed;
        outer.place(x, y, w, slot, slots);
        if (this.#full && title) this.layout.titles.push({ x: x + pad, y: y + 6, w: Math.min(title, this.#narrow ? w / 2 - 30 : w - 2 * pad), h: 16 });
        if (lanes) this.layout.xs.push({ at: x + pad / 2, play: 0 }, { at: x + w - pad / 2, play: 0 });
        if (lanes) this.layout.ys.push({ at: y + outer.height(w) - bottom / 2, play: 0 });
        inner.place(x + pad, y + top, w - 2 * pad, 0, 1);
      },
    };
  }

  #compactFrame(id: string, kind: BoxKind, parent: string | undefined, title: number, inner: Block, pad: number): Block {
    const top = title ? compactCard.header + 2 : 5, tight = Math.max(inner.tight, title) + 2 * pad;
    const outer = this.#leaf(id, kind, parent, {
      tight, min: tight, want: inner.want + 2 * pad, wide: true,
      widths: inner.widths?.map((w) => Math.max(tight, w + 2 * pad)),
      wantAt: (w) => (inner.wantAt?.(w - 2 * pad) ?? inner.want) + 2 * pad,
      height: (w) => top + inner.height(w - 2 * pad) + 5,
    });
    return {
      ...outer,
      place: (x, y, w, slot, slots) => {
        outer.place(x, y, w, slot, slots);
        if (title) this.layout.titles.push({ x: x + pad, y: y + 1, w: title, h: 14 });
        this.layout.xs.push({ at: x, play: 0 }, { at: x + w, play: 0 });
        this.layout.ys.push({ at: y + outer.height(w), play: 0 });
        inner.place(x + pad, y + top, w - 2 * pad, 0, 1);
      },
    };
  }

  /** Joins each run of like cards into a grid, so that replicas stay comparable. */
  #runs(items: readonly (readonly [Card, Block])[], gap: number, grouped = false): Block[] {
    const kindOf = (c: Card): string => (c.id.startsWith("@") || (c.group && !grouped) ? c.id : `${c.icon} ${c.widgets?.[0]?.kind}`);
    const runs: { kind: string; blocks: Block[] }[] = [];
    for (const [card, block] of items) {
      const last = runs.at(-1), kind = kindOf(card);
      if (last?.kind === kind) last.blocks.push(block);
      else runs.push({ kind, blocks: [block] });
    }
    return runs.flatMap(({ blocks }) => (blocks.length > 1 ? this.#packer.grid(blocks, Math.max(8, gap - 8)) : blocks));
  }

  #group(name: string, cards: readonly Card[]): Block {
    const id = `@${name}`, group: Group = this.stage.groups?.find((g) => g.name === name) ?? { name: "" }, title = group.name ? widthOf(group.name, "t-b") + 4 : 0;
    const nodes = cards.filter((c) => !c.id.startsWith("@"));
    if (group.kind && boxes && this.#full) return boxes.block(this.layout.boxes, this.stage, group, nodes, this.packing ? this.packing.tiers === "rows" : this.#narrow);
    if (group.large && diagram && this.#full) return diagram.circleBlock(this.layout, id, nodes, this.maxHeight);
    if (group.ring) return this.#ring(id, group.large ? nodes.filter((c) => c.icon !== "client") : nodes);
    const noted = title + (group.note ? widthOf(group.note) + 8 : 0);
    if (nodes.length > maxCards || group.tiles) {
      const crowd = this.#crowd(id, nodes, group.columns), asides = cards.filter((c) => !nodes.includes(c)).map((c) => this.#card(c, id));
      if (this.packing) return this.#frame(id, "crowd", undefined, title, this.#packer.pack([crowd, ...asides], 8), false);
      return this.#frame(id, "crowd", undefined, noted, asides.length && this.#full ? this.#grid([crowd, ...asides], 1) : crowd, false);
    }
    if (this.packing) {
      const { gap } = this.packing, runs = this.#runs(cards.map((c) => [c, this.#card(c, id)]), gap, true);
      return this.#frame(id, "group", undefined, title, this.#packer.pack(runs, gap), allWidgets(cards).some((w) => w.kind === "log"));
    }
    const blocks = (this.#full ? cards : nodes).map((c) => this.#card(c, id)), tall = Math.max(1, Math.floor(this.maxHeight / 36));
    const inner = this.#narrow ? this.#flow(blocks) : this.#grid(blocks, this.#full ? (group.columns ?? 1) : Math.ceil(blocks.length / tall));
    return this.#frame(id, "group", undefined, noted, inner, blocks.length > 2 || blocks.some((b) => b.wide) || this.#columnsFor(blocks) > 1);
  }

  #ring(id: string, cards: readonly Card[]): Block {
    const usual = !this.#full ? this.maxHeight : this.#narrow ? 300 : clamp(this.maxHeight, 340, 460);
    const want = this.packing ? clamp(this.packing.ring, 200, 400) : usual, min = this.packing ? want : Math.min(want, 290);
    const box = this.#leaf(id, "ring", undefined, { tight: min, min, want, wantAt: () => want + 80, wide: true, height: (w) => Math.min(w, want) });
    return {
      ...box,
      place: (x, y, w, slot, slots) => {
        box.place(x, y, w, slot, slots);
        const ring = new Ring({ x, y, w, h: box.height(w) }, cards), r = ring.disc;
        cards.forEach((c, i) => this.layout.boxes.set(c.id, { kind: "disc", parent: id, x: ring.placeOf(i).x - r, y: ring.placeOf(i).y - r, w: 2 * r, h: 2 * r, slot: 0, slots: 1 }));
      },
    };
  }

  /** A grid of tiles or dots. */
  #crowd(id: string, cards: readonly Card[], wanted: number | undefined): Block {
    const n = cards.length, dots = n > maxTiles, gap = dots ? 0 : this.#full ? 5 : 3, best = n <= maxCards && wanted ? wanted : n === 4 ? 2 : Math.min(n, Math.ceil(Math.sqrt(n * (dots ? 1.9 : 1.2))));
    const small = Math.floor((this.maxHeight - 8) / Math.ceil(n / best));
    const pitch = dots ? (this.#full ? clamp(Math.floor(520 / best), 7, 30) : Math.min(16, small)) : this.#full ? 114 : 46, least = dots ? Math.min(pitch, 7) : this.#full ? 72 : 22;
    // A compact crowd takes any number of columns. Its dots keep one size, so that it only gets lower as it widens.
    const { packing } = this, dot = packing ? Math.min(pitch, Math.max(18, packing.gap - 6)) : pitch;
    const narrowest = !packing ? least : dots ? dot : Math.min(pitch, 44 + 2 * packing.gap);
    const columns = (w: number): number => clamp(Math.floor((w + gap) / narrowest), 1, packing ? (dots ? 2 * best : n) : best);
    const across = (w: number): number => Math.min((w + gap) / columns(w), dots ? dot : Infinity);
    const down = (w: number): number => (dots ? across(w) : packing ? 45 : this.#full ? (n > 24 || this.#narrow ? 54 : 66) : Math.min(32, small));
    return {
      tight: least, min: Math.min(best, dots ? 30 : 4) * least, want: best * pitch, wide: true, height: (w) => Math.ceil(Math.ceil(n / columns(w)) * down(w) - gap),
      place: (x, y, w) => cards.forEach((c, i) => this.layout.boxes.set(c.id, {
        kind: dots ? "dot" : "tile", parent: id, slot: 0, slots: 1, w: Math.floor(across(w)) - gap, h: Math.floor(down(w)) - gap,
        x: Math.round(x + (w + gap - columns(w) * across(w)) / 2 + (i % columns(w)) * across(w)), y: Math.round(y + Math.floor(i / columns(w)) * down(w)),
      })),
    };
  }

  /** Rows of blocks, stacked. rowsAt breaks them into rows for a width. */
  #stack(size: Pick<Block, "tight" | "min" | "want" | "wide">, rowsAt: (width: number) => Block[][], widthsOf: (row: Block[], width: number) => number[], gap: number, rowGap: number): Block {
    const heightOf = (row: Block[], w: number): number => Math.max(...row.map((b, i) => b.height(widthsOf(row, w)[i] ?? 0)));
    return {
      ...size,
      height: (w) => sum(rowsAt(w).map((row) => heightOf(row, w) + rowGap)) - rowGap,
      place: (left, top, w) => {
        const rows = rowsAt(w), count = sum(rows.map((row) => row.length));
        let y = top, slot = -(count - 1) / 2;
        for (const row of rows) {
          const widths = widthsOf(row, w);
          let x = left + Math.round((w - sum(widths) - gap * (row.length - 1)) / 2);
          if (y > top) this.layout.ys.push({ at: y - rowGap / 2, play: rowGap / 2 - 8 });
          row.forEach((b, i) => {
            if (i) this.layout.xs.push({ at: x - gap / 2, play: gap / 2 - 12 });
            b.place(x, y, widths[i] ?? 0, slot++, count);
            x += (widths[i] ?? 0) + gap;
          });
          y += heightOf(row, w) + rowGap;
        }
      },
    };
  }

  /** The columns that a stack of cards needs to stay within its height. Wide cards, such as logs that line up, stay stacked. */
  #columnsFor(blocks: readonly Block[]): number {
    if (this.stackHeight === Infinity || blocks.some((b) => b.want > maxSideBySide)) return 1;
    const tallest = Math.max(...blocks.map((b) => b.height(b.want))) + this.#rowGap;
    return Math.ceil(blocks.length / Math.max(1, Math.floor((this.stackHeight - headerHeight) / tallest)));
  }

  /** Blocks of equal width, so many to a row if they fit. */
  #grid(blocks: Block[], most: number): Block {
    const gap = this.#full ? 36 : 8, min = Math.max(...blocks.map((b) => b.min)), want = Math.max(...blocks.map((b) => b.want)), best = Math.min(Math.max(most, this.#columnsFor(blocks)), blocks.length);
    const columns = (w: number): number => clamp(Math.floor((w + gap) / (min + gap)), 1, best), fewest = this.#full ? Math.ceil(best / 2) : best;
    const rowsAt = (w: number): Block[][] => Array.from({ length: Math.ceil(blocks.length / columns(w)) }, (_, i) => blocks.slice(i * columns(w), (i + 1) * columns(w)));
    const widthsOf = (row: Block[], w: number): number[] => {
      const each = Math.floor((w + gap) / columns(w) - gap);
      return row.map((b) => (b.want < each * 0.55 ? b.want : each));
    };
    return this.#stack({ tight: min, min: fewest * (min + gap) - gap, want: best * (want + gap) - gap, wide: true }, rowsAt, widthsOf, gap, this.#rowGap);
  }

  /** For a phone: up to three small blocks share a row, and wide ones stack. */
  #flow(blocks: Block[]): Block {
    const gap = 12;
    const rowsAt = (w: number): Block[][] => {
      const rows: Block[][] = [];
      for (const b of blocks) {
        const row = rows.at(-1), all = [...(row ?? []), b];
        if (row && all.length <= (blocks.length === 4 ? 2 : 3) && !all.some((x) => x.wide) && sum(all.map((x) => x.tight + gap)) - gap <= w) row.push(b);
        else rows.push([b]);
      }
      return rows;
    };
    const widthsOf = (row: Block[], w: number): number[] => {
      const room = w - gap * (row.length - 1), even = row.every((b) => b.tight <= room / row.length), spare = (room - sum(row.map((b) => b.tight))) / row.length;
      return row.map((b) => Math.floor(Math.min(even ? room / row.length : b.tight + spare, b.wide || (blocks.length > 1 && 2 * b.tight + gap > w) ? w : Math.max(b.want, 190))));
    };
    return this.#stack({ tight: 0, min: 0, want: 0, wide: true }, rowsAt, widthsOf, gap, this.#rowGap);
  }

  /** Blocks side by side, centered vertically. centers receives the center of each. */
  #columns(columns: Block[], gaps: readonly [least: number, good: number, most: number], centers: number[]): Block {
    const between = columns.length - 1, min = sum(columns.map((c) => c.min)), want = sum(columns.map((c) => c.want));
    const share = (w: number): number[] => {
      const part = clamp((w - between * gaps[1] - min) / (want - min || 1), 0, 1);
      return columns.map((c) => Math.floor(Math.min(w, c.min + (c.want - c.min) * part)));
    };
    const height = (w: number): number => Math.max(0, ...share(w).map((width, i) => columns[i]?.height(width) ?? 0));
    return {
      tight: 0, min: min + between * gaps[0], want: want + between * gaps[1] * 1.5, wide: true, height,
      place: (left, top, w) => {
        const widths = share(w), gap = between && Math.floor(Math.min(gaps[2], (w - sum(widths)) / between));
        let x = left + Math.round((w - sum(widths) - gap * between) / 2);
        columns.forEach((c, i) => {
          const width = widths[i] ?? 0;
          if (i) this.layout.xs.push({ at: x - Math.round(gap / 2), play: gap / 2 - 12 });
          const y = top + Math.round((height(w) - c.height(width)) / 2);
          c.place(x, y, width, 0, 1);
          if (this.#full) this.layout.ys.push({ at: y - 12, play: 0 }, { at: y + c.height(width) + 12, play: 0 });
          centers.push(x + width / 2);
          x += width + gap;
        });
      },
    };
  }

  /** The blocks of some cards, with each group in the place of its first card, which comes with it. */
  #blocks(cards: readonly Card[], groups: Map<Card, string>, parent?: string): [Card, Block][] {
    const members = new Map<string | Card, Card[]>();
    for (const c of cards) {
      const key = groups.get(c) || c;
      if (!members.get(key)?.push(c)) members.set(key, [c]);
    }
    return [...members].map(([key, all]) => [all[0] as Card, typeof key === "string" ? this.#group(key, all) : this.#card(key, parent)]);
  }

  /** Lays out cards by tier, with the control cards above them. */
  tiers(all: readonly Card[], parent?: string): Block {
    if (diagram && this.layout.rows && !parent) {
      const itemsOf = (some: readonly Card[]): [Card, Block][] => this.#blocks(some, groupsOf(some, maxInRow));
      if (this.packing) return diagram.arrangeCompact(this.layout, this.packing, all, itemsOf);
      return diagram.arrange(this.layout, all, itemsOf, this.maxHeight);
    }
    const cards = this.#full ? all : all.filter((c) => !/^@|\//.test(c.id)), groups = parent ? new Map<Card, string>() : groupsOf(cards), firstOf = new Map<string, Card>();
    for (const [card, name] of groups) if (name && !firstOf.has(name)) firstOf.set(name, card);
    // A group is never split, so its first card decides where it stands.
    const lead = (c: Card): Card => firstOf.get(groups.get(c) ?? "") ?? c, above = cards.filter((c) => lead(c).control), below = cards.filter((c) => !lead(c).control);
    const numbers = [...new Set(below.map((c) => lead(c).tier))].sort((a, b) => a - b), control = this.#blocks(above, groups, parent).map(([, b]) => b);
    if (this.packing) {
      const { gap } = this.packing, as = parent ? "free" : this.packing.tiers, ordered = [...above, ...below];
      const runs = [...new Set(cards.map((c) => lead(c).tier))].sort((a, b) => a - b)
        .map((n) => this.#runs(this.#blocks(ordered.filter((c) => lead(c).tier === n), groups, parent), gap));
      return this.#packer.pack(as === "free" ? runs.flat() : runs.map((tier) => this.#packer.pack(tier, gap)), gap, as);
    }
    const tiers = numbers.map((n) => this.#blocks(below.filter((c) => lead(c).tier === n), groups, parent).map(([, b]) => b));
    if (this.#narrow) {
      // The control cards share the first row with the clients, which keeps the data near the top.
      const rows = [[...(tiers[0] ?? []), ...control], ...tiers.slice(1)].map((t) => [this.#flow(t)]);
      return this.#stack({ tight: 0, min: 0, want: 0, wide: true }, () => rows, (_, w) => [w], 0, 32);
    }
    const centers: number[] = [], tall = Math.max(1, Math.floor(this.maxHeight / 36)), gaps = !this.#full ? ([10, 24, 70] as const) : parent ? ([40, 60, 124] as const) : ([36, 56, 140] as const);
    const body = this.#columns(tiers.map((t) => this.#grid(t, this.#full ? 1 : Math.ceil(t.length / tall))), gaps, centers);
    if (!control.length) return body;
    const head = this.#grid(control, control.length), drop = this.#full ? 44 : 14, headWidth = (w: number): number => Math.min(w, head.want);
    return {
      ...body, min: Math.max(body.min, head.min), height: (w) => head.height(headWidth(w)) + drop + body.height(w),
      place: (x, y, w) => {
        const bottom = y + head.height(headWidth(w));
        body.place(x, bottom + drop, w, 0, 1);
        head.place(Math.round(clamp((centers[numbers.indexOf(above[0]?.tier ?? 0)] ?? x + w / 2) - headWidth(w) / 2, x, x + w - headWidth(w))), y, headWidth(w), 0, 1);
        this.layout.ys.push({ at: bottom + drop / 2, play: drop / 2 - 10 });
      },
    };
  }
}

/** Lays out a stage at a width. It is centered in wantedHeight if it is lower than that, and otherwise takes the height that it needs. */
export function layOut(stage: Stage, width: number, wantedHeight: number, detail: Detail, stackHeight = Infinity): Layout {
  const margin = detail === "full" ? 10 : 4;
  const attempt = (narrow: boolean, roomy: boolean): [Builder, Block, number] => {
    const builder = new Builder(stage, detail, width, narrow, roomy, wantedHeight - 2 * margin, stackHeight - 2 * margin);
    return [builder, builder.tiers(stage.cards), narrow ? Math.min(width, maxNarrowWidth) - 28 : width];
  };
  let [builder, block, inner] = attempt(false, true);
  if (detail === "full" && (width < phoneWidth || block.min > width)) [builder, block, inner] = attempt(true, true);
  else if (block.height(inner) + 2 * margin > wantedHeight) [builder, block, inner] = attempt(false, false);
  const { layout } = builder, height = block.height(inner), left = Math.round((width - inner) / 2);
  layout.height = Math.max(height + 2 * margin, wantedHeight);
  const top = layout.narrow ? margin : Math.round((layout.height - height) / 2);
  layout.bottom = Math.min(layout.height, top + height + 2 * margin);
  block.place(left, top, inner, 0, 1);
  if (layout.narrow) layout.xs.push({ at: left - 7, play: 0 }, { at: left + inner + 7, play: 0 });
  return layout;
}

/** Lays out a stage in its compact form, centered as by layOut. Returns undefined if the packing is too wide. */
export function layOutCompact(given: Stage, width: number, wantedHeight: number, packing: Packing): Layout | undefined {
  const stage = inForm(given, packing), { top, bottom, side } = compactMargin, inner = width - 2 * side;
  const builder = new Builder(stage, "full", width, !stage.rows && packing.tiers === "rows", false, wantedHeight, Infinity, packing);
  const { layout } = builder, block = builder.tiers(stage.cards), height = top + block.height(inner) + bottom;
  if (block.min > inner) return undefined;
  layout.height = Math.max(height, wantedHeight);
  layout.bottom = layout.height;
  const y = Math.floor((layout.height - height) / 2);
  block.place(side, y + top, inner, 0, 1);
  layout.xs.push({ at: stage.rows ? -4 : 0, play: 0 }, { at: width + (stage.rows ? 4 : 0), play: 0 });
  layout.ys.push({ at: y + 2, play: 0 }, { at: y + height + 8, play: 0 });
  return layout;
}

/** Everything that the layout depends on, besides the size. */
export function shapeKey({ cards, groups, rows }: Stage): string {
  const ofCard = (c: Card): unknown => [
    c.id, c.tier, c.group, c.control, c.status === undefined, c.tokens?.length === 1 ? c.tokens : c.tokens && 0, c.parts?.map(ofCard), c.span, c.side, c.style && [c.style, !c.title], !c.badge,
    c.widgets?.map((w) => [w.kind, w.height, w.width, w.chars, w.columns, w.kind === "footer" || !w.label, w.tall, w.kind === "rows" && !w.name]),
  ];
  return JSON.stringify([rows, cards.map(ofCard), groups?.map((g) => [g.name, g.columns, g.tiles, g.ring])]);
}
