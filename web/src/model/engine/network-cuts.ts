// Derives the periods in which the network was partitioned from a run's actions.

import type { Cut } from "./run-items";
import type { RunModel } from "./run";
import { value, words } from "../../base/syntax/scenario-lines";
import * as Say from "../../base/words/player";

/** The links that one action cut, and its label. "n1 n2" is the link from n1 to n2. */
interface CutAction {
  name: string;
  ways: readonly string[];
}

class Network {
  readonly #cut = new Set<string>();
  #actions: CutAction[] = [];

  /** Describes the cuts that are in effect and not superseded by later ones, and any links of theirs that have healed. */
  get label(): string {
    const shown = this.#actions.filter((d, i) => d.ways.some((w) => this.#cut.has(w) && !this.#actions.slice(i + 1).some((later) => later.ways.includes(w))));
    const healed = new Set(shown.flatMap((d) => d.ways).filter((w) => !this.#cut.has(w)).map((w) => w.split(" ").sort().join(" – ")));
    return [...shown.map((d) => d.name), ...[...healed].map((pair) => Say.butNot(pair))].join(", ");
  }

  /** Applies an action line to a network of these nodes. */
  act(line: string, nodes: readonly string[]): void {
    const all = words(line), [verb, a = "", b = ""] = all;
    if (verb === "cut") {
      const both = value(all, "both") === "true";
      this.#addCut(`${a} ${both ? "–" : "→"} ${b}`, both ? [`${a} ${b}`, `${b} ${a}`] : [`${a} ${b}`]);
    } else if (verb === "partition") {
      const sides = line.slice(verb.length).split("|").map((s) => s.trim().split(/\s+/));
      // A partition restores all links within each side.
      for (const side of sides) for (const x of side) for (const y of side) this.#cut.delete(`${x} ${y}`);
      this.#addCut(sides.map((s) => s.join(" ")).join(" | "), sides.flatMap((side) => sides.flatMap((other) => side === other ? [] : side.flatMap((x) => other.map((y) => `${x} ${y}`)))));
    } else if (verb === "isolate") {
      this.#addCut(Say.isolated(a), nodes.filter((other) => other !== a).flatMap((other) => [`${a} ${other}`, `${other} ${a}`]));
    } else if (verb === "heal") {
      for (const link of b ? [`${a} ${b}`, `${b} ${a}`] : [...this.#cut]) this.#cut.delete(link);
    } else if (verb === "remove") {
      const gone = (link: string): boolean => link.split(" ").includes(a);
      for (const link of [...this.#cut].filter(gone)) this.#cut.delete(link);
      this.#actions = this.#actions.map((d) => ({ ...d, ways: d.ways.filter((w) => !gone(w)) }));
    }
    this.#actions = this.#actions.filter((d) => d.ways.some((w) => this.#cut.has(w)));
  }

  #addCut(name: string, ways: readonly string[]): void {
    for (const link of ways) this.#cut.add(link);
    this.#actions.push({ name, ways });
  }
}

export function cutsOf(run: RunModel, nodes: readonly string[]): Cut[] {
  const cuts: Cut[] = [], network = new Network();
  for (const k of run.actions) {
    const previousLabel = network.label, t = run.timeOf(k), last = cuts.at(-1);
    network.act(run.event(k)?.x ?? "", nodes);
    if (network.label === previousLabel) continue;
    if (last && last.to === Infinity) cuts[cuts.length - 1] = { ...last, to: t };
    if (network.label) cuts.push({ from: t, to: Infinity, label: network.label });
  }
  return cuts.filter((c) => c.to > c.from);
}
