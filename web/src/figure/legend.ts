// The legend: each symbol, drawn as in the figure, with its meaning. Entries are collected from one moment or from a whole run. Names and
// meanings come from the protocol's declaration.

import type { Cell, Decl, Frame, Intent, LinkFrame, Mark, NodeFrame } from "../base/bridge/schema";
import { glyph } from "../drawing/draw/glyphs";
import { epochClass, shapeOf, toneClass } from "../drawing/draw/ink";
import { LinkMark } from "../drawing/draw/link";
import { NodeMark } from "../drawing/draw/node";
import type { Place } from "../drawing/draw/places";
import { make } from "../drawing/draw/svg";
import { cells, colour, flags, intents, links, thick, Words } from "../base/words/marks";

export interface LegendEntry {
  /** Identifies the symbol across all figures of a protocol. */
  readonly key: string;
  readonly drawn: SVGSVGElement;
  /** The symbol's label in the diagram; "" if it has none. */
  readonly name: string;
  readonly says: string;
}

/** In display order. */
const groups = ["node", "flag", "timer", "colour", "cell", "link", "message", "time"] as const;
type Group = (typeof groups)[number];

const keyOf = (group: Group, which: string): string => `${group} ${which}`;

type NodeSummary = Pick<NodeFrame, "status" | "role" | "epoch" | "flags">;

export class Legend {
  readonly #entries = new Map<string, LegendEntry>();
  /** Message kinds by intent. Kinds with the same intent share a symbol. */
  readonly #kinds = new Map<Intent, Set<string>>();

  constructor(private readonly decl: Decl) {}

  get signs(): LegendEntry[] {
    for (const [intent, kinds] of this.#kinds) this.#messages(intent, [...kinds]);
    const place = ({ key }: LegendEntry): number => groups.findIndex((g) => key.startsWith(g));
    return [...this.#entries.values()].sort((a, b) => place(a) - place(b));
  }

  frame({ nodes, links: ways = [], stage }: Frame): void {
    for (const node of nodes) {
      this.node(node);
      if (node.timers?.some((t) => t.due > t.set) && !node.flags?.includes("crashed")) this.#add("timer", "", "", Words.timer, () => sampleNode({ timers: [{ name: "", set: 0, due: 10 }] }));
      // A diagram has no squares beside its nodes, and has its own legend for entries.
      if (!stage?.rows) for (const cell of node.cells ?? []) this.#cell(cell);
    }
    for (const { state } of ways) this.#add("link", state, "", links[state], () => link(state));
  }

  node({ status, role, epoch, flags: held = [] }: NodeSummary): void {
    const { decl } = this, shape = shapeOf(decl, status, role);
    for (const flag of held) if (flags[flag]) this.#add("flag", flag, flag, flags[flag], () => sampleNode({ flags: [flag] }));
    if (held.includes("crashed")) return;
    const is = decl.statuses.find((s) => s.name === status), as = decl.roles.find((r) => r.name === role);
    // A client looks the same in every status.
    if (shape === "pill") this.#add("node", role, role, as?.help, () => glyph(shape, { r: 9 }));
    else if (is) this.#add("node", status, is.label ?? status, is.means, () => glyph(shape, { r: 9 }));
    const tone = toneClass(decl, shape, epoch);
    if (tone && epoch) this.#add("colour", "", "", colour(decl.epoch ?? ""), () => colours(epoch));
  }

  message(kind: string, intent: Intent): void {
    const kinds = this.#kinds.get(intent);
    if (kinds) kinds.add(kind);
    else this.#kinds.set(intent, new Set([kind]));
  }

  #messages(intent: Intent, kinds: readonly string[]): void {
    const [only = "", ...others] = kinds, means = others.length ? undefined : this.decl.kinds.find((k) => k.name === only && k.intent === intent)?.means;
    this.#add("message", intent, kinds.join(", "), means ?? intents[intent], () => glyph(intent));
  }

  /** Adds the entries for a space-time diagram. */
  time(): void {
    this.#add("time", "", "", Words.line, () => lines(false));
    const leader = this.decl.statuses.find((s) => s.shape === "double" && this.#entries.has(keyOf("node", s.name)));
    if (leader) this.#add("time", "thick", "", thick(leader.label ?? leader.name), () => lines(true));
  }

  #cell({ mark = "", epoch }: Cell): void {
    const meanings: Partial<Record<Mark, string>> = cells, meaning = meanings[mark]; // the others are for stages, which have a legend
    if (meaning) this.#add("cell", mark, "", meaning, () => square(mark || "plain", this.decl.epoch ? epochClass(epoch) : ""));
  }

  #add(group: Group, which: string, name: string, says: string | undefined, draw: () => SVGSVGElement): void {
    const key = keyOf(group, which);
    if (says && !this.#entries.has(key)) this.#entries.set(key, { key, drawn: draw(), name, says });
  }
}

const halfSize = 14;

function swatch(...marks: Element[]): SVGSVGElement {
  const svg = make("svg", "ql-glyph", { width: 2 * halfSize, height: 2 * halfSize, viewBox: `${-halfSize} ${-halfSize} ${2 * halfSize} ${2 * halfSize}`, "aria-hidden": "true" });
  svg.append(...marks);
  return svg;
}

const spot = (x: number, r: number): Place => ({ id: "", x, y: 0, r, outside: false, away: { x: 0, y: 1 } });

/** A sample node with the given properties. */
function sampleNode(about: Partial<NodeFrame>): SVGSVGElement {
  const mark = new NodeMark(), r = about.timers ? 5 : 8;
  mark.draw({ place: spot(0, r), node: { id: "", role: "", status: "", ...about }, shape: "circle", tone: "", t: 3, chosen: false, focused: false, changed: false });
  return swatch(mark.root);
}

function link(state: LinkFrame["state"]): SVGSVGElement {
  const mark = new LinkMark();
  mark.draw({ a: spot(-halfSize, 0), b: spot(halfSize, 0), there: state, back: state, chosen: false, focused: false });
  return swatch(mark.root);
}

function square(mark: string, tone: string): SVGSVGElement {
  const g = make("g", `n${tone}`);
  g.append(make("rect", `cell ${mark}${tone}`, { x: -5, y: -5, width: 10, height: 10 }));
  return swatch(g);
}

/** Sample nodes in two consecutive epochs. */
function colours(epoch: number): SVGSVGElement {
  return swatch(...[epoch, epoch + 1].map((e, i) => {
    const g = make("g", `n${epochClass(e)}`);
    g.append(make("circle", "s", { cx: i ? 6 : -6, r: 5 }));
    return g;
  }));
}

/** Two sample lines of a space-time diagram, either with a message between them or with one drawn thick as the leader's. */
function lines(thick: boolean): SVGSVGElement {
  const life = (y: number, shape: string): SVGElement => make("path", `n life ${shape}`, { d: `M${-halfSize} ${y}H${halfSize}` });
  if (thick) return swatch(life(-5, "double"), life(7, "circle"));
  return swatch(life(-8, "circle"), life(8, "circle"), make("path", "msg", { d: "M-7 -8L4 5M1 4.5L5 7L4.5 2Z" }));
}
