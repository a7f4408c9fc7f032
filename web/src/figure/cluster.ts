// The cluster diagram, with a single tab stop from which the keyboard moves through nodes, messages and links. Screen readers get the same
// items as a list; the SVG is hidden from them.

import type { NodeFrame } from "../base/bridge/schema";
import { h, newId, setAttr, setText } from "../base/dom/dom";
import { placeInWindow, placeOn } from "../base/dom/coordinates";
import type { Ref } from "../model/view/scene";
import { Picture } from "../drawing/picture/picture";
import { labelOf } from "../drawing/draw/index";
import type { Stream, Flying } from "../model/engine/run-items";
import { staged } from "../drawing/picture/renderers";
import { describeLinks } from "./link-list";
import { withTrails } from "./trails";
import { isSystem } from "../model/engine/program";
import { span } from "../model/engine/time";
import { hasFlag, nodeFrame, sameRef, type Hands, type Part, type View } from "../model/view/view";
import { Width } from "../base/dom/width";
import type { Surface } from "./surface";
import { Words } from "../base/words/player";
import * as Say from "../base/words/player";

/** The minimum time between updates of the screen reader's list during playback, in ms. */
const listIntervalMs = 1000;
/** How many of its options are written in one frame of playback. The browser lays out each one that changes. */
const optionsPerFrame = 25;
/** Outside the full player, a diagram that would be higher than this, in px, is scaled down. */
const maxDiagramHeight = 480;
/** How far a compact figure's icons may exceed its height, in px. */
const iconOverhang = 20;

interface Option {
  ref: Ref;
  text: string;
}

export class Cluster implements Part {
  readonly element = h("figure", { class: "cluster", role: "none" });
  readonly #svg = document.createElementNS("http://www.w3.org/2000/svg", "svg");
  readonly #list = h("div", { role: "listbox", tabindex: 0, class: "field", "aria-label": Words.cluster });
  readonly #options = h("div", { class: "ql-vh" });
  /** The text form of the stage's cards that belong to no node. */
  readonly #asides = h("p", { class: "ql-vh" });
  readonly #cluster = new Picture(this.#svg, () => this.surface.redraw());
  readonly #width = new Width(this.element, () => this.surface.redraw());
  readonly #uid = newId();
  #view: View | undefined;
  #flying: readonly Flying[] = [];
  #listed: Option[] = [];
  #listedAt = 0;
  /** How many of #listed are up to date in the page. */
  #written = 0;
  #ignoreClick = false;
  #tooManyIcons = false;
  /** Supplies the bulk traffic for a stage. */
  streams: ((view: View) => readonly Stream[] | undefined) | undefined;
  /** The height into which a stage must fit, if there is a limit. */
  maxHeight: ((view: View) => number | undefined) | undefined;
  /** Whether the figure has a fixed, low height, in which a stage is drawn as icons. */
  compact = false;
  /** Whether a stage that is too high takes its compact form, instead of being scaled down. */
  unscaled = false;
  /** Whether the compact form puts showing all of a log before a roomy picture. */
  lossless = false;
  /** The width to draw at while the diagram is hidden, for saving it as a picture. By default a hidden diagram is not drawn. */
  declare closedWidth?: number | undefined;

  constructor(
    private readonly hands: Hands,
    /** Whether a click on a node opens its menu. Figures without an inspector need this. */
    private readonly menus: boolean,
    private readonly height: (view: View) => number,
  ) {
    this.#svg.setAttribute("aria-hidden", "true");
    this.#list.append(this.#svg, this.#options);
    this.element.append(this.#list, this.#asides);
    this.#svg.addEventListener("click", (e) => this.#onClick(e));
    this.#svg.addEventListener("contextmenu", (e) => this.#onContextMenu(e));
    this.#svg.addEventListener("pointermove", (e) => {
      this.#svg.style.cursor = this.#hit(e) ? "pointer" : "";
    });
    this.#list.addEventListener("focus", () => {
      // A click has already chosen a target. Keyboard focus starts at the selection.
      if (this.#list.matches(":focus-visible") && !this.#view?.focus) hands.point(this.#view?.chosen ?? this.#refs()[0]);
    });
    this.#list.addEventListener("blur", () => hands.point(undefined));
    this.#list.addEventListener("keydown", (e) => this.#onKey(e));
  }

  /** The surface on which the user draws cuts. */
  readonly surface: Surface = {
    svg: this.#svg,
    drawing: this.#cluster,
    redraw: () => this.#view && this.update(this.#view),
    hit: ({ x, y }) => this.#cluster.hit(x, y),
    nodeAt: (id) => this.#cluster.nodeAt(id),
    links: () => this.#cluster.linked(),
    swallow: () => {
      // The click follows the pointer release immediately, or never comes.
      this.#ignoreClick = true;
      setTimeout(() => (this.#ignoreClick = false));
    },
  };

  get focusable(): HTMLElement {
    return this.#list;
  }

  update(view: View): void {
    for (const _ of this.steps(view));
  }

  *steps(view: View): Generator {
    this.#view = view;
    const width = this.#width.px || this.closedWidth;
    if (!width) return;
    this.#flying = view.run.flying(view.k, view.t, view.chosen?.kind === "message" ? view.chosen.id : undefined);
    const changed = new Set<string>();
    if (view.calm && !view.playing) {
      const node = view.run.event(view.k)?.n;
      if (node) changed.add(node);
    }
    const fitted = this.surface.fit?.(view, width), [wide, height] = fitted ?? [width, this.height(view)];
    // A diagram says nothing as icons, so a compact figure draws its nodes as circles. So it does if the icons don't fit.
    const { stage, ...bare } = view.frame, asCircles = this.compact && (stage?.rows === true || this.#tooManyIcons);
    const frame = asCircles ? bare : view.frame, limit = this.#tooManyIcons ? height : this.maxHeight?.(view);
    yield;
    yield* this.#cluster.steps({
      width: wide,
      height,
      maxHeight: fitted ? fitted[2] : (limit ?? (stage?.rows && maxDiagramHeight)) || undefined,
      unscaled: this.unscaled || this.#tooManyIcons || (view.whole && view.narrow),
      lossless: this.lossless,
      callouts: view.callouts,
      decl: view.decl,
      frame,
      t: view.t,
      flying: view.frame.stage ? withTrails(view, this.#flying) : this.#flying,
      streams: view.frame.stage && this.streams?.(view),
      detail: this.compact ? "named" : "full",
      chosen: view.chosen,
      focus: view.focus,
      still: !view.playing && view.how !== "film",
      changed,
    });
    if (this.compact && stage && !asCircles && Number(this.#svg.getAttribute("height")) > height + iconOverhang) {
      this.#tooManyIcons = true;
      return yield* this.steps(view);
    }
    yield;
    const now = performance.now();
    // The last frame of playback can arrive after it has stopped.
    const moving = view.how === "film" || (view.how === "play" && view.playing);
    if (!moving || now - this.#listedAt > listIntervalMs) {
      this.#listedAt = now;
      this.#updateList(view);
    }
    this.#writeOptions(view, moving ? optionsPerFrame : Infinity);
    const at = this.#listed.findIndex((o) => sameRef(o.ref, view.focus));
    setAttr(this.#list, "aria-activedescendant", at < 0 ? undefined : `${this.#uid}-${at}`);
  }

  /** The viewport position of a node, message or link. */
  where(ref: Ref): { x: number; y: number } {
    const at = ref.kind === "node" ? this.#cluster.nodeAt(ref.id) : ref.kind === "message" ? this.#cluster.messageAt(ref.id) : this.#middle(ref.from, ref.to);
    return placeInWindow(this.#svg, at ?? { x: 20, y: 20 });
  }

  boxOf(id: string): ReturnType<Picture["boxOf"]> {
    return this.#cluster.boxOf(id);
  }

  /** A default position for a menu that has no target. */
  middle(): { x: number; y: number } {
    return placeInWindow(this.#svg, { x: this.#width.px / 2 - 170, y: 40 });
  }

  #middle(from: string, to: string): { x: number; y: number } | undefined {
    const a = this.#cluster.nodeAt(from), b = this.#cluster.nodeAt(to);
    return a && b && { x: (a.x + b.x) / 2, y: (a.y + b.y) / 2 };
  }

  #hit(e: MouseEvent): Ref | undefined {
    const { x, y } = placeOn(this.#svg, e);
    return this.#cluster.hit(x, y);
  }

  #onClick(e: MouseEvent): void {
    const ref = this.#hit(e), view = this.#view;
    if (!view || this.#ignoreClick) return;
    const again = sameRef(ref, view.chosen);
    this.hands.choose(ref);
    if (!ref) return;
    // With the expert tools, and in a system, the first click on a node only fills the inspector, which offers the actions. A room's
    // drawer may cover the inspector.
    if (view.narrow || this.menus || this.element.closest(".covered") || (this.element.closest(".plain") && !isSystem(view.session.module)) || ref.kind !== "node" || again) this.hands.menu(ref, { x: e.clientX, y: e.clientY });
  }

  #onContextMenu(e: MouseEvent): void {
    const ref = this.#hit(e);
    if (!ref) return;
    e.preventDefault();
    this.hands.choose(ref);
    this.hands.menu(ref, { x: e.clientX, y: e.clientY });
  }

  #onKey(e: KeyboardEvent): void {
    const view = this.#view;
    if (!view || e.altKey || e.ctrlKey || e.metaKey) return;
    if (e.key === "ArrowDown" || e.key === "ArrowUp") {
      e.preventDefault();
      const refs = this.#refs();
      const at = refs.findIndex((r) => sameRef(r, view.focus));
      this.hands.point(refs[at < 0 ? 0 : (at + (e.key === "ArrowDown" ? 1 : -1) + refs.length) % refs.length]);
    } else if (e.key === "Enter" && !e.repeat) {
      const ref = view.focus ?? view.chosen;
      if (!ref) return;
      e.preventDefault();
      this.hands.choose(ref);
      this.hands.menu(ref, undefined);
    }
  }

  #refs(): Ref[] {
    return this.#view ? this.#allOptions(this.#view).map((o) => o.ref) : [];
  }

  #allOptions(view: View): Option[] {
    return [...describeItems(view, this.#flying), ...describeLinks(view.frame)];
  }

  #updateList(view: View): void {
    this.#listed = this.#allOptions(view);
    this.#written = 0;
    setText(this.#asides, view.frame.stage?.cards.filter((c) => c.id.startsWith("@")).map((c) => staged()?.cardText(c)).join(". ") ?? "");
  }

  #writeOptions(view: View, most: number): void {
    const options = this.#options, listed = this.#listed;
    while (options.children[listed.length]) options.lastChild?.remove();
    for (const o of listed.slice(this.#written, this.#written + most)) {
      const i = this.#written++;
      const e = options.children[i] ?? options.appendChild(h("div", { role: "option", id: `${this.#uid}-${i}` }));
      setText(e, o.text);
      setAttr(e, "aria-selected", String(sameRef(o.ref, view.chosen)));
    }
  }
}

/** Text descriptions of the diagram's nodes and in-flight messages. */
export function describeItems(view: View, flying: readonly Flying[]): Option[] {
  const { cards = [], groups } = view.frame.stage ?? {}, texts = new Map<string, (string | undefined)[]>();
  for (const c of cards) {
    const [node = ""] = c.id.split("/");
    const bareDisc = !c.widgets && groups?.some((g) => g.large && g.name === c.group);
    const text = bareDisc ? staged()?.discText(c, view.decl.epoch) : staged()?.cardText(c, view.gate !== undefined);
    texts.set(node, [...(texts.get(node) ?? []), text]);
  }
  const nodes = view.frame.nodes.map((n): Option => ({ ref: { kind: "node", id: n.id }, text: [nodeText(n, view), ...(texts.get(n.id) ?? [])].filter(Boolean).join("; ") }));
  const regions = (view.frame.regions ?? []).map((r): Option => ({ ref: { kind: "node", id: r.name }, text: nodeText(nodeFrame(view, r.name) as NodeFrame, view) + (r.nodes.length ? `: ${r.nodes.join(", ")}` : "") }));
  return [...nodes, ...regions, ...flying.map((f): Option => ({ ref: { kind: "message", id: f.id }, text: messageText(f, view) }))];
}

/** Describes a node: its ID, status, epoch, summary, committed entries and flags. */
export function nodeText(n: NodeFrame, view: View): string {
  const crashed = hasFlag(n, "crashed");
  const epoch = view.decl.epoch && n.epoch ? `${view.decl.epoch} ${n.epoch}` : "";
  const committed = n.cells?.filter((c) => c.mark === "committed").length ?? 0;
  return [n.id, crashed ? "" : labelOf(view.decl.statuses, n.status), epoch, crashed ? "" : n.tally, committed ? Say.committed(committed) : "", ...(n.flags ?? [])].filter(Boolean).join(", ");
}

/** Describes a message: its kind, sender and receiver, and its arrival time or state. */
function messageText(f: Flying, view: View): string {
  const lands = view.run.message(f.id)?.send.lands ?? 0;
  const when = f.state === "flying" && lands > view.t ? Say.landsIn(span(lands - view.t)) : "";
  return [[f.kind, f.arg].filter(Boolean).join(" "), Say.way(f.from, f.to), when, f.state === "flying" ? "" : f.state, f.note].filter(Boolean).join(", ");
}
