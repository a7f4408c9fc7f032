// Bulk traffic in a figure: streams between nodes, bars on the space-time diagram, and charts below it. Zoomed in far enough, it shows
// individual messages again. Few runs have bulk traffic, so this is loaded on demand.

import { h } from "../base/dom/dom";
import { placeOn } from "../base/dom/coordinates";
import { CrowdLayer, CrowdStacks } from "../drawing/draw/crowds";
import { shapeOf } from "../drawing/draw/ink";
import { trafficPath, TrafficLayer, Streams } from "../drawing/draw/bulk-traffic";
import type { Layer } from "../drawing/draw/over";
import { around, type Box } from "../drawing/draw/room";
import { make } from "../drawing/draw/svg";
import { IndividualEvents, Sums } from "../model/engine/bulk-traffic";
import { Rates } from "../model/engine/rates";
import type { Session } from "../model/engine/session";
import type { Player } from "../model/playback/player";
import { Words } from "../base/words/bulk-traffic";
import * as Say from "../base/words/bulk-traffic";
import type { Cluster } from "./cluster";
import { Crowds } from "./crowds";
import { Curves } from "./curves";
import { CrowdGrid } from "./crowd-grid";
import type { Opening } from "./features";
import { LessonCharts } from "./lesson-charts";
import type { SpaceTime } from "./spacetime";
import type { Hands, Part, View } from "../model/view/view";

/** The upper limit of the initial time window, in µs. */
const maxInitialWindow = 10_000_000;

/** What this module needs from the figure. */
interface Host extends Hands {
  readonly element: HTMLElement;
  /** window: the initial time window that the author asked for. view: the parts and panels of a lesson's figure. */
  readonly options: { readonly window?: number | undefined; readonly view?: readonly string[] | undefined };
  readonly player: Player | undefined;
  redraw(): void;
}

/** An SVG's size from its attributes. The prerenderer has no layout to measure. */
const svgSize = (svg: SVGSVGElement, side: "width" | "height"): number => Number(svg.getAttribute(side));

export class BulkTraffic implements Part {
  readonly element: HTMLElement;
  readonly #totals = new Sums();
  readonly #individualEvents = new IndividualEvents();
  readonly #streams = new Streams(this.#totals);
  readonly #rates = new Rates(this.#totals);
  readonly #stacks = new CrowdStacks();
  readonly #crowdLayer = new CrowdLayer();
  readonly #crowds: Crowds;
  readonly #grids = new Map<string, CrowdGrid>();
  readonly #curves: Curves;
  readonly #legend = h("p", { class: "mass-key" }, ...legendItems().flatMap((part) => [part, " "]));
  readonly #redraw: () => void;
  /** The session for which the initial window has been set. */
  #fittedSession: Session | undefined;
  #view: View | undefined;
  /** The last view for which totals were read. */
  #readView: View | undefined;
  #individual = true;

  constructor(private readonly hands: Host, private readonly cluster: Cluster, private readonly spacetime: SpaceTime) {
    this.#redraw = () => hands.redraw();
    this.#curves = new Curves(this.#redraw);
    this.#crowds = new Crowds(this.#redraw);
    this.element = h("div", {}, this.#legend, this.#crowds.element, this.#curves.element);
    cluster.streams = (view) => {
      this.#readTotals(view);
      // The arrows between a system's boxes always show their rates.
      return this.#individual && !view.frame.stage?.groups?.[0]?.kind ? undefined : this.#rates.at(view.t, view.run.version);
    };
    cluster.surface.svg.prepend(this.#streams.root, this.#stacks.root);
    cluster.surface.svg.addEventListener("click", (e) => this.#onClick(e), { capture: true });
    cluster.focusable.addEventListener("keydown", (e) => this.#onKey(e), { capture: true });
    spacetime.element.append(this.element);
    spacetime.bear(undefined, combineLayers(new TrafficLayer(this.#totals, () => this.#individualEvents.some), this.#crowdLayer));
  }

  /** Adds itself to the parts, and wraps the cluster and the space-time diagram so that they draw crowds collapsed. */
  among(parts: Part[]): void {
    const as = (part: Part, seen: (view: View) => View): void => {
      const i = parts.indexOf(part);
      if (i < 0) return;
      parts[i] = { element: part.element, update: (view) => part.update(seen(view)), ...(part.steps && { steps: (view) => part.steps?.(seen(view)) ?? [] }) };
    };
    const { element, options: { view: listed } } = this.hands;
    if (listed && !parts.includes(this.spacetime)) parts.push(new LessonCharts(element, listed, this.#redraw));
    as(this.cluster, (view) => (view.frame.stage ? view : this.#crowds.between(view)));
    as(this.spacetime, (view) => {
      this.#readTotals(view);
      const gathered = this.#crowds.gather(view);
      [this.#crowdLayer.run, this.#crowdLayer.members] = [view.run, this.#crowds.members];
      return gathered;
    });
    parts.push(this);
  }

  update(view: View): void {
    const { session, t, decl } = view, some = decl.masses === true, staged = view.frame.stage !== undefined;
    this.#view = view;
    this.element.hidden = !some;
    this.#readTotals(view);
    const { frame } = this.#crowds.gather(view), { members, of } = this.#crowds, { surface } = this.cluster, hasTotals = this.#totals.calls.size > 0 || this.#totals.flows.size > 0;
    if (hasTotals && this.#fittedSession !== session) this.#fitWindow(view);
    this.#streams.draw(t, (id) => of.get(id) ?? id, (id) => (this.#individual || staged ? undefined : surface.nodeAt(id)), (asked, yes, no) => [Say.asked(asked), Say.answered(yes), ...(no ? [Say.refused(no)] : [])],
      () => ({ width: svgSize(surface.svg, "width"), height: svgSize(surface.svg, "height") }), () => this.#occupiedBoxes(),
      view.playing ? "" : (surface.svg.lastElementChild?.textContent ?? ""));
    this.#stacks.draw((staged ? [] : [...members.keys(), ...this.#totals.calls.keys()]).flatMap((id) => {
      const spot = surface.nodeAt(id), node = frame.nodes.find((n) => n.id === id);
      return spot && node ? [[id, spot, shapeOf(decl, node.status, node.role)] as const] : [];
    }));
    this.#updateGrids(view);
    this.#legend.hidden = !hasTotals;
    this.#curves.update(view, this.spacetime.element, hasTotals);
  }

  /** Shows a grid for each large expanded crowd. */
  #updateGrids(view: View): void {
    const { below } = this.#crowds;
    for (const [role, grid] of this.#grids) if (!below.has(role)) grid.element.remove();
    for (const [role, all] of below) {
      const grid = this.#grids.get(role) ?? new CrowdGrid(this.hands, Say.each(role), this.#redraw);
      this.#grids.set(role, grid);
      if (!grid.element.isConnected) {
        this.cluster.element.append(grid.element);
        grid.element.scrollIntoView({ block: "nearest" });
      }
      grid.update(view, all);
    }
  }

  /** Reads the totals, and fetches individual messages if few are in the window. Must run before either diagram draws. */
  #readTotals(view: View): void {
    if (view === this.#readView) return;
    const { session, run, from, to } = view;
    this.#readView = view;
    this.#totals.read(run);
    this.#individual = !(this.#totals.calls.size || this.#totals.flows.size) || (run === session.run && this.#individualEvents.look(session, from, to, (insert) => this.#onEventsLoaded(session, insert)));
  }

  /** Individual events are earlier than their placeholders, so a playhead that was after all events up to its time has to catch up. */
  #onEventsLoaded(session: Session, insert: () => void): void {
    const { player } = this.hands, { run } = session;
    const catchesUp = player?.session === session && !session.shared && !player.stepped && player.k >= run.countAt(player.t);
    insert();
    if (catchesUp) player.k = Math.max(player.k, Math.min(run.countAt(player.t), player.last));
    this.hands.redraw();
  }

  /** The boxes occupied by nodes and their labels. */
  #occupiedBoxes(): Box[] {
    const { surface } = this.cluster, { svg } = surface, from = svg.getBoundingClientRect(), scale = from.width / svgSize(svg, "width") || 1;
    const labels = [...svg.querySelectorAll("text")].filter((t) => t.textContent && !this.#streams.root.contains(t)).map((t) => {
      const box = t.getBoundingClientRect();
      return { x0: (box.left - from.left) / scale, y0: (box.top - from.top) / scale, x1: (box.right - from.left) / scale, y1: (box.bottom - from.top) / scale };
    });
    return [...labels, ...(this.#view?.frame.nodes ?? []).flatMap((n) => surface.nodeAt(n.id) ?? []).map((p) => around(p.x, p.y, p.r + 9))];
  }

  /** Widens the window so that bulk traffic is visible, unless the reader has moved or the author has set a window. */
  #fitWindow({ session, run, t, from, to, wanted }: View): void {
    const { hands } = this, begun = t > run.timeOf(session.first), factor = Math.min(maxInitialWindow, Math.max(wanted, 1_000_000)) / (to - from);
    if (begun || !session.more) this.#fittedSession = session;
    // A room's run doesn't know its length yet, and another person's edit must not change the reader's zoom.
    if (begun || hands.options.window || session.shared) return;
    if (Math.abs(factor - 1) > 0.05) hands.zoom(factor, 0);
  }

  /** A click on a crowd expands it, since actions apply to single nodes. */
  #onClick(e: MouseEvent): void {
    const { surface } = this.cluster, ref = surface.hit(placeOn(surface.svg, e));
    if (ref?.kind === "node" && this.#view && this.#crowds.open(ref.id, this.#view)) e.stopImmediatePropagation();
  }

  #onKey(e: KeyboardEvent): void {
    const ref = this.#view?.focus;
    if (e.key === "Enter" && ref?.kind === "node" && this.#view && this.#crowds.open(ref.id, this.#view)) {
      e.stopImmediatePropagation();
      e.preventDefault();
    }
  }
}

function combineLayers(...layers: readonly Layer[]): Layer {
  const root = make("g");
  root.append(...layers.map((l) => l.root));
  return {
    root,
    draw: (d, sheet, taken) => layers.forEach((l) => l.draw(d, sheet, taken)),
    hasBars: (node) => layers.some((l) => l.hasBars?.(node)),
  };
}

function legendItems(): HTMLElement[] {
  return ([["yes", Words.answered], ["no", Words.refused], ["unsure", Words.givenUp], ["asked", Words.open]] as const).map(([sort, says]) => {
    const sign = make("svg", undefined, { "aria-hidden": "true", width: 12, height: 12 }), bar = trafficPath(sort, "mass");
    bar.setAttribute("d", "M2 1h8v10h-8z");
    sign.append(bar);
    return h("span", {}, sign, says);
  });
}

/** Adds bulk traffic to a figure's parts, unless it is there already. */
export function join(hands: Host, { parts, core: { cluster, spacetime } }: Opening): void {
  if (!parts.some((p) => p instanceof BulkTraffic)) new BulkTraffic(hands, cluster, spacetime).among(parts);
}
