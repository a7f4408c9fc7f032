// Resolves a frame's links to paths on the stage, adds the network's faults to them, and finds the path that a message takes.

import type { Card, Frame, LinkFrame, Stage, StageLink } from "../../base/bridge/schema";
import { timed } from "../../base/words/numbers";
import type { Box, Layout } from "./box";
import { lineOf } from "./card";
import { center, legsOf, onLeg, type Leg, type Point } from "./geometry";
import { diagram } from "./graph-loader";
import { isDown, nodeOf } from "./nodes";
import { isMember, type RouteEnd, type Router } from "./router";
import type { Wire } from "./wire";

/** The most faults to draw on links that the stage doesn't otherwise show. */
const maxExtraWires = 24;

const cardId = (end: string): string => end.split("#", 1)[0] ?? "";

export class Wiring {
  readonly wires: Wire[] = [];
  readonly #cards = new Map<string, Card>();
  readonly #links: readonly StageLink[];
  readonly #facets: readonly Card[];
  readonly #clients: ReadonlySet<string>;
  readonly #faults = new Map<string, LinkFrame>();
  readonly #paths = new Map<string, Leg[] | undefined>();

  constructor(stage: Stage, frame: Frame, private readonly layout: Layout, private readonly router: Router, private readonly detailed: boolean) {
    for (const c of stage.cards) for (const card of [c, ...(c.parts ?? [])]) this.#cards.set(card.id, card);
    for (const l of frame.links ?? []) for (const key of [`${l.from} ${l.to}`, `${l.to} ${l.from}`]) if (this.#faults.get(key)?.state !== "cut") this.#faults.set(key, l);
    this.#links = stage.links ?? [];
    this.#facets = stage.cards.filter((c) => c.sends ?? c.receives);
    this.#clients = new Set(frame.nodes.filter((n) => n.outside).map((n) => n.id));
    const down = new Set(frame.nodes.filter((n) => isDown(n.flags ?? [])).map((n) => n.id)), drawn = new Set<string>(), joined = new Set<string>();
    const add = (link: StageLink, extra = false): void => {
      const fault = detailed ? this.#faults.get(`${nodeOf(link.from)} ${nodeOf(link.to)}`) : undefined;
      // A link with a fault goes all the way to its node, even inside a ring.
      const whole = (fault || link.state === "failing") && [link.from, link.to].some((end) => this.#box(end)?.kind === "disc"), [a, b] = whole ? [link.from, link.to] : this.#visibleEnds(link.from, link.to);
      const from = nodeOf(a), to = nodeOf(b), key = `${a} ${b}`;
      const points = drawn.has(key) || (link.kind === "peer" && drawn.has(`${b} ${a}`)) ? undefined : this.#points(a, b, link.kind === "peer");
      if (!points) return;
      drawn.add(key);
      joined.add(`${from} ${to}`).add(`${to} ${from}`);
      const state = fault?.state ?? (link.state !== "failing" && (down.has(from) || down.has(to)) ? "idle" : link.state === "quiet" ? undefined : link.state);
      this.wires.push({ link, legs: legsOf(points), from, to, state, extra, inRing: [a, b].some((end) => this.#box(end)?.kind === "disc"), label: fault ? fault.says && timed(fault.says) : state === "idle" && link.state !== "idle" ? undefined : link.label });
    };
    for (const link of this.#links) {
      if (link.state === "quiet") continue;
      // A link from a group to itself joins each of its cards to the next.
      const members = link.from === link.to ? stage.cards.filter((c) => nodeOf(c.id) && this.#box(c.id)?.kind === "card" && this.#box(c.id)?.parent === link.from) : [];
      members.slice(1).forEach((c, i) => add({ ...link, from: members[i]?.id ?? "", to: c.id }));
      add(link);
    }
    // A fault between two nodes that talk gets a wire of its own if theirs is quiet or goes to a whole group.
    const limit = this.wires.length + maxExtraWires;
    for (const { from, to } of detailed ? (frame.links ?? []) : []) {
      const link = this.wires.length < limit && !joined.has(`${from} ${to}`) ? (this.#covering(from, to) ?? this.#between(from, to)) : undefined;
      if (!link || (link.kind === "control" && (link.state === "quiet" || layout.narrow))) continue;
      const forward = this.#covers(link.from, from) && this.#covers(link.to, to);
      add({ from: forward ? from : to, to: forward ? to : from, kind: link.kind }, true);
    }
    // The servers of a large circle are all joined, so that any link can be selected.
    const servers = frame.nodes.filter((n) => !n.outside && this.#box(n.id)?.large).map((n) => n.id);
    servers.forEach((from, i) => servers.slice(i + 1).forEach((to) => joined.has(`${from} ${to}`) || add({ from, to, kind: "peer" }, true)));
  }

  #box(end: string): Box | undefined {
    return this.layout.boxes.get(cardId(end)) ?? this.layout.boxes.get(nodeOf(end));
  }

  #covers(end: string, node: string): boolean {
    return nodeOf(end) === node || this.#box(node)?.parent === end;
  }

  /** The declared link that carries messages between two nodes. One between the nodes themselves takes precedence. */
  #covering(a: string, b: string): StageLink | undefined {
    const all = this.#links.filter((l) => (this.#covers(l.from, a) && this.#covers(l.to, b)) || (this.#covers(l.from, b) && this.#covers(l.to, a)));
    return all.find((l) => nodeOf(l.from) && nodeOf(l.to)) ?? all.find((l) => l.state !== "quiet") ?? all[0];
  }

  /** In a diagram, any two servers may talk. */
  #between(from: string, to: string): StageLink | undefined {
    return this.layout.rows && !this.#clients.has(from) && !this.#clients.has(to) ? { from, to, kind: "peer" } : undefined;
  }

  /** The ends at which a link is drawn. One that leaves a crowd or a ring ends at the group. */
  #visibleEnds(from: string, to: string): [string, string] {
    const fold = (end: string, other: string): string => {
      const box = this.#box(end), within = box?.parent !== undefined && box.parent === this.#box(other)?.parent;
      return box && isMember(box) && !within ? (box.parent ?? end) : this.detailed ? end : nodeOf(end) || end;
    };
    return [fold(from, to), fold(to, from)];
  }

  #routeEnd(end: string, box: Box): RouteEnd {
    const [id = "", line] = end.split("#"), card = this.#cards.get(id), y = card && line !== undefined && box.kind === "card" ? lineOf(card, line, id === this.layout.axis, box.w)?.y : undefined;
    // Links meet a ring at its circle, not at the corners of its box.
    const inset = box.kind === "ring" ? (box.w - box.h) / 2 + 6 : 0;
    return { box: inset > 6 ? { ...box, x: box.x + inset, w: box.w - 2 * inset } : box, y: y === undefined ? undefined : box.y + y };
  }

  /** The corners of the path between two ends. Inside a crowd or a ring, it goes straight to its node. */
  #points(from: string, to: string, peer: boolean): Point[] | undefined {
    const a = this.#box(from), b = this.#box(to);
    if (!a || !b || a === b) return undefined;
    if (!isMember(a) && !isMember(b)) return this.router.route(this.#routeEnd(from, a), this.#routeEnd(to, b), peer);
    const [outA, outB] = this.#visibleEnds(from, to), middle = outA === from && outB === to ? (a.large && b.large ? (diagram?.detour(this.layout, a, b).slice(1, -1) ?? []) : []) : (this.#points(outA, outB, peer) ?? []);
    const points = [...(isMember(a) ? [center(a)] : []), ...middle, ...(isMember(b) ? [center(b)] : [])], legs = legsOf(points), first = legs[0], last = legs.at(-1);
    if (!first || !last) return undefined;
    if (a.kind === "disc") points[0] = onLeg(first, a.w / 2 + (a.large ? 9 : 2));
    if (b.kind === "disc") points[legs.length] = onLeg(last, last.length - b.w / 2 - (b.large ? 9 : 2));
    return points;
  }

  /** The path of a message from one node to another. Its kind decides between the cards of a node that has two. */
  path(from: string, to: string, kind = ""): Leg[] | undefined {
    const facet = (node: string, list: "sends" | "receives"): string => this.#facets.find((c) => nodeOf(c.id) === node && c[list]?.includes(kind))?.id ?? node;
    const a = facet(from, "sends"), b = facet(to, "receives"), key = `${a} ${b}`;
    if (!this.#paths.has(key)) this.#paths.set(key, a === from && b === to ? this.#findPath(from, to) : this.#facetPath(a, b, a === from));
    return this.#paths.get(key);
  }

  /** Requests and replies share a route, which starts at the node's second card. */
  #facetPath(from: string, to: string, backward: boolean): Leg[] | undefined {
    const points = backward ? this.#points(to, from, false) : this.#points(from, to, false);
    return points && legsOf(backward ? [...points].reverse() : points);
  }

  #findPath(from: string, to: string): Leg[] | undefined {
    const link = this.#covering(from, to), backward = link !== undefined && !(this.#covers(link.from, from) && this.#covers(link.to, to));
    const [first, second] = backward ? [to, from] : [from, to], own = (end: string | undefined, node: string): string => (end && nodeOf(end) ? end : node);
    const points = this.#points(own(link?.from, first), own(link?.to, second), link?.kind === "peer");
    return points && legsOf(backward ? [...points].reverse() : points);
  }

  /** Whether a node is drawn as a dot or as a disc in a system's box, which a message's glyph would hide. */
  isDot(node: string): boolean {
    const box = this.#box(node);
    return box?.kind === "dot" || (box?.kind === "disc" && this.#box(box.parent ?? "")?.kind === "crowd");
  }

  /** The pairs of nodes that a declared link connects, and in a diagram all pairs of servers. It is empty on a stage too large to cut by hand. */
  pairs(all: readonly string[]): [string, string][] {
    // A line across a circle divides its servers. The clients around it stay connected to all of them.
    const nodes = all.filter((id) => !(this.#clients.has(id) && this.#box(id)?.large));
    return nodes.length > 24 ? [] : nodes.flatMap((a, i) => nodes.slice(i + 1).filter((b) => this.#covering(a, b) ?? this.#between(a, b)).map((b): [string, string] => [a, b]));
  }

  /** The wire on which a message between two nodes is drawn, if it is visible. */
  wireOf(a: string, b: string): Wire | undefined {
    const reaches = (end: string, node: string): boolean => this.#covers(end, node) || (this.#box(end)?.parent === this.#box(node)?.parent && [end, node].every((id) => this.#box(id)?.kind === "tile"));
    return this.wires.find(({ link: l }) => (reaches(l.from, a) && reaches(l.to, b)) || (reaches(l.from, b) && reaches(l.to, a)));
  }
}
