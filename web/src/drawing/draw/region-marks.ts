// Draws regions: a labeled dashed box, red if all its nodes are down, and the round-trip time between each pair.

import { isLost, to, Words } from "../../base/words/drawing";
import { LinkMark, type WayState } from "./link";
import { textWidth } from "./measure";
import type { Place, Plan } from "./places";
import type { Box } from "./room";
import { outsideBy, overlap } from "./room";
import type { Scene } from "../../model/view/scene";
import { Keyed, make, moveTo, set, setText, show } from "./svg";

const FONT = 11.5;

interface RegionLine {
  from: string;
  to: string;
  a: Place;
  b: Place;
}

class RegionBox {
  readonly root = make("rect", "region", { rx: 3 });
}

class Name {
  readonly root = make("text", "t-s t-b halo");
}

class RoundTripLabel {
  readonly root = make("text", "t-s t-dim halo", { "text-anchor": "middle" });
}

export class RegionMarks {
  readonly root = make("g");
  /** Names and round-trip times, drawn above the messages. */
  readonly words = make("g");
  private readonly under = make("g");
  private readonly over = make("g");
  private readonly links = new Keyed(this.under, () => new LinkMark());
  private readonly bounds = new Keyed(this.over, () => new RegionBox());
  private readonly names = new Keyed(this.words, () => new Name());
  private readonly trips = new Keyed(this.words, () => new RoundTripLabel());
  /** The drawn links between regions. */
  lines: readonly RegionLine[] = [];

  constructor() {
    this.root.append(this.under, this.over);
  }

  /** taken: the boxes occupied by nodes and labels. New labels are added to it. */
  draw(scene: Scene, plan: Plan, narrow: boolean, taken: Box[]): void {
    const regions = plan.regions ?? [], trips = new Map((scene.frame.regions ?? []).map((r) => [r.name, r.trips]));
    this.lines = regions.flatMap((r, i) => regions.slice(i + 1).map((s) => lineBetween(r, s)));
    const state = (from: string, to: string): WayState => (scene.frame.links ?? []).find((l) => l.from === from && l.to === to)?.state ?? "";
    for (const { from, to, a, b } of this.lines) {
      const chosen = isLink(scene.chosen, from, to), focused = isLink(scene.focus, from, to);
      this.links.take(`${from} ${to}`).draw({ a, b, there: state(from, to), back: state(to, from), chosen, focused });
    }
    this.links.sweep();
    const labeled = new Set<string>(), down = new Set(scene.frame.nodes.filter((n) => n.flags?.includes("crashed")).map((n) => n.id));
    regions.forEach((r, i) => {
      const box = this.bounds.take(r.name).root, name = this.names.take(r.name).root, lost = r.nodes.length > 0 && r.nodes.every((id) => down.has(id));
      const chosen = scene.chosen?.kind === "node" && scene.chosen.id === r.name, focused = scene.focus?.kind === "node" && scene.focus.id === r.name;
      set(box, "class", `region${lost ? " lost" : ""}${chosen ? " chosen" : ""}${focused ? " focused" : ""}`);
      for (const [side, value] of [["x", r.x0], ["y", r.y0], ["width", r.x1 - r.x0], ["height", r.y1 - r.y0]] as const) set(box, side, value);
      const title = lost ? isLost(r.name) : r.name;
      // The narrow layout has no room next to the links, so each name lists the round-trip times to the regions above.
      const far = narrow ? regions.slice(0, i).map((s, j) => to(s.name, ms(trips.get(r.name)?.[j] ?? 0))) : [];
      const beside = regions.filter((s) => s.x0 > r.x0 && s.y0 - 18 < r.y0 && s.y1 > r.y0 - 18).map((s) => s.x0);
      while (far.length && textWidth([title, ...far].join(", "), FONT, true) > Math.min(scene.width, ...beside) - r.x0 - 6) far.pop();
      for (const s of regions.slice(0, far.length)) labeled.add(`${s.name} ${r.name}`);
      const text = [title, ...far].join(", ");
      set(name, "class", `t-s t-b halo${lost ? " t-fault" : ""}`);
      moveTo(name, r.x0, r.y0 - 5);
      setText(name, text);
      taken.push({ x0: r.x0, y0: r.y0 - 16, x1: r.x0 + textWidth(text, FONT, true), y1: r.y0 });
    });
    this.bounds.sweep();
    this.names.sweep();
    this.labelRoundTrips(plan, trips, this.lines.filter((l) => !labeled.has(`${l.from} ${l.to}`)), scene.width, taken);
    this.trips.sweep();
  }

  /** Labels each link with its round-trip time, where there is room. */
  private labelRoundTrips(plan: Plan, trips: ReadonlyMap<string, readonly number[]>, lines: readonly RegionLine[], width: number, taken: Box[]): void {
    const regions = plan.regions ?? [], links: { d: number; trip: number }[] = [];
    for (const { from, to, a, b } of lines) {
      const trip = trips.get(from)?.[regions.findIndex((r) => r.name === to)] ?? 0, text = ms(trip), w = textWidth(text, FONT) + 6;
      links.push({ d: distance(regions, from, to), trip });
      const spot = [0.5, 0.35, 0.65, 0.2, 0.8].map((k): Box => {
        const x = a.x + (b.x - a.x) * k, y = a.y + (b.y - a.y) * k;
        return { x0: x - w / 2, y0: y - 19, x1: x + w / 2, y1: y - 4 };
      }).find((box) => outsideBy(box, width, plan.height) === 0 && [...taken, ...regions].every((t) => overlap(t, box) === 0));
      const label = this.trips.take(`${from} ${to}`).root;
      show(label, spot !== undefined);
      if (!spot) continue;
      moveTo(label, (spot.x0 + spot.x1) / 2, spot.y1 - 3);
      setText(label, text);
      taken.push(spot);
    }
    // Add "not to scale" if a slower link is drawn clearly shorter than a faster one.
    const misleads = links.some((a) => links.some((b) => a.trip > b.trip * 1.3 && a.d * 1.15 < b.d)), w = textWidth(Words.notToScale, FONT) + 6;
    const corner = [[width - w - 4, plan.height - 18], [4, plan.height - 18], [width - w - 4, 4], [4, 4]].map(([x = 0, y = 0]): Box => ({ x0: x, y0: y, x1: x + w, y1: y + 15 }))
      .find((box) => [...taken, ...regions].every((t) => overlap(t, box) === 0));
    if (!misleads || !corner) return;
    const label = this.trips.take("").root;
    show(label, true);
    moveTo(label, (corner.x0 + corner.x1) / 2, corner.y1 - 4);
    setText(label, Words.notToScale);
    taken.push(corner);
  }
}

function distance(regions: NonNullable<Plan["regions"]>, from: string, to: string): number {
  const [a, b] = [from, to].map((name) => regions.find((r) => r.name === name));
  return a && b ? Math.hypot(a.x0 + a.x1 - b.x0 - b.x1, a.y0 + a.y1 - b.y0 - b.y1) / 2 : 0;
}

const isLink = (r: Scene["chosen"], a: string, b: string): boolean => r?.kind === "link" && ((r.from === a && r.to === b) || (r.from === b && r.to === a));

const ms = (us: number): string => `${us < 10_000 ? Math.round(us / 100) / 10 : Math.round(us / 1000)} ms`;

/** The line between the borders of two regions. */
function lineBetween(r: Box & { name: string }, s: Box & { name: string }): RegionLine {
  const [ax, ay, bx, by] = [(r.x0 + r.x1) / 2, (r.y0 + r.y1) / 2, (s.x0 + s.x1) / 2, (s.y0 + s.y1) / 2];
  const edge = (box: Box, dx: number, dy: number): number => Math.min((box.x1 - box.x0) / 2 / (Math.abs(dx) || 1e-6), (box.y1 - box.y0) / 2 / (Math.abs(dy) || 1e-6));
  const dx = bx - ax, dy = by - ay, from = Math.min(1, edge(r, dx, dy)), to = Math.min(1, edge(s, dx, dy));
  // A link stops 3 px short of its endpoint, and the negative radius cancels that.
  const end = (id: string, x: number, y: number): Place => ({ id, x, y, r: -3, outside: false, away: { x: 0, y: 1 } });
  return { from: r.name, to: s.name, a: end(r.name, ax + dx * from, ay + dy * from), b: end(s.name, bx - dx * to, by - dy * to) };
}
