// Lays out and routes a news feed of 12 boxes as the canvas does, and prints what is wrong with the result. It checks pixel by pixel, without the canvas's geometry.

import type { DesignDescription } from "../../src/base/bridge/schema";
import type { Rect } from "../../src/pages/design/diagram/geometry";
import { placeLabels } from "../../src/pages/design/diagram/labels";
import { around, frames, tidy, type Places } from "../../src/pages/design/diagram/layout";
import { fromAfar, onBorder, pinSize, placePins } from "../../src/pages/design/diagram/pins";
import { route } from "../../src/pages/design/diagram/routes";
import { shapesOf } from "../../src/pages/design/diagram/shapes";

const boxes: [name: string, role: string, title: string, machines: number, ...handlers: string[]][] = [
  ["edge", "proxy", "Envoy", 1], ["log", "queue", "Kafka", 3], ["posts", "store", "Cassandra", 3], ["graph", "store", "PostgreSQL", 1],
  ["feeds", "cache", "Memcached", 1], ["mail", "queue", "RabbitMQ", 1], ["gateway", "service", "Service", 2, "post", "read"],
  ["writer", "service", "Service", 2, "post"], ["reader", "service", "Service", 2, "read"], ["fanout", "service", "Service", 2, "log"],
  ["notifier", "service", "Service", 1, "mail"], ["people", "visitors", "Clients", 1, "post", "read"],
];
const calls = ["people edge post", "people edge read", "edge gateway forward", "gateway writer post", "gateway reader read", "writer posts insert", "writer log send",
  "reader feeds get", "reader posts select", "log fanout consume", "fanout graph sql", "fanout feeds set", "fanout mail publish", "mail notifier consume", "notifier graph select"];
const feed = {
  components: boxes.map(([name, role, title, n, ...handlers]) => ({
    name, role, title, summary: "", position: null, machines: Array.from({ length: n }, (_, i) => `${name}.n${i + 1}`), handlers: handlers.map((h) => ({ name: h, title: `on ${h}` })),
  })),
  connections: calls.map((id) => id.split(" ")).map(([from, to, label], i) => ({ id: calls[i], from, to, label, via: "", detail: "", order: 0 })),
  loads: [], regions: [], notes: [],
} as unknown as DesignDescription;
const { boxes: shapes, arrows } = shapesOf(feed);

const depth = (r: Rect, x: number, y: number): number => Math.min(r.w / 2 - Math.abs(x - r.x), r.h / 2 - Math.abs(y - r.y));
const meet = (a: Rect, b: Rect): boolean => 2 * Math.abs(a.x - b.x) < a.w + b.w && 2 * Math.abs(a.y - b.y) < a.h + b.h;

function check(title: string, places: Places): void {
  const wrong = new Set<string>(), routes = route(places, arrows), lanes = new Map<string, string>();
  const rects = [...places, ...placeLabels([...places.values()], arrows, routes)];
  if (rects.length !== shapes.length + arrows.length) wrong.add("something has no place");
  for (const [a, r] of rects) for (const [b, s] of rects) if (a < b && meet(r, s)) wrong.add(`${a} overlaps ${b}`);
  for (const { id, from, to } of arrows) {
    const points = routes.get(id) ?? [];
    for (const [name, p] of [[from, points[0]], [to, points.at(-1)]] as const) if (!p || depth(places.get(name) as Rect, p.x, p.y) !== 0) wrong.add(`${id} does not touch ${name}`);
    for (const [i, q] of points.entries()) {
      const p = points[i - 1] ?? q, dx = Math.sign(q.x - p.x), dy = Math.sign(q.y - p.y);
      if (dx && dy) wrong.add(`${id} is slanted`);
      for (let n = 1; n < Math.abs(q.x - p.x) + Math.abs(q.y - p.y); n++) {
        const x = Math.round(p.x + n * dx), y = Math.round(p.y + n * dy), lane = `${x} ${y} ${dx === 0}`;
        for (const [name, r] of places) if (depth(r, x, y) > 0) wrong.add(`${id} crosses ${name}`);
        if ((lanes.get(lane) ?? id) !== id) wrong.add(`${id} shares a lane with ${lanes.get(lane)}`);
        lanes.set(lane, id);
      }
    }
  }
  for (const line of wrong) console.log(`${title}: ${line}`);
}

for (const [title, w, h, least] of [["laptop", 826, 440, 0.7], ["desktop", 900, 574, 0.85], ["phone", 358, 440, 0.45]] as const) {
  const places = tidy(shapes, arrows, { w, h }), all = [...places.values()];
  const extent = (axis: "x" | "y", side: "w" | "h"): number => Math.max(...all.map((r) => r[axis] + r[side] / 2)) - Math.min(...all.map((r) => r[axis] - r[side] / 2));
  const scale = Math.min(w / extent("x", "w"), h / extent("y", "h"));
  if (scale < least) console.log(`${title}: fits only at ${scale}`);
  check(title, places);
}

check("one row", new Map(shapes.map((s, i) => [s.name, { x: 301 * i, y: 7, w: s.w, h: s.h }])));

const placed = shapes.map((s, i) => ({ ...s, position: i < 9 ? { x: 264 * (i % 3), y: 216 * Math.floor(i / 3) } : null })), filled = around(placed, arrows);
check("partly placed", filled);
for (const { name, position } of placed) if (position && (filled.get(name)?.x !== position.x || filled.get(name)?.y !== position.y)) console.log(`${name} has moved`);

const spread = placed.map((s, i) => ({ ...s, region: i === 0 || i === 2 ? "east" : "" }));
for (const { rect } of frames(spread, filled)) for (const s of spread) if (!s.region && meet(rect, filled.get(s.name) as Rect)) console.log(`east's frame takes in ${s.name}`);
for (const zoom of [1, 0.5]) {
  const places = tidy(shapes, arrows, { w: 358, h: 440 }), routes = route(places, arrows), labels = placeLabels([...places.values()], arrows, routes);
  const onArrow = (id: string) => ({ line: routes.get(id) ?? [], near: labels.get(id)?.anchor ?? { x: 0, y: 0 } }), log = onBorder(places.get("log") as Rect);
  const wishes = [onArrow("people edge post"), onArrow("writer log send"), onArrow("writer log send"), log, log, log, onArrow("log fanout consume")];
  const texts = [...labels.values()].map((l) => (zoom < 1 ? fromAfar(l) : l)), pins = placePins(wishes, [...places.values()], texts, pinSize(zoom));
  for (const [i, pin] of pins.entries()) if ([...pins.slice(0, i), ...texts].some((r) => meet(pin, r))) console.log(`at zoom ${zoom}, pin ${i + 1} covers a label or a pin`);
}
console.log("checked");
