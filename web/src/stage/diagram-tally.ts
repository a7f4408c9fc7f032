// The tally beside a large disc: a chip for each vote that a candidate has or still needs, above their count in words.

import type { StageLine } from "../bridge/schema";
import { drawChip } from "./diagram-chips";
import { center, clamp, distance, overlaps, type Rect } from "./geometry";
import { list } from "./list";
import { widthOf, type Pen } from "./pen";

const chipWidth = 27, chipHeight = 19, chipGap = 2, textHeight = 15, captionStyle = "t-s t-dim t-halo";
/** The least and the greatest gap between a tally and its disc. Further away, it could be taken for a neighbor's. */
const gaps = [3, 12];

interface Form {
  chips: boolean;
  words: boolean;
}

/** The forms of a tally, in order of preference. */
const forms: readonly Form[] = [{ chips: true, words: true }, { chips: true, words: false }, { chips: false, words: true }];

const caption = (line: StageLine): string => list([line.name, line.note], ": ");
const lineHeight = (form: Form): number => (form.chips ? chipHeight + chipGap : 0) + (form.words ? textHeight : 0);
const chipsWidth = (line: StageLine): number => (line.chips?.length ?? 0) * (chipWidth + chipGap) - chipGap;

function lineWidth(line: StageLine, form: Form): number {
  return Math.ceil(Math.max(form.chips ? chipsWidth(line) : 0, form.words ? widthOf(caption(line), captionStyle) : 0));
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
    const y = rect.y + i * lineHeight(form), left = Math.round(rect.x + (rect.w - chipsWidth(line)) / 2);
    for (const [k, chip] of (form.chips ? line.chips ?? [] : []).entries()) {
      drawChip(pen, chip, { x: left + k * (chipWidth + chipGap), y, w: chipWidth, h: chipHeight }, true);
    }
    if (form.words) pen.text(captionStyle, center(rect).x, y + lineHeight(form) - 3, caption(line), Infinity, "middle");
  });
}

/** Draws a disc's tally in the fullest form that overlaps nothing in taken, and adds its room to taken. */
export function drawTally(pen: Pen, lines: readonly StageLine[], disc: Rect, ring: Rect, taken: Rect[]): void {
  for (const form of forms) {
    const w = Math.max(...lines.map((line) => lineWidth(line, form))), h = lines.length * lineHeight(form);
    const rect = placesAround(disc, ring, w, h).find((place) => w <= ring.w && !taken.some((t) => overlaps(t, place)));
    if (!rect) continue;
    draw(pen.group("sg-tally"), lines, form, rect);
    taken.push(rect);
    return;
  }
}
