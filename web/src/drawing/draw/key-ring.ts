// Draws the hash ring: nodes inside it, their tokens as ticks, and keys as dots. A key belongs to the next token clockwise.

import { toneClass } from "./ink";
import { textWidth } from "./measure";
import { isOutside, place, visitors, type Ground, type Place, type Plan } from "./places";
import { outsideBy, overlap, type Box } from "./room";
import type { Scene } from "../../model/view/scene";
import { Keyed, make, moveTo, r1, set, setText } from "./svg";

const FULL_TURN = 1_000_000;
const FONT = 11.5;
/** Up to this many tokens, each is labeled with its node's number. */
const MAX_LABELED_TOKENS = 40;
/** Up to this many keys, each is labeled with its name if there is room. */
const MAX_LABELED_KEYS = 16;

/** The layout for nodes that have tokens; undefined if none does. */
export function ringPlan(g: Ground): Plan | undefined {
  const first = g.nodes.find((n) => n.places?.length);
  if (!first) return undefined;
  // A node that has just joined has no tokens yet, but is placed with the others of its role.
  const placed = g.nodes.filter((n) => n.places?.length || n.role === first.role);
  const height = g.height ?? (g.narrow ? 400 : 396), rim = g.narrow ? Math.min(136, g.width / 2 - 34, (height - 96) / 2) : height / 2 - 30;
  const cx = g.width / 2, cy = g.narrow ? height - rim - 30 : height / 2 + 2, places = new Map<string, Place>();
  const r = (g.narrow ? 17 : 21) - (placed.length > 4 ? 4 : 0), within = Math.min(rim * 0.58, rim - r - (g.narrow ? 46 : 54));
  // With many nodes or a short diagram, move them toward the rim so that they don't overlap.
  const many = placed.length > 6 || within * Math.sin(Math.PI / Math.max(2, placed.length)) < r + 3, inner = many ? Math.min(rim * 0.8, rim - r - 7) : within;
  placed.forEach((n, i) => {
    const a = placed.length === 1 ? 0 : angleOf(i / placed.length), x = Math.cos(a), y = Math.sin(a), out = placed.length === 1 ? 0 : inner;
    places.set(n.id, place(n, cx + x * out, cy + y * out, r, many ? { x: -x, y: -y } : { x: 0, y: 1 }));
  });
  const others = g.nodes.filter((n) => !placed.includes(n)), outside = others.filter((n) => isOutside(g.decl, n));
  const middle = others.filter((n) => !outside.includes(n));
  middle.forEach((n, i) => places.set(n.id, place(n, cx + (i - (middle.length - 1) / 2) * (2 * r + 14), cy, r, { x: 0, y: 1 })));
  visitors(g, outside, places);
  return { places, pairs: [], height, words: many ? "around" : "below", ring: { cx, cy, rx: rim, ry: rim } };
}

/** Converts a fraction of a turn from the top to an angle. */
const angleOf = (position: number): number => (position - 0.25) * 2 * Math.PI;

class Ticks {
  readonly root = make("path", "", { fill: "none" });
}

class Dot {
  readonly root = make("circle", "", { r: 3.5, fill: "var(--ql-ink)", stroke: "var(--ql-paper)" });
}

class Label {
  readonly root = make("text", "t-s halo");
}

export class KeyRing {
  /** Drawn on top of the ring. */
  readonly root = make("g");
  private readonly under = make("g");
  private readonly over = make("g");
  private readonly labelLayer = make("g");
  /** The ranges that the selected node owns. */
  private readonly ownedRanges = new Keyed(this.under, () => new Ticks());
  private readonly ticks = new Keyed(this.over, () => new Ticks());
  private readonly dots = new Keyed(this.over, () => new Dot());
  private readonly labels = new Keyed(this.labelLayer, () => new Label());

  constructor() {
    this.root.append(this.under, this.over, this.labelLayer);
  }

  /** taken: the boxes occupied by nodes and labels. New labels are added to it. */
  draw(scene: Scene, plan: Plan, taken: Box[]): void {
    const ring = plan.ring, nodes = ring ? scene.frame.nodes.filter((n) => n.places?.length) : [];
    const at = (position: number, r: number): string => (ring ? `${r1(ring.cx + r * Math.cos(angleOf(position / FULL_TURN)))} ${r1(ring.cy + r * Math.sin(angleOf(position / FULL_TURN)))}` : "");
    const all = nodes.flatMap((n) => n.places ?? []).sort((a, b) => a - b), keys = new Map(nodes.flatMap((n) => n.keys ?? []));
    for (const n of ring ? nodes : []) {
      const chosen = [scene.chosen, scene.focus].some((c) => c?.kind === "node" && c.id === n.id), r = ring?.rx ?? 0;
      const ticks = this.ticks.take(n.id).root, tone = toneClass(scene.decl, "circle", n.epoch);
      set(ticks, "class", tone.trim() || undefined);
      set(ticks, "stroke", chosen ? "var(--ql-accent)" : "var(--tone, var(--ql-ink))");
      set(ticks, "stroke-width", all.length > MAX_LABELED_TOKENS ? 1 : 1.75);
      set(ticks, "d", (n.places ?? []).map((p) => `M${at(p, r - 6)}L${at(p, r + 6)}`).join(""));
      if (chosen) {
        const own = this.ownedRanges.take(n.id).root;
        set(own, "stroke", "var(--ql-accent)");
        set(own, "stroke-width", 5);
        set(own, "d", (n.places ?? []).map((p) => rangeArc(all, p, r, at)).join(""));
      }
      if (all.length <= MAX_LABELED_TOKENS) for (const p of n.places ?? []) this.drawLabel(`${n.id} ${p}`, p, 17, n.id.slice(1), chosen ? "halo t-s t-acc t-b" : "halo t-s t-dim", scene, plan, taken);
    }
    for (const [name, p] of keys) {
      const [x = "0", y = "0"] = at(p, ring?.rx ?? 0).split(" "), dot = this.dots.take(name).root;
      set(dot, "cx", x);
      set(dot, "cy", y);
      if (keys.size <= MAX_LABELED_KEYS) this.drawLabel(`=${name}`, p, all.length <= MAX_LABELED_TOKENS ? 30 : 15, name, "t-s t-b halo", scene, plan, taken);
    }
    for (const marks of [this.ownedRanges, this.ticks, this.dots, this.labels]) marks.sweep();
  }

  /** Draws a label outside the ring, unless that spot is occupied. */
  private drawLabel(key: string, position: number, beyond: number, text: string, cls: string, scene: Scene, plan: Plan, taken: Box[]): void {
    const ring = plan.ring;
    if (!ring) return;
    const a = angleOf(position / FULL_TURN), c = Math.cos(a), w = textWidth(text, FONT, true), x = ring.cx + (ring.rx + beyond) * c, y = ring.cy + (ring.rx + beyond) * Math.sin(a) + 4;
    const x0 = x - (w * (1 - c)) / 2, box = { x0, y0: y - 10, x1: x0 + w, y1: y + 2 };
    if (outsideBy(box, scene.width, plan.height) > 0 || taken.some((t) => overlap(t, box) > 0)) return;
    const label = this.labels.take(key).root;
    set(label, "class", cls);
    moveTo(label, x0, y);
    setText(label, text);
    taken.push(box);
  }
}

/** The arc from the previous token to token p. */
function rangeArc(all: readonly number[], p: number, r: number, at: (position: number, r: number) => string): string {
  const before = all[all.indexOf(p) - 1] ?? (all.at(-1) ?? p) - FULL_TURN, wide = p - before > FULL_TURN / 2 ? 1 : 0;
  return p - before >= FULL_TURN ? "" : `M${at(before, r)}A${r1(r)} ${r1(r)} 0 ${wide} 1 ${at(p, r)}`;
}
