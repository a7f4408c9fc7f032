// The cluster's links as text, for screen readers and the keyboard. The list is rebuilt on every redraw, so for a large cluster it must
// not visit every pair of nodes.

import type { Frame } from "../base/bridge/schema";
import type { Ref } from "../model/view/scene";
import { Words } from "../base/words/player";
import * as Say from "../base/words/player";

/** Up to this many nodes, every link is listed with its state. */
const maxNodesForAllLinks = 16;

type Pair = readonly [string, string];

const allPairs = (ids: readonly string[]): Pair[] => ids.flatMap((from, i) => ids.slice(i + 1).map((to): Pair => [from, to]));

/** The pairs of nodes with an impaired link in either direction, in the order of ids. */
function impairedPairs(ids: readonly string[], links: NonNullable<Frame["links"]>): Pair[] {
  const index = new Map(ids.map((id, i) => [id, i])), n = ids.length, found = new Set<number>();
  for (const { from, to } of links) {
    const a = index.get(from), b = index.get(to);
    if (a !== undefined && b !== undefined && a !== b) found.add(Math.min(a, b) * n + Math.max(a, b));
  }
  return [...found].sort((a, b) => a - b).map((pair) => [ids[Math.floor(pair / n)] ?? "", ids[pair % n] ?? ""]);
}

/** Links between two regions are listed as one. In a large or multi-region cluster, only impaired node links are listed. */
export function describeLinks({ nodes, regions = [], links = [] }: Pick<Frame, "nodes" | "regions" | "links">): { ref: Ref; text: string }[] {
  const ids = nodes.map((n) => n.id), states = new Map(links.map((l) => [`${l.from} ${l.to}`, l.state]));
  const pairs = regions.length || ids.length > maxNodesForAllLinks ? [...allPairs(regions.map((r) => r.name)), ...impairedPairs(ids, links)] : allPairs(ids);
  return pairs.map(([from, to]) => {
    const forward = states.get(`${from} ${to}`), back = states.get(`${to} ${from}`);
    const says = forward === back ? (forward ?? Words.open) : [forward && `${Say.way(from, to)} ${forward}`, back && `${Say.way(to, from)} ${back}`].filter(Boolean).join(", ");
    return { ref: { kind: "link", from, to }, text: Say.linkIs(from, to, says) };
  });
}
