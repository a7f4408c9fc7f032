// Draws a network partition as dashed lines between its sides: between cards, across a circle, and between the lines of a grid.

import type { Card, Frame, Stage } from "../../base/bridge/schema";
import { Words } from "../../base/words/stage";
import type { Box, Layout } from "./box";
import { center, contains, legsOf, onLeg, roundedPath, type Leg, type Point } from "./geometry";
import type { Labels } from "./labels";
import { nodeOf } from "./nodes";
import type { Pen } from "./pen";
import { sidesOf, type PartitionPicture } from "./sides";
import type { Wire } from "./wire";
import { isClient } from "./diagram-circle";

const turn = (p: Point, q: Point, r: Point): number => Math.sign((q.x - p.x) * (r.y - p.y) - (q.y - p.y) * (r.x - p.x));
const intersect = (a: Leg, b: Leg): boolean => turn(a.from, a.to, b.from) !== turn(a.from, a.to, b.to) && turn(b.from, b.to, a.from) !== turn(b.from, b.to, a.to);

export class Partition implements PartitionPicture {
  readonly #sides: Map<string, number>;
  /** The lines among the nodes, and those in grids. */
  readonly #lines: Leg[] = [];
  readonly #inGrids: Leg[] = [];

  /** lineY returns the center of a named line in a card of some width. */
  constructor(stage: Stage, frame: Frame, private readonly layout: Layout, lineY: (card: Card, name: string, width: number) => number) {
    this.#sides = sidesOf(frame);
    if (!this.#sides.size) return;
    this.#betweenCards(stage);
    for (const [id, box] of layout.boxes) {
      if (box.kind === "ring" && box.large) this.#acrossCircle(box, stage.cards.filter((c) => layout.boxes.get(c.id)?.parent === id && !isClient(c)).map((c) => c.id));
    }
    // A circle's client that reaches exactly one side belongs to it, wherever it stands.
    const servers = [...this.#sides];
    for (const { id } of stage.cards.filter((c) => isClient(c) && layout.boxes.get(c.id)?.large)) {
      const reaches = (to: string): boolean => !frame.links?.some((l) => l.from === id && l.to === to && l.state === "cut"), side = servers.find(([to]) => reaches(to))?.[1];
      if (side !== undefined && servers.every(([to, other]) => reaches(to) === (other === side))) this.#sides.set(id, side);
    }
    for (const card of stage.cards) {
      const box = layout.boxes.get(card.id), names = card.widgets?.find((w) => w.kind === "grid")?.lines?.map((l) => l.name ?? "") ?? [];
      names.forEach((name, i) => {
        const above = names[i - 1] ?? "";
        if (box?.kind !== "card" || !this.#separates(above, name)) return;
        const y = box.y + (lineY(card, above, box.w) + lineY(card, name, box.w)) / 2;
        this.#inGrids.push(...legsOf([{ x: box.x, y }, { x: box.x + box.w, y }]));
      });
    }
  }

  /** Whether the partition is drawn at all, and has two nodes on different sides. */
  #separates(a: string, b: string): boolean {
    return this.#lines.length > 0 && this.#sides.has(a) && this.#sides.has(b) && this.#sides.get(a) !== this.#sides.get(b);
  }

  /** The wires to draw. Its lines stand for the marks of those that they cut, and for the wires that would only show a cut. */
  soften(wires: readonly Wire[]): Wire[] {
    const crosses = ({ legs }: Wire): boolean => legs.some((leg) => this.#lines.some((line) => intersect(leg, line)));
    const softened = wires.map((w): Wire => (w.state === "cut" && crosses(w) ? { ...w, state: "apart" } : w));
    return softened.filter((w) => !w.extra || (w.state !== "apart" && !this.#separates(w.from, w.to)));
  }

  #betweenCards({ cards }: Stage): void {
    const rows = new Map<number, (Box & { side: number; tier: number })[]>();
    for (const { id, tier } of cards) {
      const side = this.#sides.get(nodeOf(id)), box = this.layout.boxes.get(id);
      if (side !== undefined && box?.kind === "card") rows.set(box.y, [...(rows.get(box.y) ?? []), { ...box, side, tier }].sort((a, b) => a.x - b.x));
    }
    const sorted = [...rows].sort(([a], [b]) => a - b).map(([, row]) => row);
    sorted.forEach((row, i) => {
      const above = sorted[i - 1] ?? [], top = row[0]?.y ?? 0, floor = Math.max(0, ...above.map((b) => b.y + b.h)), all = [...above, ...row];
      row.forEach((b, k) => {
        const a = row[k - 1], x = a ? Math.round((a.x + a.w + b.x) / 2) : 0;
        // It reaches the row above only where that is divided too, so that it crosses no link that works.
        const joins = above.some((c, j) => j > 0 && c.side !== above[j - 1]?.side && Math.abs(c.x - b.x) < 30);
        if (a && a.side !== b.side) this.#lines.push(...legsOf([{ x, y: joins ? floor + 4 : i ? top - 22 : top }, { x, y: top + b.h + 4 }]));
      });
      // A line between two tiers must separate everything above it from everything below.
      const [upper, lower] = above[0]?.tier === row[0]?.tier ? [above, row] : [sorted.slice(0, i).flat(), sorted.slice(i).flat()];
      if (!i || upper.some((a) => lower.some((b) => a.side === b.side))) return;
      const y = Math.round(floor + Math.min(80, top - floor) * 0.25);
      this.#lines.push(...legsOf([{ x: Math.min(...all.map((b) => b.x)), y }, { x: Math.max(...all.map((b) => b.x + b.w)), y }]));
    });
  }

  /** Cuts off each run of neighbors that is not on the largest side. */
  #acrossCircle(ring: Box, ids: readonly string[]): void {
    const n = ids.length, side = (i: number): number | undefined => this.#sides.get(ids[(i + n) % n] ?? ""), at = (i: number): Point => center(this.layout.boxes.get(ids[(i + n) % n] ?? "") ?? ring);
    const count = (s: number | undefined): number => ids.filter((_, i) => side(i) === s).length, largest = ids.map((_, i) => side(i)).sort((a, b) => count(b) - count(a))[0];
    const between = (i: number): Point => ({ x: (at(i - 1).x + at(i).x) / 2, y: (at(i - 1).y + at(i).y) / 2 });
    for (let i = 0; i < n; i++) {
      if (side(i) === largest || side(i) === side(i - 1)) continue;
      let end = i + 1;
      while (side(end) === side(i)) end++;
      const from = between(i), chord = legsOf([from, n > 2 ? between(end) : { x: from.x, y: from.y + 1 }])[0] as Leg;
      // The line around a single node is shorter, so that it stays clear of its neighbors' labels.
      const reach = (d: number, step: number, left = end - i > 1 ? 12 : 5): Point => (left && contains(ring, onLeg(chord, d + step)) ? reach(d + step, step, left - 1) : onLeg(chord, d));
      this.#lines.push(...legsOf([reach(0, -8), reach(chord.length, 8)]));
    }
  }

  /** Draws the lines, and names the first one that has room. */
  draw(pen: Pen, labels: Labels): void {
    for (const line of [...this.#lines, ...this.#inGrids]) pen.path("sg-partition", roundedPath([line]));
    // A label above a slanted line would cross it, so it goes beside it, as for a vertical one.
    const slanted = ({ ux, uy }: Leg): boolean => Math.abs(ux) > 0.25 && Math.abs(uy) > 0.25;
    const places = this.#lines.flatMap((line) =>
      [0.5, 0.3, 0.7, 0.12, 0.88, 0.04].map((part): [Leg, Point] => [slanted(line) ? { ...line, ux: 0 } : line, onLeg(line, line.length * part)]));
    [Words.partition, Words.partitionShort].some((text) => labels.write(pen, "t-s t-b t-fault t-halo", text, places, this.#lines.some(slanted) ? 12 : 5));
  }
}
