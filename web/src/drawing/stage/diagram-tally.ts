// The tally beside a large disc: a chip for each vote that a candidate has or still needs, above their count in words.

import type { Card, StageLine } from "../../base/bridge/schema";
import { drawChip } from "./diagram-chips";
import { center, clamp, distance, overlaps, type Rect } from "./geometry";
import { list } from "./list";
import { widthOf, type Pen } from "./pen";

const chipGap = 2, textHeight = 15, captionStyle = "t-s t-dim t-halo";
/** The least and the greatest gap between a tally and its disc. Further away, it could be taken for a neighbor's. */
const gaps = [3, 12];
/** In a ring with fewer square px for each tally, all take their smallest form, so that the messages stay legible. */
const areaPerTally = 28_000;

/** The size of a chip, whether it names its voter, and whether the count is written under the chips. */
interface Form {
  w: number;
  h: number;
  names: boolean;
  words: boolean;
}

/** The forms of a tally, in order of preference. */
const forms: readonly Form[] = [
  { w: 25, h: 18, names: true, words: true },
  { w: 25, h: 18, names: true, words: false },
  { w: 10, h: 10, names: false, words: false },
];

const caption = (line: StageLine): string => list([line.name, line.note], ": ");
const lineHeight = (form: Form): number => form.h + chipGap + (form.words ? textHeight : 0);
const chipsWidth = (line: StageLine, form: Form): number => (line.chips?.length ?? 0) * (form.w + chipGap) - chipGap;

function lineWidth(line: StageLine, form: Form): number {
  return Math.ceil(Math.max(chipsWidth(line, form), form.words ? widthOf(caption(line), captionStyle) : 0));
}

/** The places around a disc that lie within the ring. Those far from its middle, where messages cross, come first. */
function placesAround(disc: Rect, ring: Rect, w: number, h: number): Rect[] {
  const p = center(disc), middle = center(ring);
  const outward = (a: Rect, b: Rect): number => distance(center(b), middle) - distance(center(a), middle);
  const at = (x: number, y: number): Rect => ({
    x: Math.round(clamp(x, ring.x, ring.x + ring.w - w)), y: Math.round(clamp(y, ring.y, ring.y + ring.h - h)), w, h,
  });
  return gaps.flatMap((gap) => {
    const beside = (y: number): Rect[] => [at(disc.x + disc.w + gap, y), at(disc.x - gap - w, y)];
    const stacked = (x: number): Rect[] => [at(x, disc.y + disc.h + gap), at(x, disc.y - gap - h)];
    const centered = [...beside(p.y - h / 2), ...stacked(p.x - w / 2)];
    const shifted = [...beside(p.y), ...beside(p.y - h), ...stacked(disc.x), ...stacked(disc.x + disc.w - w)];
    return [...centered.sort(outward), ...shifted.sort(outward)];
  });
}

function draw(pen: Pen, lines: readonly StageLine[], form: Form, rect: Rect): void {
  lines.forEach((line, i) => {
    const y = rect.y + i * lineHeight(form), left = Math.round(rect.x + (rect.w - chipsWidth(line, form)) / 2);
    for (const [k, chip] of (line.chips ?? []).entries()) {
      drawChip(pen, form.names ? chip : { ...chip, text: "" }, { x: left + k * (form.w + chipGap), y, w: form.w, h: form.h }, true);
    }
    if (form.words) pen.text(captionStyle, center(rect).x, y + lineHeight(form) - 3, caption(line), Infinity, "middle");
  });
}

/**
 * Draws each card's tally in the fullest form that overlaps nothing in taken, and adds its room to taken. That begins with the
 * cards' discs, in their order.
 */
export function drawTallies(pen: Pen, cards: readonly Card[], ring: Rect, taken: Rect[]): void {
  const crowded = cards.filter((card) => card.tally).length * areaPerTally > ring.w * ring.h;
  cards.forEach(({ tally }, i) => {
    if (!tally) return;
    for (const form of crowded ? forms.slice(-1) : forms) {
      const w = Math.max(...tally.map((line) => lineWidth(line, form))), h = tally.length * lineHeight(form);
      const rect = placesAround(taken[i] as Rect, ring, w, h).find((place) => !taken.some((t) => overlaps(t, place)));
      if (!rect) continue;
      draw(pen.group("sg-tally"), tally, form, rect);
      taken.push(rect);
      return;
    }
  });
}
