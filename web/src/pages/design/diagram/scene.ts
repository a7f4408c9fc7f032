// Keeps the boxes, notes, regions and arrows on the page in step with the design and the playhead.

import { computed, effect, signal } from "@preact/signals-core";
import { h, setAttr } from "../../../base/dom/dom";
import { Words } from "../../../base/words/design-diagram";
import { placing, type Point } from "../description";
import { patchOnChange } from "../dom";
import type { Pin } from "../analysis";
import type { Selection, Workspace } from "../workspace";
import { arrowheads, arrowOfPin, ArrowView } from "./arrows";
import { Camera } from "./camera";
import { drawBox, pinButton } from "./cards";
import { bounds, position, type Rect } from "./geometry";
import { svg } from "./icons";
import { placeLabels, type Label } from "./labels";
import { around, frames, tidy, type Places } from "./layout";
import { fromAfar, onBorder, pinSize, placePins } from "./pins";
import { regionElements, titleOf } from "./regions";
import { route, routeEach, type Route } from "./routes";
import { shapesOf, type Box, type Shape } from "./shapes";

/** How long routing may keep the page busy at a time, in ms. */
const sliceMs = 6;
const nextTask = (): Promise<void> => new Promise((resume) => void setTimeout(resume));

export const nameOf = (s: Selection | undefined): string => (s?.kind === "box" || s?.kind === "note" ? s.name : "");

export class Scene {
  readonly wires = svg("svg", { class: "wires", "aria-hidden": "true" }, arrowheads());
  readonly #frames = h("div");
  readonly #cards = h("div");
  readonly #labels = h("div");
  readonly #pins = h("div", { class: "pins" });
  readonly layer = h("div", { class: "layer" }, this.#frames, this.wires, this.#cards, this.#labels, this.#pins);
  readonly surface: HTMLElement = h("div", { class: "surface", tabindex: 0, role: "application", "aria-label": Words.diagram, "aria-description": Words.keys }, this.layer);
  readonly camera = new Camera(this.surface, this.layer);
  readonly shapes = computed(() => shapesOf(this.workspace.design.description.value));
  readonly places = signal<Places>(new Map());
  /** The boxes and notes that move together, if several are selected. */
  readonly group = signal<ReadonlySet<string>>(new Set());
  readonly cards = new Map<string, HTMLElement>();
  readonly #arrows = new Map<string, ArrowView>();
  /** Positions that are not in the text yet. */
  readonly #held = new Map<string, Point>();
  #routes = new Map<string, Route>();
  #spots = new Map<string, Label>();
  #tidied = { key: "", width: 0, places: new Map<string, Rect>() };
  readonly #pinSize = computed(() => pinSize(this.camera.view.value.k));
  readonly #seats = computed(() => this.#pinSize.value <= pinSize(0.8));
  #routed = "";
  #framed = "";
  #pinned = "";

  constructor(readonly workspace: Workspace) {
    this.shapes.subscribe(() => this.#sync());
    this.camera.size.subscribe(() => {
      this.#sync();
      if (!this.camera.panned) this.fit();
    });
    effect(() => this.#paint());
    effect(() => this.#drawPins(this.#pinSize.value));
    effect(() => this.#drawRegions());
    effect(() => void this.layer.classList.toggle("playing", workspace.playback.playing.value));
  }

  get all(): Shape[] {
    return [...this.shapes.peek().boxes, ...this.shapes.peek().notes];
  }

  /** Whether the layout is still automatic. */
  get automatic(): boolean {
    return !this.#held.size && this.shapes.peek().boxes.every((b) => !b.position);
  }

  box(name: string): Box | undefined {
    return this.shapes.peek().boxes.find((b) => b.name === name);
  }

  selectionOf(name: string): Selection {
    return this.box(name) ? { kind: "box", name, machine: "" } : { kind: "note", name };
  }

  elementOf(s: Selection | undefined): HTMLElement | undefined {
    return s?.kind === "arrow" ? this.#arrows.get(s.id)?.label : this.cards.get(nameOf(s));
  }

  rectOf(s: Selection | undefined): Rect | undefined {
    return s?.kind === "arrow" ? this.#spots.get(s.id) : this.places.peek().get(nameOf(s));
  }

  /** Selects something, and gives it the focus. */
  select(s: Selection | undefined): void {
    if (this.group.peek().size) this.group.value = new Set();
    this.workspace.selection.value = s;
    this.focus();
  }

  focus(): void {
    (this.elementOf(this.workspace.selection.peek()) ?? this.surface).focus({ preventScroll: true });
  }

  fit(): void {
    this.camera.fit(this.#extent());
  }

  /** The gesture that keeps everything where it is now, or none if the text says so already. */
  pinning(): string[] {
    const loose = this.all.filter((s) => !s.position || this.#held.has(s.name)).map((s) => s.name);
    return loose.length ? [placing([...this.places.peek()].filter(([name]) => loose.includes(name)))] : [];
  }

  /** Moves boxes on the page only, and reroutes only their arrows. */
  hold(moves: ReadonlyMap<string, Point>): void {
    const places = new Map(this.places.peek());
    for (const [name, { x, y }] of moves) {
      const old = places.get(name);
      if (!old) continue;
      places.set(name, { ...old, x, y });
      this.#held.set(name, { x, y });
    }
    const still = new Set(this.shapes.peek().arrows.filter((a) => !moves.has(a.from) && !moves.has(a.to)).map((a) => a.id));
    this.#routed = this.#keyOf(places);
    this.#draw(places, (id) => still.has(id));
  }

  /** Writes the held positions to the text. They stay held until it has them, so nothing flickers back. */
  async commit(): Promise<void> {
    const written = new Map(this.#held);
    if (!written.size) return;
    await this.workspace.edit(...this.pinning());
    // The edit has just updated every view, so the rest gets another task.
    await nextTask();
    for (const [name, p] of written) if (this.#held.get(name) === p) this.#held.delete(name);
    this.#sync();
    void this.#reroute();
  }

  release(): void {
    this.#held.clear();
    this.#sync();
    void this.#reroute();
  }

  /** What the routes depend on. */
  #keyOf(places: Places): string {
    return JSON.stringify([Array.from(places, ([name, r]) => [name, r.x, r.y, r.w, r.h].join()).sort(), this.shapes.peek().arrows.map((a) => [a.id, a.from, a.to, a.label])]);
  }

  /** Routes all arrows again after a move, a few at a time. It gives up if the diagram changes meanwhile. */
  async #reroute(): Promise<void> {
    const key = this.#routed, routes = new Map<string, Route>(), each = routeEach(this.places.peek(), this.shapes.peek().arrows);
    for (let done = false; ; ) {
      await nextTask();
      if (key !== this.#routed) return;
      if (done) break;
      for (const end = performance.now() + sliceMs; !done && performance.now() < end; ) {
        const next = each.next();
        if (next.done) done = true;
        else routes.set(...next.value);
      }
    }
    [this.#routes, this.#spots] = [routes, new Map<string, Label>()];
    this.#draw(new Map(this.places.peek()), () => true);
  }

  #extent(): Rect {
    const corners = [...this.#routes.values()].flat().map((p) => ({ ...p, w: 0, h: 0 })), places = this.places.peek();
    return bounds([...places.values(), ...this.#spots.values(), ...corners, ...frames(this.all, places).map((f) => f.rect)]);
  }

  #layOut(): Places {
    const { all, camera: { room } } = this, { boxes, arrows } = this.shapes.peek();
    if (boxes.some((b) => b.position)) return around(all, arrows);
    // Neither a new label nor a panel that opens below the diagram may rearrange it.
    const key = JSON.stringify([boxes.map((b) => [b.name, b.w, b.h, b.region]), arrows.map((a) => [a.from, a.to])]);
    if (key !== this.#tidied.key || Math.abs(room.w / this.#tidied.width - 1) > 0.2) this.#tidied = { key, width: room.w, places: tidy(boxes, arrows, room) };
    return around(all.map((s) => ({ ...s, position: this.#tidied.places.get(s.name) ?? s.position })), arrows);
  }

  #sync(): void {
    const { all, camera } = this, { arrows } = this.shapes.peek(), hadFocus = this.surface.contains(document.activeElement);
    const replaced = all.filter((s) => this.cards.has(s.name)).length < all.length / 2, places = this.#layOut();
    for (const [name, rect] of places) places.set(name, { ...rect, ...this.#held.get(name) });
    for (const [name, card] of this.cards) if (!places.has(name) && this.cards.delete(name)) card.remove();
    for (const [id, view] of this.#arrows) if (!arrows.some((a) => a.id === id) && this.#arrows.delete(id)) view.remove();
    for (const { name } of all) {
      if (!this.cards.has(name)) this.cards.set(name, this.#cards.appendChild(h("div", { class: "shape", tabindex: 0, role: "group" })));
    }
    for (const { id } of arrows) {
      if (this.#arrows.has(id)) continue;
      const view = new ArrowView(id);
      this.#arrows.set(id, view);
      this.wires.append(view.wire);
      this.#labels.append(view.label);
    }
    const key = this.#keyOf(places), same = key === this.#routed;
    this.#routed = key;
    this.#draw(places, () => same);
    this.#paint();
    if (replaced || (!camera.panned && !this.#held.size && (this.automatic || ![...places.values()].every((r) => camera.shows(r))))) this.fit();
    if (hadFocus && !this.surface.contains(document.activeElement)) this.focus();
  }

  #draw(places: Places, keeps: (arrow: string) => boolean): void {
    const { arrows } = this.shapes.peek(), kept = <T>(old: Map<string, T>): Map<string, T> => new Map([...old].filter(([id]) => keeps(id)));
    this.#routes = route(places, arrows, kept(this.#routes));
    this.#spots = placeLabels([...places.values()], arrows, this.#routes, kept(this.#spots));
    for (const [id, view] of this.#arrows) view.move(this.#routes.get(id), this.#spots.get(id));
    for (const [name, rect] of places) {
      const card = this.cards.get(name);
      if (card && rect !== this.places.peek().get(name)) position(card, rect);
    }
    this.places.value = places;
  }

  #drawRegions(): void {
    const all = frames(this.all, this.places.value), cuts = this.workspace.playback.live.value?.cuts ?? [], key = JSON.stringify([all, cuts]);
    if (key !== this.#framed) this.#frames.replaceChildren(...regionElements(all, cuts));
    this.#framed = key;
  }

  /** The pins that sit on a machine: the first of each, unless the machines are too small. */
  #seated(): Pin[] {
    const { arrows } = this.shapes.peek(), pins = this.workspace.analysis.pins.value;
    const onMachines = !this.#seats.value ? [] : pins.filter((p) => !arrowOfPin(arrows, p) && this.box(p.box)?.machines.some((m) => m.name === p.machine));
    return onMachines.filter((p) => onMachines.find((first) => first.machine === p.machine) === p);
  }

  #drawPins(size: number): void {
    const places = this.places.value, seated = this.#seated(), labels = [...this.#spots.values()];
    const wishes = this.workspace.analysis.pins.value.filter((p) => !seated.includes(p)).flatMap((pin) => {
      const id = arrowOfPin(this.shapes.peek().arrows, pin)?.id ?? "", line = this.#routes.get(id), near = this.#spots.get(id)?.anchor, box = places.get(pin.box);
      return line && near ? [{ pin, line, near }] : box ? [{ pin, ...onBorder(box) }] : [];
    });
    const texts = [...(this.camera.far.value ? labels.map(fromAfar) : labels), ...frames(this.all, places).map(titleOf)];
    const pins = wishes.map((w) => w.pin), key = JSON.stringify([wishes, texts, [...places.values()], size]);
    if (key === this.#pinned) return;
    this.#pinned = key;
    patchOnChange(this.#pins, pins, () => pins.map(pinButton));
    this.#pins.style.fontSize = `${0.625 * size}px`;
    for (const [i, rect] of placePins(wishes, [...places.values()], texts, size).entries()) position(this.#pins.children[i] as HTMLElement, rect);
  }

  #paint(): void {
    const { playback, analysis, selection } = this.workspace, { boxes, notes, arrows } = this.shapes.value;
    const live = playback.live.value, blame = analysis.blame.value, selected = selection.value, group = this.group.value, far = this.camera.far.value;
    const pinned = new Set(analysis.pins.value.map((pin) => arrowOfPin(arrows, pin))), seated = this.#seated();
    const mark = (name: string, kind: "box" | "note", label: string): HTMLElement | undefined => {
      const card = this.cards.get(name);
      if (!card) return undefined;
      setAttr(card, `data-${kind}`, name);
      setAttr(card, `data-${kind === "box" ? "note" : "box"}`, undefined);
      setAttr(card, "aria-label", label);
      setAttr(card, "aria-current", nameOf(selected) === name || group.has(name) ? "true" : undefined);
      return card;
    };
    for (const box of boxes) {
      const { name } = box, card = mark(name, "box", [name, box.subtitle, box.region].filter(Boolean).join(", "));
      if (!card) continue;
      card.classList.toggle("loose", !box.connected);
      card.classList.toggle("blamed", blame.has(name));
      card.style.setProperty("--fits", `${Math.floor((box.w - 16) / (0.58 * name.length + 1.2))}px`);
      const pins = seated.filter((p) => p.box === name);
      drawBox(card, box, { live, far, blame: blame.get(name) ?? "", pins, selected: selected?.kind === "box" && selected.name === name ? selected.machine : undefined });
    }
    for (const { note } of notes) {
      const card = mark(note.name, "note", Words.note);
      if (card) patchOnChange(card, note.text, () => [note.text]);
    }
    for (const a of arrows) this.#arrows.get(a.id)?.show(a, live, pinned.has(a), selected?.kind === "arrow" && selected.id === a.id);
  }
}
