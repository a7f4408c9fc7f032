// The messages that a recording's failure cites. The diagram draws them in bold, with the numbers that they have under Why.

import type { OutcomeStep } from "../../base/bridge/schema";
import { arrowParts, isLost } from "../../drawing/draw/arrow";
import { overlap, type Box } from "../../drawing/draw/room";
import type { Sheet } from "../../drawing/draw/sheet";
import { make, set, setText } from "../../drawing/draw/svg";
import type { Arrow } from "../../model/engine/run-items";
import type { SpaceTimeData } from "../../model/view/scene";
import type { View } from "../../model/view/view";

/** Of a number's disc, in px. */
const radius = 9;

export const citationsOf = ({ decl, story }: View): readonly OutcomeStep[] => (decl.recording?.cited && story?.outcome?.steps) || [];

/**
 * A step's pins are its message's sender and receiver, or one host if it has no message. If its event sends several messages to that
 * receiver, they all count.
 */
export function cites({ event, t, pins }: OutcomeStep, a: Arrow): boolean {
  const [from, to = from] = pins;
  return a.from === from && a.to === to && (a.sent === event || a.lands === t);
}

export class CitationMarks {
  readonly root = make("g", "citations");
  steps: readonly OutcomeStep[] = [];
  /** The index of the step that the reader is at. */
  current: number | undefined;

  has(a: Arrow): boolean {
    return this.steps.some((step) => cites(step, a));
  }

  /** Returns the boxes that the numbers take. */
  draw(d: SpaceTimeData, arrows: readonly Arrow[], sheet: Sheet): Box[] {
    this.root.replaceChildren();
    for (const a of arrows.filter((a) => this.has(a))) this.#drawArrow(a, sheet);
    const boxes: Box[] = [];
    for (const [i, step] of this.steps.entries()) {
      const [from = "", to = from] = step.pins, sent = d.timeOf?.(step.event)?.node === from, [here, there] = sent ? [from, to] : [to, from];
      if (!sheet.has(here) || step.t < sheet.from || step.t > sheet.to) continue;
      // A number stands on the side of the line that its arrow leaves free.
      const side = sheet.y(there) > sheet.y(here) ? -1 : 1;
      const y = sheet.y(here) + side * Math.min(radius + 2, sheet.rowHeight / 2 - radius), dx = sent ? -1 : 1;
      const boxAt = (x: number): Box => ({ x0: x - radius, x1: x + radius, y0: y - radius, y1: y + radius });
      // Numbers at one height read from left to right.
      const earlier = boxes.filter((other) => other.y0 === y - radius).map((other) => other.x1 + radius);
      let x = Math.max(sheet.x(step.t) + dx * (radius + 3), ...earlier);
      while (boxes.some((other) => overlap(other, boxAt(x)) > 0)) x += radius / 2;
      boxes.push(boxAt(x));
      this.#drawNumber(i, x, y);
    }
    return boxes;
  }

  #drawArrow(a: Arrow, sheet: Sheet): void {
    const { line, tip, cross, cls } = arrowParts(a, sheet, "cause"), style = isLost(a) ? "cited-loss" : cls;
    for (const [d, name] of [[line, style], [tip, "cause"], [cross, "cited-cross"]] as const) {
      if (d) this.root.append(make("path", name, { d }));
    }
  }

  #drawNumber(index: number, x: number, y: number): void {
    const disc = make("g", "number"), text = make("text", "t-s t-b", { x, y: y + 4 });
    set(disc, "aria-current", index === this.current ? "step" : undefined);
    setText(text, String(index + 1));
    disc.append(make("circle", "", { cx: x, cy: y, r: radius }), text);
    this.root.append(disc);
  }
}
