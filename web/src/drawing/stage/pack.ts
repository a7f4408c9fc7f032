// Packs blocks into the least height for a width. They keep their reading order: a run of blocks is cut in two, with
// the first part above the second or at its left, and so on within each part.

import type { Block, Layout } from "./box";
import { clamp } from "./geometry";

/** One way to arrange some blocks. It is at most h high at any width from w on, and has no use for more than want. */
interface Option {
  w: number;
  h: number;
  want: number;
  place(x: number, y: number, width: number): void;
}

/** The steps in which a block's widths are tried, and the most that spare width adds to a gap, in px. */
const widthStep = 4, gapGrowth = 44;

/** The options that are lower than every narrower one, narrowest first. Only the first may be wider than width. */
function frontier(options: Option[], width: number): Option[] {
  const kept: Option[] = [];
  for (const option of options.sort((a, b) => a.w - b.w || a.h - b.h)) {
    const last = kept.at(-1);
    if (!last || (option.h < last.h && option.w <= width)) kept.push(option);
  }
  return kept;
}

export class Packer {
  /** width is the most that any block gets. */
  constructor(private readonly layout: Layout, private readonly width: number) {}

  /** Blocks side by side, stacked, or in any mix of the two. */
  pack(blocks: readonly Block[], gap: number, as: "columns" | "rows" | "free" = "free"): Block {
    // ending[from] holds the options of the run from that block to the current one, and runs[to] holds all of those.
    const runs: Option[][][] = [];
    blocks.forEach((block, to) => {
      const ending: Option[][] = [];
      ending[to] = this.#optionsOf(block);
      for (let from = to - 1; from >= 0; from--) {
        const options: Option[] = [];
        for (let cut = from; cut < to; cut++) {
          for (const a of runs[cut]?.[from] ?? []) {
            for (const b of ending[cut + 1] ?? []) {
              if (as !== "rows") options.push(this.#beside(a, b, gap));
              if (as !== "columns") options.push(this.#above(a, b, gap));
            }
          }
        }
        ending[from] = frontier(options, this.width);
      }
      runs.push(ending);
    });
    return this.#blockOf(runs.at(-1)?.[0] ?? []);
  }

  /** Blocks of one kind, equally wide, in as many columns as fit. */
  grid(blocks: readonly Block[], gap: number): Block {
    const n = blocks.length, options: Option[] = [];
    const most = (of: (b: Block) => number): number => Math.max(...blocks.map(of));
    const widths = new Set(blocks.flatMap((b) => this.#optionsOf(b).map((o) => o.w)));
    const least = most((b) => this.#optionsOf(b)[0]?.w ?? 0);
    for (const each of [...widths].filter((w) => w >= least)) {
      const heights = blocks.map((b) => b.height(each)), want = Math.max(each, most((b) => b.want));
      for (let columns = 1; columns <= n; columns++) {
        const tops = [0], between = columns - 1;
        for (let i = 0; i < n; i += columns) tops.push((tops.at(-1) ?? 0) + Math.max(...heights.slice(i, i + columns)) + gap);
        const w = columns * each + between * gap;
        options.push({
          w, h: (tops.at(-1) ?? 0) - gap, want: columns * want + between * (gap + gapGrowth / 2),
          place: (x, y, width) => {
            const across = gap + Math.floor(clamp((width - w) / columns / 4, 0, gapGrowth / 2));
            const pitch = Math.floor((width + across) / columns);
            blocks.forEach((b, i) => {
              const left = x + (i % columns) * pitch, top = y + (tops[Math.floor(i / columns)] ?? 0);
              if (left > x) this.layout.xs.push({ at: left - across / 2, play: 0 });
              if (top > y) this.layout.ys.push({ at: top - gap / 2, play: 0 });
              b.place(left, top, pitch - across, i - (n - 1) / 2, n);
            });
          },
        });
      }
    }
    return this.#blockOf(frontier(options, this.width));
  }

  #optionsOf(block: Block): Option[] {
    const least = Math.min(block.tight, this.width), count = Math.floor((this.width - least) / widthStep) + 1;
    const widths = block.widths ?? Array.from({ length: count }, (_, i) => least + i * widthStep);
    return frontier(widths.map((w) => ({
      w, h: block.height(w), want: Math.max(w, block.wantAt?.(w) ?? block.want),
      place: (x, y, width) => block.place(x, y, width, 0, 1),
    })), this.width);
  }

  #blockOf(options: readonly Option[]): Block {
    const at = (width: number): Option | undefined => options.filter((o) => o.w <= width).at(-1) ?? options[0];
    const least = options[0]?.w ?? 0;
    return {
      tight: least, min: least, want: least, wide: true, widths: options.map((o) => o.w),
      wantAt: (w) => at(w)?.want ?? 0,
      height: (w) => at(w)?.h ?? 0,
      place: (x, y, w) => placeCentered(at(w), x, y, w),
    };
  }

  #above(a: Option, b: Option, gap: number): Option {
    return {
      w: Math.max(a.w, b.w), h: a.h + gap + b.h, want: Math.max(a.want, b.want),
      place: (x, y, width) => {
        placeCentered(a, x, y, width);
        this.layout.ys.push({ at: y + a.h + gap / 2 - 2, play: gap / 2 - 10 });
        placeCentered(b, x, y + a.h + gap, width);
      },
    };
  }

  /** Both parts and their gap get the same share of the further width that they want. */
  #beside(a: Option, b: Option, gap: number): Option {
    const w = a.w + gap + b.w, h = Math.max(a.h, b.h), want = a.want + gap + gapGrowth + b.want;
    return {
      w, h, want,
      place: (x, y, width) => {
        const grown = (o: Option): number => Math.floor(o.w + ((o.want - o.w) * (width - w)) / (want - w));
        const between = width - grown(a) - grown(b);
        a.place(x, y + Math.round((h - a.h) / 2), grown(a));
        this.layout.xs.push({ at: x + grown(a) + between / 2 - 2, play: between / 2 - 12 });
        b.place(x + width - grown(b), y + Math.round((h - b.h) / 2), grown(b));
      },
    };
  }
}

/** Centers an option in a width. One that nearly fills it is stretched, so that edges line up. */
function placeCentered(option: Option | undefined, x: number, y: number, width: number): void {
  const w = option && option.want < 0.75 * width ? Math.ceil(option.want) : width;
  option?.place(x + Math.round((width - w) / 2), y, w);
}
