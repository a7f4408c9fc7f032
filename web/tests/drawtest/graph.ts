// Draws seeded graphs of every size in the narrowest and the widest card, and looks at where their words are.

import type { Widget } from "../../src/base/bridge/schema";
import { make, size } from "../../src/drawing/draw/svg";
import { graph, graphText } from "../../src/drawing/stage/graph-loader";
import { logWindows } from "../../src/drawing/stage/logs";
import { Pen } from "../../src/drawing/stage/pen";
import { random } from "./scenes";
import { inspect } from "./words";

const labels = ["rw alice", "wr bob", "ww room_1234"];
const states = [["committed", "committed"], ["", "active"], ["undone", "aborted"]] as const;

/** A graph with a cycle through its first vertices, and a few other edges. */
function graphOf(vertices: number, seed: number): Widget {
  const pick = random(seed), length = 2 + pick(vertices - 1), cycle = Array.from({ length }, (_, i) => i);
  const edges = cycle.map((i) => ({ from: i, to: (i + 1) % length, label: labels[pick(3)] ?? "" }));
  for (let i = pick(2 * vertices); i > 0; i--) {
    const from = pick(vertices), to = pick(vertices);
    if (from !== to && !edges.some((e) => e.from === from && e.to === to)) edges.push({ from, to, label: labels[pick(3)] ?? "" });
  }
  const lines = Array.from({ length: vertices }, (_, i) => {
    const [mark, note] = states[pick(3)] ?? states[0];
    return { name: `T${i + 1}`, note, mark, epoch: 1 + (i % 4), cells: [] };
  });
  return { kind: "graph", name: "Dependencies", text: "G2-item (write skew)", height: pick(2) ? 6 : vertices, lines, edges, cycle };
}

export function wordsOfAGraphCoverNothing(root: HTMLElement): string[] {
  const faults: string[] = [];
  for (let seed = 0; seed < 100; seed++) {
    const w = graphOf(2 + (seed % 5), seed), { min, want, height } = graph.size(w, false), width = seed % 2 ? min : want, svg = make("svg", "ql-fig sg"), pen = new Pen();
    const name = `seed ${seed} at ${width} px`, count = (selector: string): number => svg.querySelectorAll(selector).length;
    size(svg, width, height);
    graph.draw(pen, w, width, { axis: false, windows: logWindows([]) });
    svg.append(pen.root);
    root.append(svg);
    faults.push(...inspect(svg, name));
    if (count(".sg-link") !== w.edges?.length || count(".is-cycle") !== w.cycle?.length) faults.push(`${name}: an edge is missing, or wrongly highlighted`);
    if (count(".t-halo.t-fault") !== w.cycle?.length) faults.push(`${name}: an edge of the cycle has no label`);
    svg.remove();
  }
  return faults;
}

export function aGraphIsDescribed(): string[] {
  const got = graphText({
    kind: "graph", name: "Dependencies", text: "write skew", cycle: [1, 0],
    lines: [{ name: "T1", note: "committed", mark: "committed", cells: [] }, { name: "T2", mark: "undone", cells: [] }],
    edges: [{ from: 0, to: 1, label: "rw bob" }, { from: 1, to: 0, label: "" }],
  });
  return got === "Dependencies; T1 committed, T2 failed; edges: T1 to T2 (rw bob), T2 to T1; cycle: T2 to T1, T1 to T2 (rw bob); write skew" ? [] : [got];
}
