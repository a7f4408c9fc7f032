// Draws clusters and looks at them as a reader does: where words really are, in a real browser.

import type { Layout } from "../../src/base/bridge/schema";
import { ClusterView } from "../../src/drawing/draw/cluster";
import { textWidth } from "../../src/drawing/draw/measure";
import type { Flying } from "../../src/model/engine/run-items";
import { sceneOf, type Wanted } from "./scenes";

const LAYOUTS: readonly Layout[] = ["ring", "star", "chain", "tiers", "keyspace"];
const NS = "http://www.w3.org/2000/svg";

interface Seen {
  what: string;
  x0: number;
  y0: number;
  x1: number;
  y1: number;
}

function boxOf(e: SVGGraphicsElement, s: DOMRect, what: string): Seen {
  const b = e.getBoundingClientRect();
  return { what, x0: b.left - s.left, y0: b.top - s.top, x1: b.right - s.left, y1: b.bottom - s.top };
}

/** The box of a text's letters, without the room that its line leaves above and below. */
function lettersOf(e: SVGTextElement, origin: DOMRect): Seen {
  const b = boxOf(e, origin, `“${e.textContent}”`), spare = (b.y1 - b.y0) * 0.2;
  return { ...b, y0: b.y0 + spare, y1: b.y1 - spare };
}

const common = (a: Seen, b: Seen): number =>
  Math.max(0, Math.min(a.x1, b.x1) - Math.max(a.x0, b.x0)) * Math.max(0, Math.min(a.y1, b.y1) - Math.max(a.y0, b.y0));

const seenAtAll = (e: Element): boolean => e.closest("[display=none]") === null;
const seen = (e: Element): boolean => seenAtAll(e) && (e.textContent ?? "") !== "";

/** By how much two round shapes overlap; a pill counts as round at its ends, and as a box beside them. */
function touching(a: Seen, b: Seen): number {
  const x = (o: Seen): number => (o.x0 + o.x1) / 2, y = (o: Seen): number => (o.y0 + o.y1) / 2, r = (o: Seen): number => (o.y1 - o.y0) / 2;
  const straight = (o: Seen): number => (o.x1 - o.x0) / 2 - r(o), aside = Math.max(0, Math.abs(x(a) - x(b)) - straight(a) - straight(b));
  return r(a) + r(b) - Math.hypot(aside, y(a) - y(b));
}

/** What of a picture's words is not where it has to be; what: whose picture. */
export function inspect(svg: SVGSVGElement, what: string): string[] {
  const faults: string[] = [], name = what, origin = svg.getBoundingClientRect();
  const say = (text: string): void => { faults.push(`${name}: ${text}`); };
  const texts = [...svg.querySelectorAll("text")].filter(seen);
  const words = texts.filter((t) => !t.classList.contains("id")).map((t) => lettersOf(t, origin));
  const nodes = [...svg.querySelectorAll<SVGPathElement>("g.n > path.s")].map((s) => boxOf(s, origin, s.parentElement?.querySelector(".id")?.textContent ?? "a node"));
  for (const t of texts) if (parseFloat(getComputedStyle(t).fontSize) < 11) say(`${t.textContent} is smaller than 11 px`);
  const w = svg.clientWidth, h = svg.clientHeight;
  nodes.forEach((a, i) => {
    if (a.y0 < -1 || a.y1 > h + 1) say(`${a.what} leaves the figure`);
    for (const b of nodes.slice(i + 1)) if (common(a, b) > 4 && touching(a, b) > 4) say(`${a.what} covers ${b.what}`);
  });
  const cards = [...svg.querySelectorAll<SVGRectElement>(".sg-card > .sg-box")].map((r) => boxOf(r, origin, r.closest("[data-card]")?.getAttribute("data-card") ?? "a card"));
  cards.forEach((a, i) => {
    if (a.x0 < -1 || a.x1 > w + 1 || a.y0 < -1 || a.y1 > h + 1) say(`${a.what} leaves the figure`);
    for (const b of cards.slice(i + 1)) if (common(a, b) > 4) say(`${a.what} covers ${b.what}`);
  });
  words.forEach((a, i) => {
    if (a.x0 < -1 || a.x1 > w + 1 || a.y0 < -1 || a.y1 > h + 1) say(`${a.what} leaves the figure (${[a.x0, a.y0, a.x1, a.y1].map(Math.round).join(" ")})`);
    for (const n of nodes) if (common(a, n) > 4) say(`${a.what} covers ${n.what}`);
    for (const b of words.slice(i + 1)) if (common(a, b) > 6) say(`${a.what} covers ${b.what}`);
  });
  return faults;
}

/** Widths are told without asking the page: they must be those of the face that is drawn. */
export function widthsAreTheFaces(root: HTMLElement): string[] {
  const faults: string[] = [], svg = document.createElementNS(NS, "svg");
  svg.classList.add("ql-fig");
  root.append(svg);
  for (const text of ["follower", "candidate", "term 12 · 2 of 5 votes", "MsgAppendResponse x=81 held", "n10", "1,040.5 ms", "WAL/fsync_queue"]) {
    for (const bold of [false, true]) {
      const e = document.createElementNS(NS, "text");
      e.setAttribute("class", bold ? "t-s t-b" : "t-s");
      e.textContent = text;
      svg.append(e);
      const real = e.getComputedTextLength(), guess = textWidth(text, 11.5, bold);
      if (guess < real * 0.97 || guess > real * 1.12) faults.push(`“${text}” is ${real.toFixed(1)} px wide, not ${guess.toFixed(1)}`);
    }
  }
  svg.remove();
  return faults;
}

/** Every layout, at every size, in many states: no word covers a node or another word, or leaves the figure. */
export function wordsCoverNothing(root: HTMLElement): string[] {
  const faults: string[] = [];
  for (const layout of LAYOUTS) {
    for (const nodes of [1, 2, 3, 5, 7, 9]) {
      for (const width of [328, 480, 704, 928]) {
        for (let seed = 1; seed <= 4; seed++) {
          const wanted: Wanted = { layout, nodes, clients: seed % 4, messages: seed % 4 === 0 ? 24 : seed * 2, width, seed: seed * 100 + nodes };
          const svg = document.createElementNS(NS, "svg");
          root.append(svg);
          new ClusterView(svg).render(sceneOf(wanted));
          faults.push(...inspect(svg, JSON.stringify(wanted)));
          svg.remove();
        }
      }
    }
  }
  return faults;
}

/** Ways to the node at the top of a ring come from below on both sides: its words are out of theirs. */
export function messagesPassBesideTheWordsOfTheTopNode(root: HTMLElement): string[] {
  const faults: string[] = [];
  for (const nodes of [3, 4, 5]) {
    for (const width of [328, 480, 704, 928]) {
      const scene = sceneOf({ layout: "ring", nodes, clients: 1, messages: 0, width, seed: 1 }), all = scene.frame.nodes;
      const cells = ["x", "y", "z"].map((text) => ({ text, epoch: 1 }));
      const frame = { ...scene.frame, links: [], nodes: all.map((n) => (n.role === "client" ? n : { ...n, status: "follower", epoch: 1, cells })) };
      const flying = all.slice(1, nodes).map(({ id }): Flying => ({ id, from: id, to: "n1", kind: "Vote", arg: "", intent: "ask", epoch: 1, progress: 0.1, state: "flying", chosen: false }));
      const svg = document.createElementNS(NS, "svg");
      root.append(svg);
      new ClusterView(svg).render({ ...scene, frame, flying });
      const words = [...svg.querySelectorAll<SVGGraphicsElement>("g.n > text:not(.id), g.n .cell")].filter(seenAtAll).map((e) => e.getBoundingClientRect());
      if (words.length < nodes * 5) faults.push(`${nodes} nodes at ${width}: ${words.length} words and cells`);
      for (const way of svg.querySelectorAll<SVGPathElement>(".m .way")) {
        const on = way.getScreenCTM() as DOMMatrix, length = way.getTotalLength();
        const through = (w: DOMRect): boolean => {
          for (let at = 0; at <= length; at += 2) {
            const p = way.getPointAtLength(at).matrixTransform(on);
            if (p.x > w.left && p.x < w.right && p.y > w.top && p.y < w.bottom) return true;
          }
          return false;
        };
        if (words.some(through)) faults.push(`${nodes} nodes at ${width}: a message passes through words`);
      }
      svg.remove();
    }
  }
  return faults;
}
