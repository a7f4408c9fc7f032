// The widgets that show a quantity or a state: meters, histograms and state machines.

import { Words } from "../../base/words/stage";
import { sized, type Widget } from "./compact";
import { clamp } from "./geometry";
import type { Painter } from "./painter";
import { charsWidth, markStyle, widthOf, type Pen } from "./pen";

const captionHeight = 17, maxSlots = 32;
const barsHeight = (w: Widget): number => (w.compact ? 22 : 44);
const meterHeight = (w: Widget): number => (w.compact ? 6 : 12);

function drawCaption(pen: Pen, w: Widget, width: number): void {
  const valueWidth = pen.text(sized(w, `t-b ${markStyle(w.mark)}`), width, 12, w.text, width, "end");
  pen.text(sized(w, "t-dim"), 0, 12, w.name, width - valueWidth - 5);
}

export const meter: Painter = {
  size(w) {
    const min = widthOf(w.name ?? "", sized(w)) + 8 + charsWidth(w.chars ?? 7, w.compact);
    return { min: w.compact && w.label ? Math.max(min, 150) : min, want: Math.max(min + 10, w.label ? 190 : 0), height: captionHeight + meterHeight(w) + (w.label ? 15 : 0) };
  },
  draw(pen, w, width) {
    const { value = 0, max = 0, limit } = w, g = pen.group(`sg-meter is-${w.mark || "open"}`, 0, captionHeight), x = (n: number): number => (max ? clamp(n / max, 0, 1) * (width - 1) : 0);
    drawCaption(pen, w, width);
    const h = meterHeight(w);
    if (w.slots && max > 0 && max <= maxSlots) {
      const pitch = (width + 2) / max;
      for (let i = 0; i < max; i++) g.rect(i < value ? "is-on" : "", { x: i * pitch + 0.5, y: 0.5, w: pitch - 3, h: h - 1 });
    } else {
      g.rect("", { x: 0.5, y: 0.5, w: width - 1, h: h - 2 });
      if (value > 0) g.rect("is-on", { x: 0.5, y: 0.5, w: x(value), h: h - 2 });
    }
    if (limit) g.path("sg-bar", `M${Math.round(x(limit))} -3v${h + 5}`);
    const half = Math.min(width, widthOf(w.label ?? "", "t-xs")) / 2;
    pen.text("t-xs t-dim", clamp(x(limit ?? 0), half, width - half), captionHeight + h + 13, w.label, width, "middle");
  },
};

export const bars: Painter = {
  size: (w) => ({ min: 150, want: 290, height: captionHeight + barsHeight(w) + 15 }),
  draw(pen, w, width) {
    const { buckets = [] } = w, pitch = (width + 2) / buckets.length, floor = captionHeight + barsHeight(w);
    const unit = (barsHeight(w) - 2) / Math.max(1, w.max ?? 0, ...buckets.map((b) => b.succeeded + b.failed));
    drawCaption(pen, w, width);
    buckets.forEach(({ succeeded, failed }, i) => {
      if (succeeded) pen.rect("sg-ok", { x: i * pitch, y: floor - succeeded * unit, w: pitch - 2, h: succeeded * unit });
      if (failed) pen.rect("sg-failed", { x: i * pitch + 0.5, y: floor - (succeeded + failed) * unit, w: pitch - 3, h: failed * unit - 0.5 });
    });
    pen.path("sg-edge", `M0 ${floor + 0.5}H${width}`);
    pen.text("t-xs t-faint", 0, floor + 14, w.label, width - 30);
    if (w.label) pen.text("t-xs t-faint", width, floor + 14, Words.now, 30, "end");
  },
};

const stateHeight = 36, edgePitch = 18;

/** Edges between neighbors run between the boxes. The others run beneath them. */
const edgesBelow = (w: Widget): NonNullable<Widget["edges"]> => (w.edges ?? []).filter((e) => e.to !== e.from + 1);
const statesTop = (w: Widget): number => (w.edges?.some((e) => e.to === e.from + 1 && e.label) ? 17 : 2);

export const states: Painter = {
  size(w) {
    const widest = Math.max(40, ...(w.lines ?? []).map((l) => widthOf(l.name ?? "", "t-xs t-b"))), n = w.lines?.length ?? 0;
    return { min: n * (widest + 20) - 14, want: n * (widest + 82) - 40, height: statesTop(w) + stateHeight + edgesBelow(w).length * edgePitch + 4 };
  },
  draw(pen, w, width) {
    const { lines = [], value = 0 } = w, n = lines.length, top = statesTop(w), bottom = top + stateHeight;
    const widest = Math.max(...lines.map((l) => widthOf(l.name ?? "", "t-b"))), boxWidth = Math.min(widest + 40, (width + 12) / n - 12), pitch = (width - boxWidth - 2) / Math.max(1, n - 1);
    const left = (i: number): number => i * pitch + 1;
    for (const { from, to, label } of w.edges ?? []) {
      if (to !== from + 1) continue;
      pen.path("sg-edge", `M${left(from) + boxWidth} ${top + stateHeight / 2}H${left(to) - 5}`);
      pen.arrow("", { x: left(to) - 1, y: top + stateHeight / 2 }, 1, 0, 6);
      pen.text("t-xs t-dim", (left(from) + boxWidth + left(to)) / 2, 10, label, pitch - 4, "middle");
    }
    edgesBelow(w).forEach(({ from, to, label }, depth) => {
      const y = bottom + edgePitch * (depth + 1) - 4, side = to < from ? -1 : 1, shift = depth * 10 - 8, a = left(from) + boxWidth / 2 - side * shift, b = left(to) + boxWidth / 2 + side * shift;
      pen.path("sg-edge", `M${a} ${bottom}V${y - 5}q0 5 ${5 * side} 5H${b - 5 * side}q${5 * side} 0 ${5 * side} -5V${bottom + 5}`);
      pen.arrow("", { x: b, y: bottom + 1 }, 0, -1, 6);
      pen.text("t-xs t-dim t-halo", (a + b) / 2, y + 4, label, Math.abs(a - b) - 10, "middle");
    });
    lines.forEach(({ name, shape = "circle" }, i) => {
      const g = pen.group(`sg-state is-${shape}${i === value ? " is-on" : ""}`, left(i), top), style = i === value ? "t-b" : "t-dim", beside = boxWidth >= widest + 32;
      g.rect("sg-box", { x: 0, y: 0, w: boxWidth, h: stateHeight }, 3);
      g.sign(shape, beside ? 15 : boxWidth / 2, beside ? 18 : 11);
      if (beside) g.text(style, 26, 22.5, name);
      else g.text(`t-xs ${style}`, boxWidth / 2, 30, name, boxWidth - 2, "middle");
    });
  },
};
