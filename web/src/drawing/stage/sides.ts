// Finds the sides of a network partition, and shows one on a ring, where its cut links would be a tangle.

import type { Frame } from "../../base/bridge/schema";
import { Words } from "../../base/words/stage";
import * as Say from "../../base/words/stage";
import type { Layout } from "./box";
import { around, center, legsOf, type Leg, type Point } from "./geometry";
import type { Labels } from "./labels";
import type { Pen } from "./pen";
import type { Wire } from "./wire";

/** The most cut links to draw one by one on a ring. */
const maxCuts = 7;

/** Numbers the sides of a partition by server. It is empty unless the servers form groups that no link joins in either direction. */
export function sidesOf({ nodes, links = [] }: Frame): Map<string, number> {
  const cut = new Set(links.filter((l) => l.state === "cut").map((l) => `${l.from} ${l.to}`)), sides = new Map<string, number>();
  const servers = cut.size ? nodes.filter((n) => !n.outside).map((n) => n.id) : [];
  const visit = (id: string, side: number): void => {
    if (sides.has(id)) return;
    sides.set(id, side);
    for (const other of servers) if (!cut.has(`${id} ${other}`) || !cut.has(`${other} ${id}`)) visit(other, side);
  };
  servers.forEach(visit);
  return new Set(sides.values()).size > 1 ? sides : new Map();
}

/** A picture of a partition, which stands for some of the wires that it cuts. */
export interface PartitionPicture {
  /** Returns the wires that are still to be drawn. */
  soften(wires: readonly Wire[]): Wire[];
  draw(pen: Pen, labels: Labels): void;
}

/** If a partition into two sides cuts many links of a ring, puts a dashed fence around each node of the smaller side. */
export function fences(frame: Frame, { boxes }: Layout, wires: readonly Wire[]): PartitionPicture | undefined {
  const cuts = wires.filter((w) => w.inRing && w.state === "cut"), ring = [...boxes.values()].find((b) => b.kind === "ring");
  const sides = ring && cuts.length > maxCuts ? sidesOf(frame) : new Map<string, number>(), on = (side: number): string[] => [...sides.keys()].filter((id) => sides.get(id) === side);
  const [larger, smaller, third] = [...new Set(sides.values())].map(on).sort((a, b) => b.length - a.length);
  if (!ring || !larger || !smaller || third) return undefined;
  const cutFrom = (id: string, side: readonly string[]): boolean => side.every((to) => frame.links?.some((l) => l.from === id && l.to === to && l.state === "cut"));
  const fenced = frame.nodes.map((n) => n.id).filter((id) => cutFrom(id, larger));
  return {
    soften: (all) => all.filter((w) => !cuts.includes(w) || fenced.includes(w.from) === fenced.includes(w.to)),
    draw(pen, labels) {
      for (const b of fenced.flatMap((id) => boxes.get(id) ?? [])) pen.rect("sg-partition", around(b, { x: b.x + b.w, y: b.y + b.h }, 5), b.kind === "disc" ? b.w : 6);
      const { x, y } = center(ring), level = legsOf([{ x: 0, y }, { x, y }])[0] as Leg, places = [0, -28, 28].map((dy): [Leg, Point] => [level, { x, y: y + dy }]);
      labels.write(pen, "t-s t-b t-fault t-halo", Words.partition, places, 1);
      labels.write(pen, "t-s t-fault t-halo", Say.cutOff(fenced), places, 1);
    },
  };
}
