// Tests regions of many counts, sizes and distances: their boxes don't overlap, and no label covers a node or another label.

import type { RegionFrame } from "../../src/base/bridge/schema";
import { ClusterView } from "../../src/drawing/draw/cluster";
import { random, sceneOf } from "./scenes";
import { inspect } from "./words";

const NAMES = ["us", "eu", "asia", "africa", "south-america-1", "oceania", "us-west", "moon"];

/** Assigns nodes to regions at random, leaving some out. Round-trip times are distances on a plane, except for every third seed. */
function regionsOf(ids: readonly string[], count: number, seed: number): RegionFrame[] {
  const pick = random(seed), at = NAMES.map(() => [pick(200), pick(120)] as const);
  const dealt = ids.map((id) => [id, pick(count + 1)] as const);
  return NAMES.slice(0, count).map((name, i) => ({
    name,
    nodes: dealt.filter(([, r]) => r === i).map(([id]) => id),
    trips: NAMES.slice(0, count).map((_, j) => (i === j ? 0 : 1000 * (seed % 3 ? 1 + Math.hypot((at[i]?.[0] ?? 0) - (at[j]?.[0] ?? 0), (at[i]?.[1] ?? 0) - (at[j]?.[1] ?? 0)) : 1 + ((i * 37 + j * 37) % 200)))),
  }));
}

export function regionsKeepOffEachOtherAndTheirWordsCoverNothing(root: HTMLElement): string[] {
  const faults: string[] = [];
  for (const count of [1, 2, 3, 5, 8]) {
    for (const width of [328, 480, 704, 928]) {
      for (let seed = 1; seed <= 4; seed++) {
        const scene = sceneOf({ layout: seed % 2 ? "ring" : "star", nodes: 3 + 2 * (seed % 4), clients: seed % 4, messages: seed * 3, width, seed: seed * 100 + count });
        const regions = regionsOf(scene.frame.nodes.map((n) => n.id), count, seed * 10 + count), svg = document.createElementNS("http://www.w3.org/2000/svg", "svg");
        root.append(svg);
        new ClusterView(svg).render({ ...scene, frame: { ...scene.frame, regions, links: [{ from: "us", to: "eu", state: "cut" }] } });
        const what = `${count} regions at ${width} px, ${seed}`, bounds = [...svg.querySelectorAll("rect.region")].map((r) => r.getBoundingClientRect()), all = svg.getBoundingClientRect();
        faults.push(...inspect(svg, what));
        if (bounds.length !== count) faults.push(`${what}: ${bounds.length} bounds`);
        bounds.forEach((a, i) => {
          if (a.left < all.left || a.right > all.right || a.top < all.top || a.bottom > all.bottom) faults.push(`${what}: a region leaves the figure`);
          for (const b of bounds.slice(i + 1)) if (a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom) faults.push(`${what}: regions meet`);
        });
        svg.remove();
      }
    }
  }
  return faults;
}

/** The distance between two regions is proportional to their round-trip time. */
export function distancesAreAsLongAsTrips(root: HTMLElement): string[] {
  const scene = sceneOf({ layout: "ring", nodes: 3, clients: 0, messages: 0, width: 928, seed: 1 }), ids = scene.frame.nodes.map((n) => n.id);
  const trips = [[0, 80, 200], [80, 0, 160], [200, 160, 0]].map((t) => t.map((ms) => ms * 1000)), svg = document.createElementNS("http://www.w3.org/2000/svg", "svg");
  root.append(svg);
  new ClusterView(svg).render({ ...scene, frame: { ...scene.frame, regions: ["us", "eu", "asia"].map((name, i) => ({ name, nodes: [ids[i] as string], trips: trips[i] as number[] })) } });
  const at = [...svg.querySelectorAll("rect.region")].map((r) => r.getBoundingClientRect()).map((b) => [(b.left + b.right) / 2, (b.top + b.bottom) / 2] as const);
  const far = (i: number, j: number): number => Math.hypot((at[i]?.[0] ?? 0) - (at[j]?.[0] ?? 0), (at[i]?.[1] ?? 0) - (at[j]?.[1] ?? 0));
  const ratio = far(0, 2) / far(0, 1), words = [...svg.querySelectorAll("text")].map((t) => t.textContent);
  svg.remove();
  return [
    ...(Math.abs(ratio - 2.5) > 0.4 ? [`200 ms are drawn ${ratio.toFixed(2)} times as long as 80 ms`] : []),
    ...["80 ms", "200 ms", "160 ms"].filter((t) => !words.includes(t)).map((t) => `${t} is not said`),
    ...(words.includes("not to scale") ? ["it says that it is not to scale"] : []),
  ];
}
