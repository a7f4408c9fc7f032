// The stage: cards with widgets, links between them, and messages on the links. It knows no protocol. Picture hands it every frame
// that has a stage.

import type { Card, Frame, Stage } from "../../base/bridge/schema";
import { labelOf, shapeOf } from "../draw/ink";
import type { Stream } from "../../model/engine/run-items";
import type { Ref, Scene } from "../../model/view/scene";
import { Keyed, make, moveTo, set } from "../draw/svg";
import * as Say from "../../base/words/stage";
import type { Box, Layout } from "./box";
import { cardSize, drawCard, drawIconCard, headerHeight, lineOf, type LinePlace } from "./card";
import { inForm } from "./compact";
import { around, center, clamp, contains, distance, distanceToLeg, roundedPath, type Point, type Rect } from "./geometry";
import { boxes, diagram, modulesOf } from "./graph-loader";
import { Labels } from "./labels";
import { shapeKey, type Detail } from "./layout";
import { drawLegend } from "./legend";
import { logWindows } from "./logs";
import { drawDot, drawTile, loadOf } from "./members";
import { hasClock, withClocks } from "./clocks";
import { flagsText, isDown, nodeOf, shownFlags } from "./nodes";
import { Pen, widthOf } from "./pen";
import { planStage } from "./plan";
import { drawDisc, Ring } from "./ring";
import { isMember, Router } from "./router";
import { fences } from "./sides";
import { streamsByWire, Traffic } from "./traffic";
import type { Wire } from "./wire";
import { drawWires } from "./wires";
import { Wiring } from "./wiring";
import { withPhrases } from "./phrases";

export { cardText, discText } from "./describe";
export { bringWidgets, canDraw, loadModules } from "./graph-loader";
export { planStage, shapeKey };

/** How far from a message or a link, in px, a press still selects it. */
const messageReach = 16, linkReach = 14;
const nowhere: Rect = { x: -1, y: -1, w: 0, h: 0 };
/** How long cards may take to draw in one animation frame, in ms. The browser then needs about twice that for their style and layout. */
const cardBudgetMs = 3;
const noStreams: readonly Stream[] = [];

/** A group that is redrawn only when its key changes. */
class Cached {
  readonly #pen = new Pen();
  readonly root = this.#pen.root;
  #key = "";

  draw(key: string, paint: (pen: Pen) => void): void {
    if (key === this.#key) return;
    this.#key = key;
    paint(this.#pen);
    this.#pen.sweep();
  }
}

const scaled = <T extends Rect>(r: T, k: number): T => ({ ...r, x: r.x * k, y: r.y * k, w: r.w * k, h: r.h * k });

export class StageView {
  readonly root = make("g", "sg");
  readonly #frames = new Cached();
  readonly #frameLayer = make("g");
  readonly #cardLayer = make("g");
  readonly #nodeFrames = new Keyed(this.#frameLayer, () => new Cached());
  readonly #cards = new Keyed(this.#cardLayer, () => new Cached());
  readonly #wires = new Pen();
  readonly #partition = new Pen();
  readonly #ringLabels = new Pen();
  readonly #traffic = new Traffic();
  readonly #selection = new Cached();
  #timers: InstanceType<NonNullable<typeof diagram>["Timers"]> | undefined;
  height = 0;

  /** The layout is drawn at this scale. All public methods use the picture's coordinates. */
  #scale = 1;
  #limited = false;
  #legend = true;
  #layouts = 0;
  /** The stage in the form that the layout has. */
  #stage: Stage | undefined;
  #layout: Layout | undefined;
  #router: Router | undefined;
  #layoutKey = "";
  #wiring: Wiring | undefined;
  #streams: ReadonlyMap<Wire, Stream> = new Map();
  /** What links' labels must avoid of the groups and rings, and all that messages' labels must avoid. */
  #framesTaken: Rect[] = [];
  #taken: Rect[] = [];
  #takenWithTraffic: Rect[] = [];
  /** What the still parts were last drawn from. */
  #drawn: readonly unknown[] = [];
  /** The cards that have yet to be brought up to date, those that have waited longest first. */
  readonly #waiting = new Map<Cached, () => void>();
  #frame: Frame | undefined;
  /** The card of a selected tile, dot or disc, which covers its neighbors. */
  #opened: (Rect & { id: string }) | undefined;

  constructor(parent?: Element) {
    parent?.append(this.root);
    this.root.append(this.#frames.root, this.#frameLayer, this.#wires.root, this.#cardLayer, this.#partition.root, this.#ringLabels.root, this.#traffic.root, this.#selection.root);
  }

  /** Draws a scene, yielding between its parts. */
  *steps(scene: Scene, given: Stage): Generator {
    const { frame, detail = "full", streams = noStreams } = scene, flags = new Map(frame.nodes.map((n) => [n.id, shownFlags(n.flags)]));
    // A diagram spells out the locks that a node holds, so there the flag is only for nodes that a challenge locks.
    if (given.rows) for (const [id, own] of flags) if (own.includes("locked") && !frame.challenge?.locked?.includes(id)) flags.set(id, own.filter((f) => f !== "locked"));
    const inputs = [given, frame.links, frame.nodes.map((n) => n.flags?.join() ?? "").join(" "), scene.width, scene.height, scene.maxHeight, scene.unscaled, scene.lossless, detail, streams];
    const previous = this.#layout;
    let stage = this.#stage ?? given;
    this.#frame = frame;
    if (inputs.some((x, i) => x !== this.#drawn[i])) {
      const layout = this.#layOut(scene, given);
      stage = inForm(given, layout.packing);
      this.#stage = stage;
      this.#drawn = []; // the caller may abandon these steps
      yield;
      this.#drawFrames(stage, layout, flags, detail);
      this.#queueCards(scene, stage, layout, flags, detail);
      if (layout !== previous) this.#drawCards(Infinity);
      yield;
      this.#drawWires(scene, stage, layout, streams, flags);
      this.#drawn = inputs;
    } else if (previous && stage.cards.some(hasClock)) this.#queueCards(scene, stage, previous, flags, detail);
    const layout = this.#layout, wiring = this.#wiring;
    if (!layout || !wiring) return;
    this.#drawCards(scene.still === false ? cardBudgetMs : Infinity);
    if (diagram && !this.#timers) this.#partition.root.after((this.#timers = new diagram.Timers()).root);
    if (detail === "full") this.#timers?.draw(scene, stage, layout);
    const bounds = { x: 0, y: 0, w: layout.width, h: layout.bottom };
    this.#takenWithTraffic = [...this.#taken];
    this.#traffic.draw(withPhrases(scene, stage), wiring, this.#streams, detail === "full" ? new Labels(bounds, this.#takenWithTraffic) : undefined, layout);
    this.#drawSelection(scene, stage, layout, wiring, flags);
  }

  #layOut(scene: Scene, stage: Stage): Layout {
    const key = `${scene.width} ${scene.height} ${scene.maxHeight} ${scene.unscaled} ${scene.lossless} ${scene.detail} ${stage.legend?.length} ${shapeKey(stage)}`;
    if (!this.#layout || key !== this.#layoutKey) {
      ({ layout: this.#layout, height: this.height, scale: this.#scale, limited: this.#limited, legend: this.#legend } = planStage(scene, stage));
      set(this.root, "transform", this.#scale < 1 ? `scale(${this.#scale})` : undefined);
      set(this.root, "data-modules", modulesOf(stage) || undefined); // for preloadPicture
      this.#layouts++;
      [this.#layoutKey, this.#router] = [key, new Router(this.#layout)];
    }
    return this.#layout;
  }

  #drawFrames(stage: Stage, layout: Layout, flags: ReadonlyMap<string, readonly string[]>, detail: Detail): void {
    const rings = stage.groups?.some((g) => g.ring) && stage.cards.map((c) => [c.tokens, c.ink, c.status, c.note, c.shape, c.tally, flags.get(c.id)]);
    this.#frames.draw(JSON.stringify([this.#layoutKey, stage.groups, stage.legend, rings]), (pen) => {
      this.#framesTaken = [...layout.titles];
      for (const [id, box] of layout.boxes) {
        const group = stage.groups?.find((g) => `@${g.name}` === id), title = layout.titles.find((t) => contains(box, t) && t.y < box.y + 8);
        if (box.kind === "ring" && group) {
          const members = stage.cards.filter((c) => layout.boxes.get(c.id)?.parent === id), flagsOf = (node: string): readonly string[] => flags.get(node) ?? [];
          this.#framesTaken.push(...(box.large && diagram ? diagram.labelCircle(this.#ringLabels, layout, box, members, flagsOf) : new Ring(box, members).draw(pen, this.#ringLabels, group, flagsOf)));
        }
        if (box.kind !== "group" && box.kind !== "crowd") continue;
        if (group?.kind && detail === "full") boxes?.draw(pen, group, box);
        else pen.rect("sg-well", box, 3);
        if (!title || !group) continue;
        const room = box.x + box.w - title.x - (layout.packing ? 4 : 8), width = pen.text("t-b", title.x, title.y + 13, group.name, room) + 7;
        // On a phone, links come down through the note, so it lies above them.
        const [notePen, style] = layout.narrow || layout.packing ? [this.#ringLabels, "t-faint t-halo on-well"] : [pen, "t-faint"];
        const note = !layout.narrow || widthOf(group.note ?? "") <= room - width ? notePen.text(style, title.x + width, title.y + 13, group.note, room - width) : 0;
        this.#framesTaken.push({ ...title, w: width + note });
      }
      const dots = [...layout.boxes.values()].some((box) => box.kind === "dot");
      if (this.#legend) drawLegend(pen.group("sg-legend", 0, this.#limited ? layout.height : layout.bottom), stage, layout.width, !this.#limited, dots);
      this.#ringLabels.sweep();
    });
  }

  /** Draws waiting cards until some time has passed, so that a busy stage spreads them over several animation frames. */
  #drawCards(budgetMs: number): void {
    const end = performance.now() + budgetMs;
    for (const [mark, draw] of this.#waiting) {
      this.#waiting.delete(mark);
      draw();
      if (performance.now() > end) return;
    }
  }

  #queueCards({ decl, frame, t, still }: Scene, stage: Stage, layout: Layout, flags: ReadonlyMap<string, readonly string[]>, detail: Detail): void {
    const peak = Math.max(0, ...stage.cards.filter((c) => layout.boxes.get(c.id)?.kind === "dot").map(loadOf));
    const windows = logWindows(stage.cards), statuses = new Map(frame.nodes.map((n) => [n.id, n.status]));
    for (const given of stage.cards.flatMap((c) => [c, ...(c.parts ?? [])])) {
      const box = layout.boxes.get(given.id), own = flags.get(nodeOf(given.id)) ?? [], status = statuses.get(given.id) ?? "", shape = shapeOf(decl, status);
      if (!box || box.large) continue;
      // A node that is down is no longer what it last said it was.
      const card = withClocks(isDown(own) && given.status === labelOf(decl.statuses, status) ? { ...given, status: "" } : given, t, still === false);
      const mark = (box.kind === "frame" ? this.#nodeFrames : this.#cards).take(card.id), logs = card.widgets?.filter((w) => w.kind === "log").flatMap((w) => w.lines ?? []);
      // A log's window can move because of another card's log.
      const window = logs?.length && [windows.cellWidth, logs.map((l) => [4, 8, 16].map((cells) => windows.from(l.name ?? "", cells)))];
      moveTo(mark.root, box.x, box.y);
      set(mark.root, "data-card", card.id);
      this.#waiting.set(mark, () => mark.draw(JSON.stringify([box.kind === "dot" ? [card.shape, card.ink, card.excluded, loadOf(card), peak] : card, own, shape, box.kind, box.w, box.h, window, layout.rows && this.#layouts]), (pen) => {
        if (box.kind === "dot") drawDot(pen, card, box, own, shape, peak);
        else if (box.kind === "tile") drawTile(pen, card, box, own, shape);
        else if (box.kind === "disc") drawDisc(pen, card, box, own);
        else if (detail !== "full") drawIconCard(pen, card, box, own, detail === "named");
        else drawCard(pen, card, box, own, { axis: card.id === layout.axis, windows, spanOf: (id) => layout.boxes.get(id) });
      }));
    }
    this.#cards.sweep();
    this.#nodeFrames.sweep();
  }

  #drawWires({ frame, detail = "full" }: Scene, stage: Stage, layout: Layout, streams: readonly Stream[], flags: ReadonlyMap<string, readonly string[]>): void {
    const wiring = (this.#wiring = new Wiring(stage, frame, layout, this.#router as Router, detail === "full"));
    // A node's flags straddle the top of its card. A frame's header is all that it has to keep free.
    const solid = [...layout.boxes].filter(([, b]) => b.kind === "card" || b.kind === "crowd" || b.kind === "frame").flatMap(([id, b]): Rect[] => {
      const flag = flagsText(flags.get(b.parent === nodeOf(id) ? "" : nodeOf(id)) ?? []), w = widthOf(flag, "t-xs t-b") + 12;
      return [{ ...b, y: b.y - 1, h: (b.kind === "frame" ? headerHeight - 4 : b.h) + 1 }, ...(flag ? [{ x: b.x + b.w - w - 7, y: b.y - 9, w, h: 9 }] : [])];
    });
    const labels = new Labels({ x: 0, y: 0, w: layout.width, h: layout.bottom }, [...solid, ...this.#framesTaken]);
    this.#streams = streamsByWire(streams, wiring);
    const lineY = (card: Card, name: string, width: number): number => lineOf(card, name, false, width)?.y ?? 0;
    const partition = layout.rows && diagram ? new diagram.Partition(stage, frame, layout, lineY) : detail === "full" ? fences(frame, layout, wiring.wires) : undefined;
    const rates = new Map([...this.#streams].filter(([, s]) => s.requests).map(([wire, s]) => [wire, Say.rate(s.requests)]));
    drawWires(this.#wires, partition?.soften(wiring.wires) ?? wiring.wires, detail === "full" ? labels : undefined, rates, partition && (() => partition.draw(this.#partition, labels)));
    this.#wires.sweep();
    this.#partition.sweep();
    this.#taken = labels.taken.filter((r) => r.w > 3 && r.h > 3);
  }

  #drawSelection({ chosen, focus, changed, detail = "full" }: Scene, stage: Stage, layout: Layout, wiring: Wiring, flags: ReadonlyMap<string, readonly string[]>): void {
    const id = chosen?.kind === "node" ? chosen.id : "", box = layout.boxes.get(id), card = box && isMember(box) && detail === "full" ? stage.cards.find((c) => c.id === id) : undefined;
    const outlined = [id, focus?.kind === "node" ? focus.id : "", ...changed];
    this.#selection.draw(JSON.stringify([this.#layoutKey, chosen, focus, outlined, card, outlined.map((node) => flags.get(node))]), (pen) => {
      const outline = (classes: string, ref: Ref | undefined): void => {
        const own = ref?.kind === "node" ? [ref.id, ...stage.cards.filter((c) => c.id.startsWith(`${ref.id}/`)).map((c) => c.id)] : [];
        const legs = ref?.kind === "link" ? wiring.path(ref.from, ref.to) : undefined;
        // A large disc draws its own outlines.
        for (const end of own) {
          const b = this.#boxOf(end);
          if (!b || b.large) continue;
          const flagRise = b.kind === "card" && flagsText(flags.get(end) ?? []) ? 9 : 0; // the outline goes around the flag
          pen.rect(`sel ${classes}`, around({ x: b.x, y: b.y - flagRise }, { x: b.x + b.w, y: b.y + b.h }, 3), b.kind === "disc" || b.kind === "dot" ? b.w : 5);
        }
        if (legs) pen.path(`pick ${classes}`, roundedPath(legs));
      };
      for (const node of changed) outline("changed", { kind: "node", id: node });
      outline("", chosen);
      outline("cursor", focus);
      this.#opened = box && card?.widgets ? this.#open(pen, card, box, layout, flags.get(id) ?? []) : undefined;
    });
  }

  /** Draws the card of a tile, dot or disc next to it. */
  #open(pen: Pen, card: Card, box: Box, layout: Layout, flags: readonly string[]): Rect & { id: string } {
    const w = Math.min(cardSize(card, true).want, 360, layout.width), h = cardSize(card, true, w).height, below = box.y + box.h + 8;
    const rect = { x: Math.round(clamp(center(box).x - w / 2, 0, layout.width - w)), y: Math.round(below + h <= this.height / this.#scale ? below : Math.max(0, box.y - 8 - h)), w, h };
    drawCard(pen.group("sg-opened", rect.x, rect.y), card, rect, flags, { axis: true, windows: logWindows([card]) });
    return { ...rect, id: card.id };
  }

  /** What is at a point: a message, else a node, else a link. */
  hit({ x, y }: Point): Ref | undefined {
    const p = { x: x / this.#scale, y: y / this.#scale }, pill = [...this.#traffic.pills].find(([, r]) => contains(r, p));
    if (this.#opened && contains(this.#opened, p)) return { kind: "node", id: this.#opened.id };
    if (pill) return { kind: "message", id: pill[0] };
    const nearest = <T>(items: Iterable<T>, reach: number, distanceOf: (item: T) => number): T | undefined => [...items].filter((x) => distanceOf(x) <= reach).sort((a, b) => distanceOf(a) - distanceOf(b))[0];
    const nodes = [...(this.#layout?.boxes ?? [])].filter(([id]) => nodeOf(id)), inside = nodes.find(([, b]) => contains(b, p));
    const message = nearest(this.#traffic.spots, inside ? messageReach / 2 : messageReach, ([, at]) => distance(at, p));
    if (message) return { kind: "message", id: message[0] };
    const node = inside ?? nearest(nodes.filter(([, b]) => isMember(b)), 22, ([, b]) => distance(center(b), p) - (b.large ? b.w / 2 - 12 : 0));
    if (node) return { kind: "node", id: nodeOf(node[0]) };
    const wire = nearest(this.#wiring?.wires.filter((w) => w.from && w.to && w.from !== w.to) ?? [], linkReach, (w) => Math.min(...w.legs.map((leg) => distanceToLeg(p, leg))));
    if (wire) return { kind: "link", from: wire.from, to: wire.to };
    const region = this.#frame?.regions?.find((r) => contains(this.#boxOf(r.name) ?? nowhere, p));
    return region && { kind: "node", id: region.name };
  }

  /** The pairs of nodes that exchange messages. */
  linked(): [string, string][] {
    return this.#wiring?.pairs(this.#frame?.nodes.map((n) => n.id) ?? []) ?? [];
  }

  /** The corners of the path between two nodes. */
  pathOf(a: string, b: string): Point[] {
    const legs = this.#wiring?.path(a, b) ?? [];
    return [...legs.slice(0, 1).map((l) => l.from), ...legs.map((l) => l.to)].map((p) => this.#onPicture(p));
  }

  /** The box of a card, or that of the group which holds a region's nodes. */
  boxOf(id: string): Box | undefined {
    const box = this.#boxOf(id);
    return box && scaled(box, this.#scale);
  }

  /** The vertical center of a card's line, such as "n1#log", and its empty part; undefined if it is not shown. */
  lineAt(end: string): LinePlace | undefined {
    const at = end.indexOf("#"), id = end.slice(0, at), box = this.#boxOf(id), card = this.#stage?.cards.flatMap((c) => [c, ...(c.parts ?? [])]).find((c) => c.id === id);
    const line = at > 0 && card && box?.kind === "card" && box.h > 30 ? lineOf(card, end.slice(at + 1), id === this.#layout?.axis, box.w) : undefined;
    return box && line && { depth: line.depth, y: (box.y + line.y) * this.#scale, gap: line.gap.map((x) => (box.x + x) * this.#scale) };
  }

  /** What marks on top of the stage must not cover: its labels and messages, and its cards without their padding. */
  taken(): Rect[] {
    return this.#takenWithTraffic.map((r) => scaled("kind" in r ? { x: r.x + 8, y: r.y, w: r.w - 16, h: r.h } : r, this.#scale));
  }

  #onPicture({ x, y }: Point): Point {
    return { x: x * this.#scale, y: y * this.#scale };
  }

  #boxOf(id: string): Box | undefined {
    const all = this.#layout?.boxes, member = this.#frame?.regions?.find((r) => r.name === id)?.nodes[0];
    return all?.get(member ? (all.get(member)?.parent ?? "") : id);
  }

  messageAt(id: string): Point | undefined {
    const at = this.#traffic.spots.get(id);
    return at && this.#onPicture(at);
  }
}
