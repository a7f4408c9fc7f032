// The space-time diagram: one row per node, with time running left to right. A click seeks, or highlights an event's causes and
// consequences. Dragging pans the window.

import type { RunEvent } from "../base/bridge/schema";
import { fill, h, setAttr, setText } from "../base/dom/dom";
import { placeOn } from "../base/dom/coordinates";
import type { Arrow, Cut, Mark, Operation, SpanBar, Track } from "../model/engine/run-items";
import type { SpaceTimeData } from "../model/view/scene";
import { labelOf, SpaceTimeView } from "../drawing/draw/index";
import { named, nameOf } from "../model/engine/names";
import { spansToDraw } from "../model/engine/spans";
import type { RunModel } from "../model/engine/run";
import { moment, stretch } from "../model/engine/time";
import type { Clocks } from "./clocks";
import type { Layer, Over } from "./spacetime-later";
import { members, type Hands, type Part, type View } from "../model/view/view";
import { Width } from "../base/dom/width";
import { Words } from "../base/words/player";
import * as Say from "../base/words/player";

/** Drawing data is cached for this many window lengths on each side, so that a sliding window rarely recomputes it. */
const cacheWindows = 1.5;
/** The minimum time between updates of the window label during playback, in ms. */
const labelIntervalMs = 250;
/** A narrower diagram, in px, has no room for time beside its names. One in an iframe is that narrow until the iframe has its size. */
const minWidth = 100;
/** The width from which the heading has room for its long texts, in px. */
const roomyHeading = 960;

/** Cached drawing data, with the run and the range that it is valid for. */
interface DrawingData {
  run: RunModel;
  version: number;
  nodes: string;
  from: number;
  to: number;
  tracks: Track[];
  marks: Mark[];
  arrows: Arrow[];
  operations: Operation[];
  cuts: Cut[];
  spans: SpanBar[];
  lanes: Map<string, string[]>;
}

export class SpaceTime implements Part {
  readonly element = h("section", { class: "st", role: "group", "aria-label": Words.spaceTimeDiagram });
  readonly #svg = document.createElementNS("http://www.w3.org/2000/svg", "svg");
  readonly #slider = h("div", { class: "field", role: "slider", tabindex: 0, "aria-label": Words.timeInDiagram, "aria-valuenow": 0 });
  readonly #title = h("span", {}, Words.spaceTime);
  readonly #whyLegend = h("span", { class: "why" });
  readonly #windowLabel = h("small");
  readonly #drawing = new SpaceTimeView(this.#svg);
  readonly #width = new Width(this.#slider, () => this.#view && this.update(this.#view));
  /** The row height, when the page gives the diagram a fixed height. */
  declare line?: number | undefined;
  /** The nodes that have a row, from the top, and their labels, when the page chooses them. */
  declare rows?: ReadonlyMap<string, string> | undefined;
  /** The width to draw at while the diagram is hidden, for saving it as a picture. By default a hidden diagram is not drawn. */
  declare closedWidth?: number | undefined;
  /** A layer that names every message. */
  #labels: Layer | undefined;
  /** Resolves once the lazily loaded layers are ready. */
  readonly ready: Promise<void>;
  #view: View | undefined;
  #highlighted: number | undefined;
  #labeledAt = 0;
  #from = 0;
  #to = 0;
  #cache: DrawingData | undefined;
  #cutsOf: ((run: RunModel, nodes: readonly string[]) => Cut[]) | undefined;
  #anomalousOps: ReadonlySet<number> = new Set();
  #clocks: Clocks | undefined;
  #trafficLayer: Layer | undefined;
  #over: Over | undefined;
  #nameOf: ((e: RunEvent | undefined, view: View) => string) | undefined;

  constructor(
    private readonly hands: Hands,
    /** The names of the spans to draw, if the author has chosen them. */
    private readonly spans?: readonly string[],
    /** The logical clocks to show initially. */
    private readonly clocks?: string,
  ) {
    this.#svg.setAttribute("aria-hidden", "true");
    this.#slider.append(this.#svg);
    const zoom = (label: string, sign: string, factor: number): HTMLElement =>
      h("button", { type: "button", class: "ql-b quiet tiny", "aria-label": label, click: () => hands.zoom(factor) }, sign);
    this.element.append(
      h("div", { class: "ql-h" }, this.#title, this.#whyLegend, this.#windowLabel, zoom(Words.showALongerTime, "−", 1.6), zoom(Words.showAShorterTime, "+", 1 / 1.6)),
      h("figure", { role: "none" }, this.#slider),
    );
    this.ready = this.#loadLayers();
    this.#slider.addEventListener("dblclick", (e) => {
      const event = this.#hit(e).event;
      if (event) hands.show(event);
    });
  }

  /** Loads what the first render doesn't need. */
  async #loadLayers(): Promise<void> {
    const { hands } = this, { Over, cutsOf, TimeHands } = await import("./spacetime-later"), over = new Over();
    [this.#cutsOf, this.#cache] = [cutsOf, undefined];
    this.#over = over;
    this.bear(this.#clocks);
    if (this.clocks) await import("./clock-choice").then((m) => m.addClockSelector(this, this.clocks));
    new TimeHands(this.#slider, {
      under: (x, y) => this.#drawing.hit(x, y) ?? {},
      scale: () => this.#drawing.scale,
      // Seeking within the window must not scroll it.
      seek: (t) => {
        hands.seek(Math.max(this.#from, Math.min(t, this.#to)));
        hands.pan(0);
      },
      why: (event) => hands.why(event),
      pan: (by) => hands.pan(by),
      zoom: (factor, t) => hands.zoom(factor, t),
      back: () => hands.pan(),
    });
  }

  /** Sets the overlay layers: logical clocks and bulk traffic. Either may be absent. */
  bear(clocks: Clocks | undefined, masses = this.#trafficLayer): void {
    [this.#clocks, this.#trafficLayer] = [clocks, masses];
    if (!this.#over) return;
    this.#over.layers = [masses, clocks?.marks, this.#labels].filter((l) => l !== undefined);
    this.#drawing.equip(this.#over);
    if (this.#view) this.update(this.#view);
  }

  addLabels(layer: Layer): void {
    this.#labels = layer;
    this.bear(this.#clocks);
  }

  update(view: View): void {
    this.#view = view;
    if ((this.#width.px || (this.closedWidth ?? 0)) < minWidth) return;
    this.#clocks?.update(view, () => this.hands.why(undefined));
    const { run, from, to } = view;
    [this.#from, this.#to] = [from, to];
    this.#drawing.render(this.#data(view));
    const roomy = this.#width.px >= roomyHeading && view.lit === undefined && !this.#clocks;
    setText(this.#title, !this.#drawing.histogram ? Words.spaceTime : roomy ? Words.messageBarsHelp : Words.messageBars);
    // Throttled, because changing the text forces a layout, and fast-changing numbers are unreadable anyway.
    if (!view.playing || performance.now() > this.#labeledAt + labelIntervalMs) {
      this.#labeledAt = performance.now();
      setText(this.#windowLabel, stretch(from, to, Math.max(view.wanted, view.t), this.#width.px < roomyHeading));
    }
    setAttr(this.#slider, "aria-valuemin", "0");
    setAttr(this.#slider, "aria-valuemax", String(Math.round(view.end / 1000)));
    setAttr(this.#slider, "aria-valuenow", String(Math.round(view.t / 1000)));
    setAttr(this.#slider, "aria-valuetext", `${moment(view.t)}, ${Say.eventOf(view.k, run.count)}`);
    this.#legend(view);
  }

  /** The drawing's height without the partition row and the span lanes, so that the cluster diagram doesn't resize when those appear. */
  height(view: View): number {
    return this.#drawing.height({ ...this.#data(view), cuts: [], lanes: undefined }) + (this.#clocks ? 40 : 0);
  }

  #data(view: View): SpaceTimeData {
    const { run, from, to } = view, clients = view.frame.measured ?? view.frame.invariants?.find((i) => i.ops);
    if (String(clients?.ops ?? []) !== String([...this.#anomalousOps])) this.#anomalousOps = new Set(clients?.ops);
    // Clients go above servers.
    const servers = members(view).map((n) => n.id), others = view.frame.nodes.map((n) => n.id).filter((id) => !servers.includes(id));
    const nodes = [...(this.rows?.keys() ?? [...others, ...servers])];
    return {
      ...this.#drawingData(view, nodes, new Set(others), clients?.event),
      width: this.#width.px || (this.closedWidth ?? 0),
      line: this.line,
      decl: view.decl,
      nodes,
      labelOf: (id) => this.rows?.get(id) ?? nameOf(id, view.nodes),
      broken: this.#anomalousOps,
      from,
      to,
      now: view.t,
      end: view.end,
      chosen: view.lit,
      causes: view.causes,
      consequences: view.consequences,
      ...this.#clocks?.lit,
      clocks: this.#clocks !== undefined,
      nameOf: (k) => this.#nameOf?.(run.event(k), view) ?? "",
      timeOf: (k) => {
        const e = run.event(k);
        return e && { t: e.t, node: e.n };
      },
    };
  }

  /** anomaly: the event of the response that makes the history non-linearizable, if any. */
  #drawingData(view: View, nodes: readonly string[], clientIds: ReadonlySet<string>, anomaly: number | undefined): DrawingData {
    const { from, to } = view, run = view.run.itself, half = (to - from) / 2, old = this.#cache;
    const failure = view.decl.recording;
    const key = `${nodes.join()} ${clientIds.size} ${anomaly ?? ""}`;
    const valid = old && old.run === run && old.version === run.version && old.nodes === key && old.from <= Math.max(0, from - half) && old.to >= to + half;
    if (old && valid) return old;
    const range = { from: Math.max(0, from - cacheWindows * (to - from)), to: to + cacheWindows * (to - from) };
    // Ordinary statuses get no label on the line.
    const quiet = new Set(view.decl.statuses.filter((s) => s.shape === "circle" || s.shape === "pill").map((s) => s.name));
    return (this.#cache = {
      ...range,
      run,
      version: run.version,
      nodes: key,
      tracks: run.tracks(nodes, range.from, range.to),
      marks: run.marks(range.from, range.to, quiet, (status) => labelOf(view.decl.statuses, status)).map((m): Mark =>
        m.event === failure?.event && !failure.cited && m.kind !== "status" ? { ...m, kind: "bad", label: failure.title }
        : m.event === anomaly && m.kind !== "status" ? { ...m, kind: "bad", label: Words.notLinearizable }
        : m.kind === "bad" ? { ...m, label: view.decl.invariants?.find((i) => i.name === m.label)?.title ?? m.label }
        // On a client's row, the operation bars already show requests and responses.
        : clientIds.has(m.node) && (m.kind === "command" || m.kind === "commit") ? { ...m, kind: "point" } : m),
      arrows: run.arrows(range.from, range.to),
      operations: run.operations(range.from, range.to, clientIds),
      cuts: (this.#cutsOf?.(run, nodes) ?? []).map((c) => ({ ...c, label: named(c.label, view.nodes) })),
      ...this.#spans(view, range.from, range.to),
    });
  }

  #spans({ run, decl }: View, from: number, to: number): Pick<DrawingData, "spans" | "lanes"> {
    const all = run.beliefs(), drawn = spansToDraw(all, this.spans, (bar) => run.showsEnds(bar.node, bar.from, bar.to));
    const lanes = new Map<string, string[]>();
    for (const { name } of decl.spans ?? []) {
      if (!drawn.has(name)) continue;
      for (const node of new Set(all.filter((b) => b.name === name).map((b) => b.node))) lanes.set(node, [...(lanes.get(node) ?? []), name]);
    }
    return { spans: all.filter((b) => drawn.has(b.name) && b.from <= to && Math.max(b.to, b.until) >= from), lanes };
  }

  #legend(view: View): void {
    const lit = this.#clocks ? undefined : view.lit;
    if (lit === this.#highlighted) return;
    this.#highlighted = lit;
    this.element.classList.toggle("lit", lit !== undefined);
    fill(this.#whyLegend);
    if (lit === undefined) return;
    void import("./why-legend").then((m) => {
      this.#nameOf = m.nameOf;
      if (lit !== this.#highlighted || !this.#view) return;
      fill(this.#whyLegend, ...m.legend(view, lit, () => this.hands.why(undefined)));
      this.update(this.#view);
    }, () => undefined);
  }

  #hit(e: MouseEvent): { event?: number; t?: number } {
    const { x, y } = placeOn(this.#svg, e);
    return this.#drawing.hit(x, y) ?? {};
  }
}
