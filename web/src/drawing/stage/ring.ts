// A group drawn as a circle: its nodes as discs, and, if they have tokens, a hash ring with an arc for each owner.

import type { Group } from "../../base/bridge/schema";
import { epochClass } from "../draw/ink";
import { corners, shapePath } from "../draw/shapes";
import { ordinal } from "../../base/words/numbers";
import type { Card } from "./compact";
import { around, center, clamp, overlaps, xy, type Point, type Rect } from "./geometry";
import { flagsText, isDown } from "./nodes";
import { statusStyle, widthOf, type Pen } from "./pen";

const turn = 1_000_000, rankWidth = 25;

/** A ring in a square box. A small one has no labels. */
export class Ring {
  readonly #middle: Point;
  readonly #radius: number;
  readonly #labeled: boolean;
  readonly #hashed: boolean;
  /** How far inside the arcs the discs stand, unless they are on them. */
  readonly #inset: number;
  /** The radius of a disc. */
  readonly disc: number;
  /** Whether each node stands on the ring at its only token. Otherwise the nodes are evenly spaced, inside the ring if it has arcs. */
  readonly #atTokens: boolean;

  constructor(private readonly box: Rect, private readonly cards: readonly Card[]) {
    this.#middle = center(box);
    const tight = box.h < 290 && cards.some((c) => c.compact);
    this.#labeled = tight || box.h > 230;
    this.#inset = tight ? 24 : this.#labeled ? 36 : 21;
    this.#hashed = cards.some((c) => c.tokens);
    this.#radius = Math.min(box.w, box.h) / 2 - (tight ? 34 : this.#labeled ? 44 : 19);
    const full = tight ? 13 : this.#labeled ? 17 : 11.5, tokens = cards.map((c) => c.tokens?.[0] ?? 0).sort((a, b) => a - b);
    const closest = Math.min(...tokens.map((at, i) => (tokens[i + 1] ?? (tokens[0] ?? 0) + turn) - at));
    this.#atTokens = cards.every((c) => c.tokens?.length === 1) && (closest / turn) * 2 * Math.PI * this.#radius > 2 * full + 8;
    this.disc = clamp((Math.PI * this.#orbit) / cards.length - 2, 4, full);
  }

  get #orbit(): number {
    return this.#hashed && !this.#atTokens ? this.#radius - this.#inset : this.#radius;
  }

  #point(at: number, r: number): Point {
    return { x: this.#middle.x + r * Math.sin((at / turn) * 2 * Math.PI), y: this.#middle.y - r * Math.cos((at / turn) * 2 * Math.PI) };
  }

  #angleOf(i: number): number {
    return this.#atTokens ? (this.cards[i]?.tokens?.[0] ?? 0) : (i / this.cards.length) * turn;
  }

  /** The center of the disc of card i. */
  placeOf(i: number): Point {
    return this.#point(this.#angleOf(i), this.#orbit);
  }

  /** A clockwise arc. */
  #arc(from: number, length: number, r: number): string {
    const half = `A${r} ${r} 0 0 1 `;
    return `M${xy(this.#point(from, r))}${half}${xy(this.#point(from + length / 2, r))}${half}${xy(this.#point(from + length, r))}`;
  }

  /** Draws the arcs and the keys with pen, and the labels with top, which is above the links. Returns the room that discs and labels take. */
  draw(pen: Pen, top: Pen, group: Group, flagsOf: (id: string) => readonly string[]): Rect[] {
    const tokens = this.cards.flatMap((card) => (card.tokens ?? []).map((at) => ({ at, card }))).sort((a, b) => a.at - b.at), arcs = new Map<Card, string>();
    tokens.forEach(({ at, card }, i) => {
      const from = i ? (tokens[i - 1]?.at ?? 0) : (tokens.at(-1)?.at ?? 0) - turn, gap = Math.min((at - from) / 4, ((this.#atTokens ? this.disc + 3 : 0.5) / this.#radius / 2 / Math.PI) * turn);
      arcs.set(card, (arcs.get(card) ?? "") + this.#arc(from + gap, at - from - 2 * gap, this.#radius));
    });
    for (const [card, d] of arcs) pen.path(`sg-arc${epochClass(card.ink)}${isDown(flagsOf(card.id)) ? " is-down" : ""}${this.#labeled ? "" : " is-thin"}`, d);
    const taken = this.cards.map((_, i) => around(this.placeOf(i), this.placeOf(i), this.disc * 1.2));
    if (this.#labeled && !this.#hashed) taken.push({ x: this.box.x, y: this.box.y, w: top.text("t-b", this.box.x + 4, this.box.y + 12, group.name, this.box.w / 2 - 30) + 4, h: 16 });
    const label = (style: string, text: string, ...places: [at: number, r: number][]): void => {
      const w = Math.min(170, widthOf(text, style));
      for (const [at, r] of this.#labeled && text ? places : []) {
        const angle = (at / turn) * 2 * Math.PI, edge = Math.abs(Math.sin(angle)) * w / 2 + Math.abs(Math.cos(angle)) * 7, p = this.#point(at, r < 0 ? -r - edge : r + edge);
        const { box } = this, rect = { x: clamp(p.x - w / 2, box.x, box.x + box.w - w), y: clamp(p.y - 6, box.y, box.y + box.h - 12), w, h: 12 };
        if (taken.some((t) => overlaps(t, rect))) continue;
        taken.push(rect);
        top.text(`${style} t-halo`, rect.x, rect.y + 10, text, w + 1);
        return;
      }
    };
    const outside = this.#radius + (this.#atTokens ? this.disc + 4 : 10) + (this.#labeled ? 6 : 1), { selected } = group;
    if (selected) {
      this.#drawWalk(pen, selected.at, group.replicas ?? [], tokens, outside, taken);
      label("t-b t-acc", selected.name ?? "", [selected.at, outside + 8], [selected.at - turn / 40, outside + 2], [selected.at, -(this.#radius - 10)]);
    }
    this.cards.forEach((card, i) => {
      const flags = flagsOf(card.id), text = [flagsText(flags), card.shape !== "circle" && card.status !== "down" && card.status].filter(Boolean).join(", "), inward: [number, number] = [this.#angleOf(i), -(this.#orbit - this.disc * 1.6)];
      label(`t-s ${statusStyle(isDown(flags) ? "down" : card.shape)}`, text, ...(this.#orbit < this.#radius ? [inward] : [[this.#angleOf(i), this.#radius + this.disc * 1.5] as [number, number], inward]));
    });
    for (const key of this.#labeled ? (group.keys ?? []).slice(0, 40) : []) {
      if (key.name === selected?.name) continue;
      pen.circle("sg-cursor", this.#point(key.at, this.#radius + 11), 2.2);
      if ((group.keys?.length ?? 0) <= 12) label("t-xs t-faint", key.name ?? "", [key.at, this.#radius + 17]);
    }
    return taken;
  }

  /** Draws the clockwise walk from a key to its replicas, and numbers them. */
  #drawWalk(pen: Pen, key: number, replicas: readonly string[], tokens: readonly { at: number; card: Card }[], r: number, taken: Rect[]): void {
    const ahead = replicas.map((id) => Math.min(turn, ...tokens.filter((t) => t.card.id === id).map((t) => (t.at - key + turn) % turn)));
    pen.path("sg-walk", `M${xy(this.#point(key, this.#radius + 5))}L${xy(this.#point(key, r))}${this.#arc(key, Math.max(0, ...ahead.filter((d) => d < turn)), r)}`);
    const dot = this.#point(key, r);
    pen.circle("sg-key", dot, this.#labeled ? 4.5 : 3.5);
    taken.push(around(dot, dot, 4));
    replicas.forEach((id, n) => {
      const i = this.cards.findIndex((c) => c.id === id);
      if (i < 0 || !this.#labeled) return;
      // The number stands outside the node's disc, since virtual nodes put tokens too close together to number.
      const angle = (this.#angleOf(i) / turn) * 2 * Math.PI, reach = this.disc * 1.1;
      const clear = Math.min((reach + rankWidth / 2 - 1) / Math.abs(Math.sin(angle)), (reach + 6) / Math.abs(Math.cos(angle)));
      const p = this.#point(this.#angleOf(i), this.#orbit + Math.max(clear, this.#atTokens ? r + 1 - this.#orbit : 0));
      // An outlined ordinal, so that it can't be taken for a callout, which is a number on a filled disc.
      const tag = { x: p.x - rankWidth / 2, y: p.y - 7, w: rankWidth, h: 14 };
      pen.rect("sg-tag", tag, 2);
      pen.text("t-xs", p.x, p.y + 4, ordinal(n + 1), Infinity, "middle");
      taken.push(tag);
    });
  }
}

/** Draws a node of a ring, with the same shapes as the circle layouts. */
export function drawDisc(pen: Pen, card: Card, { w }: Rect, flags: readonly string[]): void {
  const r = w / 2, down = isDown(flags), shape = card.shape && card.shape !== "pill" ? card.shape : "circle";
  const g = pen.group(`n ${shape}${shape === "diamond" || shape === "octagon" ? "" : epochClass(card.ink)}${down ? " crashed" : ""}`, r, r);
  g.path("s", shapePath(shape, r));
  if (down) g.path("x", corners(r * 1.1));
  // A system's machine goes without its part's name.
  const id = card.anonymous ? card.title : card.id.replace(/.*\./, "");
  if (widthOf(id, "t-b") <= w + 3) g.text("id smallest", 0, 0.5, id);
}
