// Draws logical timestamps under the events of a space-time diagram.

import { textWidth } from "./measure";
import { overlap, type Box } from "./room";
import type { SpaceTimeData } from "../../model/view/scene";
import type { Sheet } from "./sheet";
import { make, Pool, set, setText, show } from "./svg";

const FONT = 11.5;
/** A timestamp's offset below and to the left of its event. The right side is taken by outgoing arrows and later events. */
const BELOW = 17;
const LEFT = 2;

export class ClockMarks {
  readonly root = make("g");
  private readonly texts = new Pool<SVGTextElement>(this.root, () => make("text"));
  private labels: { text: SVGTextElement; x0: number; x1: number }[] = [];

  /** clockOf: returns an event's timestamp, or "" if it has none. */
  constructor(private readonly clockOf: (event: number) => string) {}

  /** taken: the boxes of other labels. When space is short, highlighted events take priority. */
  draw(d: SpaceTimeData, sheet: Sheet, taken: readonly Box[]): void {
    this.labels = [];
    const occupied = [...taken], done = new Set<number>(), isHighlighted = (event: number): boolean => event === d.chosen || d.causes.has(event);
    const marks = d.marks.filter((m) => m.t >= sheet.from && m.t <= sheet.to && sheet.has(m.node));
    for (const m of [...marks.filter((m) => isHighlighted(m.event)), ...marks]) {
      const clock = done.has(m.event) ? "" : this.clockOf(m.event);
      done.add(m.event);
      if (!clock) continue;
      const bold = isHighlighted(m.event), width = textWidth(clock, FONT, bold), y = sheet.y(m.node) + BELOW;
      // Don't draw to the left of time 0.
      const x = Math.max(sheet.x(m.t) - LEFT - width, sheet.x(0) + 2), box = { x0: x - 2, y0: y - 8, x1: x + width + 2, y1: y + 1 };
      if (occupied.some((t) => overlap(t, box) > 0)) continue;
      occupied.push(box);
      const text = this.texts.take();
      set(text, "class", `t-s halo ${bold ? "t-acc t-b" : "t-dim"}`);
      set(text, "x", x);
      set(text, "y", y);
      setText(text, clock);
      this.labels.push({ text, x0: x, x1: x + width });
    }
    this.texts.sweep();
  }

  /** Hides timestamps that the window's edge would cut, since part of a number reads as a different number. */
  clip(from: number, to: number): void {
    for (const { text, x0, x1 } of this.labels) show(text, x0 >= from - 2 && x1 <= to + 2);
  }
}
