// Draws links, with their fault marks and labels.

import { Words } from "../../base/words/stage";
import { around, onLeg, overlaps, roundedPath, xy, type Leg, type Point, type Rect } from "./geometry";
import { boxes } from "./graph-loader";
import type { Labels } from "./labels";
import type { Pen } from "./pen";
import type { Wire } from "./wire";

const isBroken = ({ state }: Wire): boolean => state === "cut" || state === "blocked" || state === "failing";

/** Where a wire's fault mark goes: on a leg that it probably shares with no other wire, and clear of what is taken. */
function markPlace({ legs, link }: Wire, taken: readonly Rect[]): [Leg, Point] {
  const longest = legs.reduce((a, b) => (b.length > a.length ? b : a)), last = legs.at(-1) as Leg, leg = link.kind !== "peer" && last.length > 30 ? last : longest;
  // Other wires may cross the middle of one that goes straight down.
  const usual = leg !== last || (legs.length === 1 && !leg.ux && leg.length > 60 && link.kind !== "peer") ? 0.77 : 0.45;
  const at = (part: number): Point => onLeg(leg, leg.length * part);
  return [leg, at([usual, 0.45, 0.3, 0.2].find((part) => !taken.some((t) => overlaps(t, around(at(part), at(part), 6)))) ?? usual)];
}

function drawMark(pen: Pen, wire: Wire, [leg, at]: [Leg, Point]): void {
  const transform = `translate(${xy(at)}) rotate(${Math.round((Math.atan2(leg.uy, leg.ux) * 180) / Math.PI)})`;
  const g = pen.group("sg-break", 0, 0, { transform }), half = wire.state === "cut" ? 3 : 11;
  g.rect("", { x: -half, y: -3, w: 2 * half, h: 6 });
  g.path("", wire.state === "cut" ? "M-3.5 -6V6M3.5 -6V6" : "M-11 0L8 -11");
  if (wire.state === "blocked") for (const x of [-half, half]) g.circle("", { x, y: 0 }, 2.8);
}

/**
 * Draws wires. Without labels, they have no arrowheads either. rates are the labels for wires that carry bulk traffic. On a diagram, labels
 * leave room for pills, and partition draws the lines of a partition, whose name has precedence over them.
 */
export function drawWires(pen: Pen, wires: readonly Wire[], labels: Labels | undefined, rates?: ReadonlyMap<Wire, string>, partition?: () => void): void {
  // Broken wires go on top, since they may share a trunk with healthy ones.
  const ordered = [...wires.filter((w) => !isBroken(w)), ...wires.filter(isBroken)], marked = ordered.filter((w) => w.state === "cut" || w.state === "blocked");
  const taken = marked.length ? [...(labels?.taken ?? [])] : [], placeOf = (wire: Wire): [Leg, Point] => markPlace(wire, taken);
  for (const { link, legs, state, extra } of ordered) {
    const classes = `is-${link.kind}${state ? ` is-${state}` : ""}${extra && (!state || state === "idle") ? " is-faint" : ""}`, first = legs[0] as Leg, last = legs.at(-1) as Leg;
    const tip = labels && state !== "apart" && (link.kind !== "peer" || link.both) ? (link.kind === "bulk" ? 10 : 7) : 0;
    pen.path(`sg-link ${classes}`, roundedPath(legs, Math.max(0, tip - 1)));
    if (tip) pen.arrow(classes, last.to, last.ux, last.uy, tip);
    if (tip && link.both) pen.arrow(classes, first.from, -first.ux, -first.uy, tip);
    for (const leg of legs) if (!leg.ux || !leg.uy) labels?.taken.push(around(leg.from, leg.to, 1.5));
  }
  for (const wire of marked) drawMark(pen, wire, placeOf(wire));
  if (!labels) return;
  for (const wire of marked) labels.taken.push(around(placeOf(wire)[1], placeOf(wire)[1], 7));
  partition?.();
  if (!partition) marked.filter((w) => w.state === "cut" && !w.inRing).some((w) => labels.write(pen, "t-s t-b t-fault", Words.partition, [placeOf(w)], 10));
  const written = new Map<string, number>();
  for (const wire of [...ordered].reverse()) {
    const text = wire.label ?? rates?.get(wire) ?? "", times = written.get(text) ?? 0, last = wire.legs.at(-1);
    if (!text || (times > 1 && !wire.link.both)) continue;
    // The short ends of a diagram's loop are too far from its middle.
    const legs = wire.legs.filter((leg) => !partition || !wire.link.both || wire.legs.length < 3 || leg.length > 16).sort((a, b) => +(b === last) - +(a === last) || b.length - a.length);
    const places = legs.flatMap((leg) => [0.5, 0.35, 0.65, 0.2, 0.8].map((part): [Leg, Point] => [leg, onLeg(leg, leg.length * part)]));
    const distance = wire.state === "blocked" ? 13 : partition ? 10 : wire.link.kind === "peer" ? 9 : wire.link.kind === "bulk" ? 6 : 4;
    if (labels.write(pen, isBroken(wire) ? "t-s t-b t-fault t-halo" : wire.inRing ? "t-s t-dim t-halo" : "t-s t-dim", text, places, distance)) written.set(text, times + 1);
    if (wire.link.note && wire.label === wire.link.label) labels.write(pen, "t-s t-dim", wire.link.note, places, distance);
    // An arrow between two groups has its rate too, on the other side.
    if (wire.label && !wire.from && !wire.to && boxes) labels.write(pen, "t-s t-dim", rates?.get(wire) ?? "", places, 4);
  }
}
