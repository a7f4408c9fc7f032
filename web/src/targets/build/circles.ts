// Draws the thumbnail of a protocol that has no stage: its nodes in a circle, with their statuses and the messages in flight.

import { glyph, intentGlyph } from "../../drawing/draw/glyphs";
import { epochClass, labelOf, shapeOf } from "../../drawing/draw/ink";
import type { Scene } from "../../model/view/scene";
import { flagsText, isDown } from "../../drawing/stage/nodes";
import { clamp, legsOf, onLeg, xy, type Point } from "../../drawing/stage/geometry";
import { Pen, statusStyle, widthOf } from "../../drawing/stage/pen";

const maxNodes = 9, maxMessages = 4, radius = 14;

/** Returns the thumbnail of a scene, at its width and height. Clients are left out unless the cluster is a single node. */
export function circles({ width, height, decl, frame, flying }: Scene & { height: number }): SVGElement {
  const members = frame.nodes.filter((n) => !n.outside), nodes = (members.length > 1 ? members : frame.nodes).slice(0, maxNodes), pen = new Pen();
  // Two nodes stand side by side. More begin at the top, and are centered vertically.
  const angles = nodes.map((_, i) => (i / nodes.length - (nodes.length === 2 ? 0.25 : 0)) * 2 * Math.PI), lowest = Math.max(...angles.map((a) => -Math.cos(a)));
  const reach = nodes.length > 2 ? Math.min(62, (height - 54) / (1 + lowest)) : 0, middle = height / 2 + (reach * (1 - lowest)) / 2;
  const places = new Map(nodes.map((n, i): [string, Point] => [n.id, { x: width / 2 + 56 * Math.sin(angles[i] ?? 0), y: middle - reach * Math.cos(angles[i] ?? 0) }]));
  const between = (a: string, b: string): Point[] => [a, b].flatMap((id) => places.get(id) ?? []);

  nodes.forEach((a, i) => {
    for (const b of nodes.slice(i + 1)) {
      const cut = frame.links?.some((l) => l.state === "cut" && [a.id, b.id].every((id) => id === l.from || id === l.to)), down = isDown([...(a.flags ?? []), ...(b.flags ?? [])]);
      const led = [a, b].some((n) => shapeOf(decl, n.status, n.role) === "double");
      pen.path(cut ? "sg-link is-failing" : down ? "sg-link is-idle is-way" : led ? "sg-link" : "sg-link is-way", `M${between(a.id, b.id).map(xy).join("L")}`);
    }
  });
  const busy = new Set<string>();
  for (const m of flying) {
    const [leg] = legsOf(between(m.from, m.to)), link = [m.from, m.to].sort().join(), margin = radius + 12;
    if (!leg || m.state !== "flying" || leg.length < 2 * margin || busy.has(link) || busy.size === maxMessages) continue;
    const at = onLeg(leg, clamp(m.progress * leg.length, margin, leg.length - margin));
    busy.add(link);
    pen.group(`m${epochClass(m.epoch)}`, at.x, at.y).root.append(intentGlyph(m.intent, Math.atan2(leg.uy, leg.ux)));
  }
  for (const { id, status, role, epoch = 0, flags = [] } of nodes) {
    const { x, y } = places.get(id) as Point, shape = shapeOf(decl, status, role), down = isDown(flags);
    pen.group("", x, y).root.append(...glyph(shape === "pill" ? "circle" : shape, { r: radius, epoch: decl.epoch ? epoch : 0, crashed: down, id }).children);
    const label = down ? flagsText(flags) : labelOf(decl.statuses, status), style = `t-xs ${statusStyle(down ? "down" : shape)}`;
    const left = x < width / 2 - 1, start = x + (left ? -1 : 1) * (radius + 7);
    if (widthOf(label, style) <= (left ? start : width - start) - 2) pen.text(style, start, y + 4, label, Infinity, left ? "end" : "start");
  }
  return pen.root;
}
