// Pans and zooms the diagram, and converts between its pixels and the window's.

import { computed, signal } from "@preact/signals-core";
import { select } from "d3-selection";
import { zoom, zoomIdentity, type D3ZoomEvent, type ZoomTransform } from "d3-zoom";
import type { Point } from "../description";
import { clamp, encloses, step, type Rect, type Size } from "./geometry";

/** The strip at the bottom is for the narration and the zoom buttons, and the one at the top for a toolbar. */
const inset = { side: 16, top: 24, bottom: 60 }, smallest = 0.1, largest = 2.5;
/** Below this zoom, boxes show less and their names grow. */
const far = 0.66;

export class Camera {
  readonly view = signal<ZoomTransform>(zoomIdentity);
  readonly far = computed(() => this.view.value.k < far);
  readonly size = signal<Size>({ w: 0, h: 0 });
  /** Whether the user has chosen the view since the last fit. */
  panned = false;
  /** Called when the user starts to pan or zoom. */
  readonly interrupted = new Set<() => void>();
  readonly #zoom = zoom<HTMLElement, unknown>();

  constructor(private readonly surface: HTMLElement, layer: HTMLElement) {
    const pans = (e: MouseEvent | TouchEvent): boolean => {
      if (e.type === "wheel" || ("touches" in e ? e.touches.length > 1 : e.button === 1)) return true;
      return !("button" in e && e.button) && !e.shiftKey && !(e.target as Element).closest(".shape, .tools, .editor");
    };
    const wheelDelta = (e: WheelEvent): number => clamp(-e.deltaY * (e.deltaMode ? 0.05 : 0.002) * (e.ctrlKey ? 5 : 1), -0.4, 0.4);
    this.#zoom.scaleExtent([smallest, largest]).clickDistance(4).filter(pans).wheelDelta(wheelDelta);
    this.#zoom.on("start", (e: D3ZoomEvent<HTMLElement, unknown>) => {
      if (e.sourceEvent) for (const listener of this.interrupted) listener();
    }).on("zoom", ({ transform: t, sourceEvent }: D3ZoomEvent<HTMLElement, unknown>) => {
      this.panned ||= Boolean(sourceEvent);
      layer.style.transform = `translate(${t.x}px,${t.y}px) scale(${t.k})`;
      if (t.k !== this.view.peek().k) layer.style.setProperty("--zoom", t.k.toFixed(2));
      layer.classList.toggle("far", t.k < far);
      const dots = 2 * step * t.k * (t.k < far ? 2 : 1);
      Object.assign(surface.style, { backgroundSize: `${dots}px ${dots}px`, backgroundPosition: `${t.x}px ${t.y}px` });
      this.view.value = t;
    });
    select(surface).call(this.#zoom).on("dblclick.zoom", null);
    const measure = (): void => {
      const w = surface.clientWidth, h = surface.clientHeight, old = this.size.peek();
      if (w && h && (w !== old.w || h !== old.h)) this.size.value = { w, h };
    };
    measure();
    new ResizeObserver(measure).observe(surface);
  }

  /** The part of the surface that a fitted design may fill. */
  get room(): Rect {
    const { w, h } = this.size.peek();
    return { x: w / 2, y: (h + inset.top - inset.bottom) / 2, w: Math.max(100, w - 2 * inset.side), h: Math.max(60, h - inset.top - inset.bottom) };
  }

  toScreen(r: Rect): Rect {
    const t = this.view.peek();
    return { x: t.applyX(r.x), y: t.applyY(r.y), w: r.w * t.k, h: r.h * t.k };
  }

  toDiagram(p: Point): Point {
    return { x: this.view.peek().invertX(p.x), y: this.view.peek().invertY(p.y) };
  }

  /** Converts a point of the window to one of the surface. */
  fromWindow(p: Point): Point {
    const { left, top } = this.surface.getBoundingClientRect();
    return { x: p.x - left, y: p.y - top };
  }

  shows(r: Rect): boolean {
    const { w, h } = this.size.peek();
    return encloses({ x: w / 2, y: h / 2, w, h }, this.toScreen(r));
  }

  fit(all: Rect): void {
    const { room } = this, k = clamp(Math.min(room.w / all.w, room.h / all.h), smallest, 1);
    this.#zoom.transform(select(this.surface), zoomIdentity.translate(Math.round(room.x - k * all.x), Math.round(room.y - k * all.y)).scale(k));
    this.panned = false;
  }

  /** Pans as little as it takes to show a rectangle. */
  reveal(r: Rect): void {
    if (this.shows(r)) return;
    const { room } = this, s = this.toScreen(r), { k } = this.view.peek(), dx = Math.max(0, room.w - s.w) / 2, dy = Math.max(0, room.h - s.h) / 2;
    this.panBy((clamp(s.x, room.x - dx, room.x + dx) - s.x) / k, (clamp(s.y, room.y - dy, room.y + dy) - s.y) / k);
  }

  panBy(dx: number, dy: number): void {
    this.#zoom.translateBy(select(this.surface), dx, dy);
  }

  zoomTo(k: number): void {
    this.panned = true;
    this.#zoom.scaleTo(select(this.surface), k);
  }
}
