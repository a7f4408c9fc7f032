// Crowds: roles with many nodes. A crowd is drawn as a single node with a count per status until the reader expands it. If it is too large
// for the diagram, it stays collapsed there and its members appear in a grid below.

import type { NodeFrame, RoleDecl, RunEvent } from "../base/bridge/schema";
import { h, setText } from "../base/dom/dom";
import { labelOf } from "../drawing/draw/index";
import type { Flying } from "../model/engine/run-items";
import type { Message } from "../model/engine/message-path";
import { RunModel } from "../model/engine/run";
import * as Say from "../base/words/bulk-traffic";
import type { View } from "../model/view/view";

/** The members of each collapsed crowd, by the crowd's ID. */
export type Members = ReadonlyMap<string, readonly string[]>;

/** How many nodes of one role fit in the diagram, on narrow and on wide screens. */
const maxNodesNarrow = 16, maxNodesWide = 40;

export class Crowds {
  readonly element = h("span", { class: "crowds" });
  /** The crowds that are currently collapsed. */
  members: Members = new Map();
  /** Maps each of their members to its crowd. */
  of: ReadonlyMap<string, string> = new Map();
  /** The members of expanded crowds that are too large for the diagram, by role. */
  below: ReadonlyMap<string, readonly NodeFrame[]> = new Map();
  /** Cached because several parts ask for the same view. */
  #cached: { readonly of: View; readonly is: View } | undefined;
  readonly #expanded = new Set<string>();
  readonly #buttons = new Map<string, HTMLElement>();

  constructor(private readonly changed: () => void) {}

  /** The view with each crowd collapsed into one node. */
  gather(view: View): View {
    if (this.#cached?.of !== view) this.#cached = { of: view, is: this.#collapse(view) };
    return this.#cached.is;
  }

  #collapse(view: View): View {
    const members = new Map<string, string[]>(), of = new Map<string, string>(), below = new Map<string, NodeFrame[]>(), nodes: NodeFrame[] = [];
    for (const role of view.decl.roles) {
      const all = view.frame.nodes.filter((n) => n.role === role.name);
      if (!role.crowd || all.length < role.crowd) continue;
      this.#button(role, all.length);
      if (this.#expanded.has(role.name)) {
        if (all.length <= (view.narrow ? maxNodesNarrow : maxNodesWide)) continue;
        below.set(role.name, all);
      }
      const short = `${role.letter}×${all.length}`, id = members.has(short) ? role.name : short;
      members.set(id, all.map((n) => n.id));
      for (const n of all) of.set(n.id, id);
    }
    [this.members, this.of, this.below] = [members, of, below];
    if (!members.size) return view;
    for (const n of view.frame.nodes) {
      const id = of.get(n.id);
      if (!id) nodes.push(n);
      else if (members.get(id)?.[0] === n.id) nodes.push(crowdNode(id, view.frame.nodes.filter((m) => of.get(m.id) === id), view));
    }
    const links = (view.frame.links ?? []).filter((l) => !of.has(l.from) && !of.has(l.to));
    return { ...view, frame: { ...view.frame, nodes, links }, nodes: new Set(nodes.map((n) => n.id)) };
  }

  /** Like gather, but messages also travel between crowds instead of their members. */
  between(view: View): View {
    const gathered = this.gather(view);
    return gathered === view ? view : { ...gathered, run: new CollapsedRun(view.run, this.of) };
  }

  /** Toggles the crowd with this ID. Returns false if the ID is not a crowd's. */
  open(id: string, view: View): boolean {
    const first = this.members.get(id)?.[0], role = view.frame.nodes.find((n) => n.id === first)?.role;
    if (role) this.#toggle(role);
    return role !== undefined;
  }

  #toggle(role: string): void {
    if (!this.#expanded.delete(role)) this.#expanded.add(role);
    this.changed();
  }

  #button({ name }: RoleDecl, n: number): void {
    let button = this.#buttons.get(name);
    if (!button) {
      button = h("button", { type: "button", class: "ql-b quiet", click: () => this.#toggle(name) });
      this.#buttons.set(name, button);
      this.element.append(button);
    }
    setText(button, this.#expanded.has(name) ? Say.asOne(n) : Say.oneByOne(n, name));
  }
}

/** The node that represents a crowd. It has the most common status, and its summary counts each status. */
function crowdNode(id: string, all: readonly NodeFrame[], { decl }: View): NodeFrame {
  const counts = new Map<string, number>(), [first] = all as [NodeFrame];
  for (const n of all) {
    const is = n.flags?.includes("crashed") ? "crashed" : n.status;
    counts.set(is, (counts.get(is) ?? 0) + 1);
  }
  const [commonest = ["", 0], ...others] = [...counts].sort((a, b) => b[1] - a[1]);
  const { role, outside, tier, place } = first;
  return {
    id, role, status: commonest[0] === "crashed" ? "" : commonest[0], tally: [commonest, ...others].map(([is, n]) => `${labelOf(decl.statuses, is)}: ${n}`).join(", "),
    ...(commonest[0] === "crashed" && { flags: ["crashed"] }), ...(outside && { outside }), ...(tier !== undefined && { tier }), ...(place !== undefined && { place }),
  };
}

/** A view of a run in which messages travel between crowds. */
class CollapsedRun extends RunModel {
  constructor(private readonly run: RunModel, private readonly of: ReadonlyMap<string, string>) {
    super();
  }

  override get itself(): RunModel {
    return this.run;
  }

  override flying(k: number, t: number, chosen?: string): Flying[] {
    const of = (id: string): string => this.of.get(id) ?? id;
    return this.run.flying(k, t, chosen).map((f) => ({ ...f, from: of(f.from), to: of(f.to) })).filter((f) => f.from !== f.to);
  }

  override event(k: number): RunEvent | undefined {
    return this.run.event(k);
  }

  override message(m: string): Message | undefined {
    return this.run.message(m);
  }
}
