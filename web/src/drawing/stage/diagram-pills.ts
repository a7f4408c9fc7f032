// Draws messages as labeled pills, where their links have room for them.

import { epochClass } from "../draw/ink";
import type { Flying } from "../../model/engine/run-items";
import * as Say from "../../base/words/stage";
import { along, clamp, onLeg, overlaps, sum, type Leg, type Point, type Rect } from "./geometry";
import { widthOf, type Pen } from "./pen";

const height = 19, style = "t-s t-b t-paper";
/** How far along its path a pill may move to pass a flag or a label, in px. */
const nudges = [0, 9, -9, 20, -20];

/** The pills of one animation frame. */
export class Pills {
  /** Where each pill is, by its message's ID. */
  readonly rects = new Map<string, Rect>();

  /** taken is what they must not cover; they add themselves to it. */
  constructor(private readonly pen: Pen, private readonly bounds: Rect, private readonly taken: Rect[], private readonly tinted: boolean) {}

  /** Draws a message on its path, and returns its place. A pill stays clear of the cards at both ends, so its way is a little shorter. */
  draw(flying: Flying, legs: readonly Leg[], selected: boolean): [Leg, Point] | undefined {
    const length = sum(legs.map((l) => l.length)), first = legs[0] as Leg, last = legs.at(-1) as Leg;
    for (const text of [Say.message(flying.kind, flying.arg, ""), flying.arg.length > 3 ? flying.arg : "", flying.kind]) {
      const w = Math.ceil(widthOf(text, style)) + 16, clear = (leg: Leg): number => (Math.abs(leg.ux) * w + Math.abs(leg.uy) * height) / 2 + 2, way = length - clear(first) - clear(last);
      if (!text || way < 0 || w > 170) continue;
      const found = nudges.map((nudge) => {
        const [leg, d] = along(legs, clear(first) + clamp(way * flying.progress + nudge, 0, way)), at = onLeg(leg, d);
        return { leg, at, rect: { x: clamp(at.x - w / 2, 0, this.bounds.w - w), y: at.y - height / 2, w, h: height } };
      }).find(({ rect }) => rect.y + height <= this.bounds.h && !this.taken.some((t) => overlaps(t, rect)));
      if (!found) continue;
      const { leg, at, rect } = found;
      const g = this.pen.group(`sg-pill${this.tinted ? epochClass(flying.epoch) : ""}${flying.intent === "no" ? " is-refusal" : ""}`);
      g.rect("", rect, height / 2);
      g.text(style, rect.x + w / 2, at.y + 4, text, Infinity, "middle");
      if (selected) g.rect("sel", { x: rect.x - 3, y: rect.y - 3, w: w + 6, h: height + 6 }, height);
      this.taken.push(rect);
      this.rects.set(flying.id, rect);
      return [leg, at];
    }
    return undefined;
  }
}
