// Cutting links by drawing a line across them. With a mouse this works at any time. Touch normally scrolls the page, so it draws only after
// the user picks the tool. A line that fully separates groups of nodes becomes one partition action; otherwise each link is cut separately.

import type { Notice } from "../../figure/notice";
import type { Surface } from "../../figure/surface";
import { isCut, may } from "./toolbar-actions";
import { placeOn } from "../../base/dom/coordinates";
import type { Hands, View } from "../../model/view/view";
import { Words } from "../../base/words/hands";

interface Point {
  x: number;
  y: number;
}

interface Host extends Hands {
  shown(): View | undefined;
  readonly notice: Notice;
}

/** Movement below this distance, in px, counts as a click. */
const dragThreshold = 8;
const svgns = "http://www.w3.org/2000/svg";

export class CutTool {
  readonly #line = document.createElementNS(svgns, "path");
  readonly #crossedLinks = document.createElementNS(svgns, "path");
  /** Whether the tool is active, so that touch draws too. */
  #active = false;
  #from: Point | undefined;
  #pointer = -1;
  #drawing = false;

  constructor(private readonly surface: Surface, private readonly host: Host) {
    this.#line.setAttribute("class", "stroke");
    this.#crossedLinks.setAttribute("class", "stroke over");
    const { svg } = surface;
    svg.addEventListener("pointerdown", (e) => this.#down(e));
    svg.addEventListener("pointermove", (e) => this.#move(e));
    svg.addEventListener("pointerup", (e) => this.#up(e));
    svg.addEventListener("pointercancel", () => this.#end());
    svg.addEventListener("lostpointercapture", () => this.#end());
    svg.ownerDocument.addEventListener("keydown", (e) => e.key === "Escape" && this.stop(), { capture: true }); // the figure stops keys from bubbling
  }

  /** Activates the tool: the next drag draws a line, even by touch. */
  start(): void {
    this.#active = true;
    this.surface.svg.classList.add("drawing");
    this.host.notice.show(Words.drawing, false);
    this.surface.svg.scrollIntoView({ block: "nearest" });
  }

  stop(): void {
    this.#end();
    if (!this.#active) return;
    this.#active = false;
    this.surface.svg.classList.remove("drawing");
    this.host.notice.hide();
  }

  #viewIfAllowed(): View | undefined {
    const view = this.host.shown();
    return view && (may(view, "cut") || may(view, "partition")) ? view : undefined;
  }

  #position(e: PointerEvent): Point {
    return placeOn(this.surface.svg, e);
  }

  #down(e: PointerEvent): void {
    if (e.button !== 0 || !e.isPrimary || !this.#viewIfAllowed()) return;
    const at = this.#position(e), ref = this.surface.hit(at);
    // A press on a node or a message selects it and doesn't start a line.
    if (!this.#active && (e.pointerType !== "mouse" || ref?.kind === "node" || ref?.kind === "message")) return;
    this.#from = at;
    this.#pointer = e.pointerId;
    if (this.#active) e.preventDefault();
  }

  #move(e: PointerEvent): void {
    const from = this.#from, view = this.host.shown();
    if (!from || !view || e.pointerId !== this.#pointer) return;
    const to = this.#position(e);
    if (!this.#drawing) {
      if (Math.hypot(to.x - from.x, to.y - from.y) < dragThreshold) return;
      this.#drawing = true;
      this.surface.svg.setPointerCapture(e.pointerId);
      // Links are the bottom layer, so their highlight goes directly above it.
      this.surface.svg.firstElementChild?.after(this.#crossedLinks);
      this.surface.svg.append(this.#line);
    }
    this.#line.setAttribute("d", `M${from.x} ${from.y}L${to.x} ${to.y}`);
    this.#crossedLinks.setAttribute("d", this.#crossed(view, from, to).flatMap(([a, b]) => this.surface.drawing.pathOf(a, b).map((p, i) => `${i ? "L" : "M"}${p.x} ${p.y}`)).join(""));
  }

  #up(e: PointerEvent): void {
    const from = this.#from, view = this.#viewIfAllowed();
    if (!from || e.pointerId !== this.#pointer) return;
    const drew = this.#drawing, wasActive = this.#active, to = this.#position(e);
    this.stop();
    this.#end();
    if (!drew) {
      if (wasActive) this.surface.swallow();
      return;
    }
    this.surface.swallow();
    if (view) void this.#cut(view, this.#crossed(view, from, to));
  }

  async #cut(view: View, links: readonly (readonly [string, string])[]): Promise<void> {
    if (!links.length) {
      this.host.notice.hide();
      return;
    }
    for (const line of linesFor(links, this.surface.links(), view)) {
      if (await this.host.act(line)) return;
    }
  }

  #end(): void {
    this.#from = undefined;
    this.#pointer = -1;
    this.#drawing = false;
    for (const path of [this.#line, this.#crossedLinks]) {
      path.remove();
      path.removeAttribute("d");
    }
  }

  /** The links that the line crosses, except those already cut in both directions. */
  #crossed(view: View, from: Point, to: Point): (readonly [string, string])[] {
    return this.surface.links().filter(([a, b]) => {
      const path = this.surface.drawing.pathOf(a, b);
      return path.some((q, i) => intersects(from, to, path[i - 1] ?? q, q) && i > 0) && !(isCut(view, a, b) && isCut(view, b, a));
    });
  }
}

/** The action lines that cut these links: a single partition if that disconnects two or more groups. */
function linesFor(links: readonly (readonly [string, string])[], all: readonly (readonly [string, string])[], view: View): string[] {
  const gone = new Set(links.map(([a, b]) => `${a} ${b}`)), open = all.filter(([a, b]) => !(isCut(view, a, b) && isCut(view, b, a)));
  const named = [...new Set(open.flat())].sort((a, b) => a.localeCompare(b, "en", { numeric: true })), group = new Map(named.map((id, i) => [id, i]));
  const remaining = open.filter(([a, b]) => !gone.has(`${a} ${b}`));
  // Find the connected components.
  for (const [a, b] of remaining) {
    const [from, to] = [group.get(a) ?? 0, group.get(b) ?? 0];
    if (from !== to) for (const [id, g] of group) if (g === from) group.set(id, to);
  }
  const disconnects = links.every(([a, b]) => group.get(a) !== group.get(b));
  if (disconnects && links.length > 1 && may(view, "partition")) {
    // Leave out components that the line didn't touch, so that they keep their links.
    const touched = new Set(links.flat().map((id) => group.get(id)));
    const groups = [...touched].map((g) => named.filter((id) => group.get(id) === g)).sort((a, b) => (a[0] ?? "").localeCompare(b[0] ?? "", "en", { numeric: true }));
    return [`partition ${groups.map((g) => g.join(" ")).join(" | ")}`];
  }
  return links.map(([a, b]) => `cut ${a} ${b} both=true`).filter((line) => may(view, line));
}

/** Whether segments ab and cd intersect. */
function intersects(a: Point, b: Point, c: Point, d: Point): boolean {
  const side = (p: Point, q: Point, r: Point): number => Math.sign((q.x - p.x) * (r.y - p.y) - (q.y - p.y) * (r.x - p.x));
  return side(a, b, c) !== side(a, b, d) && side(c, d, a) !== side(c, d, b);
}
