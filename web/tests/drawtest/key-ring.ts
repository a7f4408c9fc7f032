// Tests hash rings: no label covers a node or another label, everything stays inside the figure, and tokens are drawn at their positions.

import type { NodeFrame } from "../../src/base/bridge/schema";
import { ClusterView } from "../../src/drawing/draw/cluster";
import type { Scene } from "../../src/model/view/scene";
import { random, sceneOf } from "./scenes";
import { inspect } from "./words";

/** Returns a scene in which each server has tokens on the ring and a few keys. */
function ringed(nodes: number, places: number, width: number, seed: number): Scene {
  const scene = sceneOf({ layout: "tiers", nodes, clients: 0, messages: 4, width, seed }), pick = random(seed + 7);
  const on = (n: NodeFrame): NodeFrame => ({
    ...n, tally: "", places: Array.from({ length: places }, () => pick(1_000_000)), keys: Array.from({ length: pick(4) }, () => [["cart", "user:7", "photo of the moon", "x"][pick(4)] as string, pick(1_000_000)]),
  });
  const clients = Array.from({ length: seed % 4 }, (_, i): NodeFrame => ({ id: `c${i + 1}`, role: "client", status: "client" }));
  return { ...scene, frame: { ...scene.frame, links: [], nodes: [...scene.frame.nodes.map(on), ...clients] } };
}

function drawnOn<T>(root: HTMLElement, scene: Scene, look: (svg: SVGSVGElement) => T): T {
  const svg = document.createElementNS("http://www.w3.org/2000/svg", "svg");
  root.append(svg);
  new ClusterView(svg).render(scene);
  const found = look(svg);
  svg.remove();
  return found;
}

export function wordsOfARingOfKeysCoverNothing(root: HTMLElement): string[] {
  const faults: string[] = [];
  for (const width of [328, 480, 704, 928]) {
    for (const nodes of [1, 3, 5, 10]) {
      for (const places of [1, 4, 100]) {
        const seed = nodes * 10 + places, what = `a ring of ${nodes} nodes with ${places} places at ${width} px`;
        faults.push(...drawnOn(root, ringed(nodes, places, width, seed), (svg) => inspect(svg, what)));
      }
    }
  }
  return faults;
}

/** Runs that are compared side by side have short diagrams. */
export function aLowRingOfKeysHasRoomForItsNodes(root: HTMLElement): string[] {
  const faults: string[] = [];
  for (const height of [226, 260, 310]) {
    for (const nodes of [2, 4, 6]) {
      const scene = { ...ringed(nodes, 1, 672, nodes), height };
      faults.push(...drawnOn(root, scene, (svg) => inspect(svg, `a ring of ${nodes} nodes that is ${height} px high`)));
    }
  }
  return faults;
}

export function aPlaceIsWhereItSays(root: HTMLElement): string[] {
  const scene = ringed(3, 1, 704, 1), nodes = scene.frame.nodes.map((n, i): NodeFrame => (n.places ? { ...n, places: [250_000 * (i + 1)], keys: i ? [] : [["cart", 0]] } : n));
  return drawnOn(root, { ...scene, frame: { ...scene.frame, nodes } }, (svg) => {
    const faults: string[] = [], ring = svg.querySelector("ellipse[rx='168']"), dot = svg.querySelector("circle[r='3.5']");
    const cx = Number(ring?.getAttribute("cx")), cy = Number(ring?.getAttribute("cy"));
    const ticks = [...svg.querySelectorAll("path")].map((p) => /^M([\d.]+) ([\d.]+)L([\d.]+) ([\d.]+)$/.exec(p.getAttribute("d") ?? "")).filter((m) => m !== null).map((m) => [(Number(m[1]) + Number(m[3])) / 2 - cx, (Number(m[2]) + Number(m[4])) / 2 - cy]);
    for (const [x, y] of [[168, 0], [0, 168], [-168, 0]] as const) if (!ticks.some(([a = 0, b = 0]) => Math.hypot(a - x, b - y) < 1)) faults.push(`no tick at ${x}, ${y}: ${JSON.stringify(ticks)}`);
    if (Math.hypot(Number(dot?.getAttribute("cx")) - cx, Number(dot?.getAttribute("cy")) - cy + 168) > 1) faults.push("the key at 0 is not at the top");
    return faults;
  });
}
