// A circle of large discs, with the clients in the corners around it, and their labels.

import { epochClass } from "../draw/ink";
import type { Block, Box, Layout } from "./box";
import type { Card } from "./compact";
import { drawTallies } from "./diagram-tally";
import { around, center, clamp, distance, distanceToLeg, legsOf, overlaps, type Leg, type Point, type Rect } from "./geometry";
import { flagsText, isDown } from "./nodes";
import { statusStyle, widthOf, type Pen } from "./pen";

/** Around a disc: the room for its timer, and for a label of two lines above or beside it. */
const halo = 10, labelHeight = 30, labelWidth = 72;
const clientRadius = 19, clientRow = 66;

export const isClient = (card: Card): boolean => card.shape === "pill" || card.icon === "client";

/** What a disc has in it: its node's ID or, without that, a title that is short enough. */
export function textInDisc(card: Card): string {
  if (!card.anonymous) return card.id;
  return card.title.length <= (isClient(card) ? 6 : 2) ? card.title : "";
}

/** Spreads a circle over all of a rectangle. In a low one, the labels of the top and bottom discs stand beside them. */
function spread({ x, y, w, h }: Rect, n: number, clients: number): { r: number; server(i: number): Point; client(i: number): Point } {
  const r = Math.round(clamp(Math.min(h / 12, w / 17) * (n > 5 ? 0.8 : 1), n > 5 ? 12 : 14, 29)), reach = r + halo - 1;
  const angles = Array.from({ length: n }, (_, i) => ((i - 0.5) / n) * 2 * Math.PI);
  const up = Math.cos(Math.PI / n), down = Math.max(...angles.map((a) => -Math.cos(a)));
  const clientsAbove = n === 5 && clients > 0, labelsAbove = h > 340 || (h > 230 && (clientsAbove || w < 340));
  const top = reach + (labelsAbove ? labelHeight : 0), ry = n > 2 ? (h - top - reach) / (up + down) : 0;
  const labelsBelow = w < 480 && (n === 5 || (n < 4 && labelsAbove));
  const half = w / 2 - (labelsBelow ? labelWidth / 2 + 4 : reach + labelWidth + 4);
  const rx = Math.min(half / Math.max(0.01, ...angles.map(Math.sin)), Math.max(0.3 * w, 170, 1.15 * ry));
  // The top two leave room for the clients in the corners, and for their own labels.
  const topHalf = w / 2 - reach - (labelsAbove ? 12 : labelWidth) - (clientsAbove ? 48 : 0);
  const corner = Math.min(w / 2 - 26, rx + 120);
  const clientY = clientsAbove ? (w < 480 ? 14 : top) : n === 4 ? h / 2 - 15 : h - labelHeight - 10;
  return {
    r,
    server(i) {
      const angle = angles[i] ?? 0, most = i < 2 ? Math.max(topHalf, reach + 8) : rx;
      return { x: x + w / 2 + clamp(rx * Math.sin(angle), -most, most), y: y + (n > 2 ? top + ry * (up - Math.cos(angle)) : h / 2) };
    },
    client: (i) => ({ x: x + w / 2 + (i ? corner : -corner), y: y + clientY }),
  };
}

/** The block of a circle. height is what the stage may fill. */
export function circleBlock(layout: Layout, id: string, cards: readonly Card[], height: number): Block {
  const { narrow, boxes, packing } = layout, servers = cards.filter((c) => !isClient(c)), clients = cards.filter(isClient), n = servers.length;
  // Two clients fit in the corners of a small circle. Otherwise they get rows beneath it.
  const perRow = (w: number): number => Math.floor(w / 100), inCorners = (n % 2 === 1 || (n === 4 && packing !== undefined)) && n <= 5 && clients.length <= 2;
  const usualHeight = narrow ? (n > 5 ? 330 : n > 3 ? 250 : 230) : clamp(height - (inCorners || !clients.length ? 0 : clientRow), n > 5 ? 350 : 310, n > 3 ? 420 : 360);
  const circleHeight = packing ? Math.max(packing.ring, n > 5 ? 21 * n : 0) : usualHeight;
  const heightAt = (w: number): number => circleHeight + (inCorners ? 0 : Math.ceil(clients.length / perRow(w)) * clientRow);
  return {
    tight: !packing ? 300 : n > 5 ? 340 : 280, min: 340, want: 440, wide: true, round: true, height: heightAt,
    place(x, y, w, slot, slots) {
      const put = (card: Card, at: Point, r: number): unknown => boxes.set(card.id, { kind: "disc", large: true, parent: id, ...around({ x: Math.round(at.x), y: Math.round(at.y) }, { x: Math.round(at.x), y: Math.round(at.y) }, r), slot: 0, slots: 1 });
      const r = narrow ? (n > 7 ? 14 : n > 5 ? 17 : 20) : n > 7 ? 17 : n > 5 ? 20 : 25, angle = (i: number): number => ((i - 0.5) / n) * 2 * Math.PI, margin = r + halo + labelHeight;
      const up = Math.max(0, Math.cos(angle(0))), down = Math.max(0, ...servers.map((_, i) => -Math.cos(angle(i)))), across = Math.max(0.01, ...servers.map((_, i) => Math.sin(angle(i))));
      const ry = n > 2 ? (circleHeight - 2 * margin) / (up + down) : 0, side = n > 5 || w > 400 ? r + halo + (narrow ? 54 : labelWidth) : labelWidth / 2 + 6;
      const rx = n > 1 ? Math.min((w / 2 - side) / across, Math.max(ry * 1.15, narrow && n > 4 ? 124 : 90)) : 0, middle = { x: x + w / 2, y: y + (n > 2 ? margin + up * ry : circleHeight * 0.4) };
      boxes.set(id, { kind: "ring", large: true, x, y, w, h: heightAt(w), slot, slots });
      const places = packing && spread({ x, y, w, h: circleHeight }, n, inCorners ? clients.length : 0);
      servers.forEach((card, i) => put(card, places?.server(i) ?? { x: middle.x + rx * Math.sin(angle(i)), y: middle.y - ry * Math.cos(angle(i)) }, places?.r ?? r));
      clients.forEach((card, i) => {
        const row = Math.floor(i / perRow(w)), count = Math.min(perRow(w), clients.length - row * perRow(w));
        // The first client stands by the first of five servers, so that a line between two sides of the circle leaves them together.
        const high = !i && n === 5, low = y + circleHeight - clientRadius - labelHeight + 4;
        if (places && inCorners) put(card, places.client(i), Math.min(clientRadius, places.r));
        else if (high && inCorners) put(card, w > 400 ? { x: x + 44, y: y + margin } : { x: x + 28, y: y + clientRadius }, clientRadius);
        else if (inCorners) put(card, { x: i ? x + w - 44 : x + 44, y: low }, clientRadius);
        else put(card, { x: x + (w * ((i % perRow(w)) + 0.5)) / count, y: y + circleHeight + row * clientRow + clientRadius }, clientRadius);
      });
    },
  };
}

/** The corners of a path between two large discs: a straight line, unless another disc is in its way. */
export function detour({ boxes }: Layout, a: Box, b: Box): Point[] {
  const p = center(a), q = center(b), leg = legsOf([p, q])[0] as Leg;
  const blocker = [...boxes.values()].find((o) => o.kind === "disc" && o !== a && o !== b && distanceToLeg(center(o), leg) < o.w / 2 + halo);
  if (!blocker) return [p, q];
  // It passes on the inside, where there are no labels.
  const c = center(blocker), inside = center(boxes.get(a.parent ?? "") ?? blocker), far = blocker.w / 2 + 2 * halo + 2;
  const [left, right] = [-far, far].map((d) => ({ x: c.x - leg.uy * d, y: c.y + leg.ux * d })) as [Point, Point];
  return [p, distance(left, inside) < distance(right, inside) ? left : right, q];
}

/** Writes each disc's status and note where there is room. Returns the room that discs and labels take. */
export function labelCircle(pen: Pen, { boxes, packing }: Layout, ring: Box, cards: readonly Card[], flagsOf: (id: string) => readonly string[]): Rect[] {
  const discs = cards.map((card) => ({ card, box: boxes.get(card.id) as Box })), servers = discs.filter((d) => !isClient(d.card)).map((d) => center(d.box));
  const middle = { x: center(ring).x, y: servers.reduce((y, p) => y + p.y / servers.length, 0) };
  const taken = discs.map(({ card, box }): Rect => (isClient(card) ? { x: box.x - 7, y: box.y + 3, w: box.w + 14, h: box.h - 6 } : around(center(box), center(box), box.w / 2 + halo - 2)));
  discs.forEach(({ card, box }, i) => {
    const flags = flagsOf(card.id), down = isDown(flags), client = isClient(card), p = center(box), own = taken[i] as Rect;
    const status = down ? flagsText(flags) : [card.status, flagsText(flags)].filter(Boolean).join(", ");
    const tone = down || !card.ink ? statusStyle(down ? "down" : card.shape) : `t-b t-tone${epochClass(card.ink)}`;
    const name = card.named && textInDisc(card) !== card.title ? card.title : "";
    const lines = [[name, "t-m t-b"], [status, `t-m ${tone}`], [card.note ?? "", "t-s t-dim"]].filter(([text]) => text) as [string, string][];
    const onTop = packing && p.y === servers[0]?.y;
    const sideways = !client && !onTop && Math.abs(p.x - middle.x) > 1.4 * Math.abs(p.y - middle.y), upper = !client && p.y < middle.y - 1;
    const widest = Math.max(0, ...lines.map(([text, style]) => widthOf(text, style)));
    for (const [w, count] of [[Math.min(widest, 150), lines.length], [Math.min(widest, 96), lines.length], [Math.min(widest, 66), lines.length], [Math.min(widest, 66), 1]] as const) {
      const h = count * 15, x = clamp(p.x - w / 2, ring.x, ring.x + ring.w - w), above = { x, y: own.y - h - 1 }, below = { x, y: own.y + own.h + 1 };
      const [left, right] = [own.x - w - 3, own.x + own.w + 3].map((at) => ({ x: at, y: p.y - h / 2 })) as [Point, Point], [outer, inner] = p.x < middle.x ? [left, right] : [right, left];
      const places = [...(sideways ? [outer] : []), upper ? above : below, outer, upper ? below : above, inner].map((at) => ({ ...at, w, h }));
      const rect = places.find((r) => r.x >= ring.x - 1 && r.x + w <= ring.x + ring.w + 1 && r.y >= ring.y - 6 && r.y + h <= ring.y + ring.h + 6 && !taken.some((t) => overlaps(t, r)));
      if (!rect) continue;
      lines.slice(0, count).forEach(([text, style], k) => pen.text(`${style} t-halo`, rect.x + w / 2, rect.y + 11.5 + k * 15, text, w + 1, "middle"));
      taken.push(rect);
      break;
    }
  });
  drawTallies(pen, cards, ring, taken);
  return taken;
}
