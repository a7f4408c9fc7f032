// Pointer input on the space-time diagram. Dragging pans the window, or scrubs if it starts on the axis or the playhead. A click selects an
// event or seeks. Pinching, or the wheel with Ctrl, zooms.

import { placeOn } from "../base/dom/coordinates";

/** The result of a hit test. */
export interface Hit {
  event?: number;
  t?: number;
  /** The axis or the playhead, where dragging scrubs. */
  head?: boolean;
  /** The marker at the edge that points to an off-screen playhead. */
  back?: boolean;
}

export interface DragHost {
  under(x: number, y: number): Hit;
  /** Microseconds per pixel. */
  scale(): number;
  seek(t: number): void;
  why(event: number): void;
  /** Moves the window by this many µs. */
  pan(by: number): void;
  /** Scales the window's length by factor, keeping time t in place. */
  zoom(factor: number, t: number): void;
  /** Scrolls the playhead into view. */
  back(): void;
}

/** Movement below this distance, in px, counts as a click. */
const dragThreshold = 5;

interface Point {
  x: number;
  y: number;
}

export class TimeHands {
  readonly #pointers = new Map<number, Point>();
  #gesture: "nothing" | "pressing" | "panning" | "scrubbing" = "nothing";
  #start: Point = { x: 0, y: 0 };

  constructor(
    private readonly element: HTMLElement,
    private readonly host: DragHost,
  ) {
    element.addEventListener("pointerdown", (e) => this.#down(e));
    element.addEventListener("pointermove", (e) => this.#move(e));
    element.addEventListener("pointerup", (e) => this.#up(e, true));
    element.addEventListener("pointercancel", (e) => this.#up(e, false));
    element.addEventListener("wheel", (e) => this.#wheel(e), { passive: false });
  }

  #position(e: MouseEvent): Point {
    return placeOn(this.element, e);
  }

  #down(e: PointerEvent): void {
    if (e.button !== 0) return;
    const at = this.#position(e);
    this.#pointers.set(e.pointerId, at);
    // Keep receiving events when the pointer leaves the diagram.
    this.element.setPointerCapture(e.pointerId);
    if (this.#pointers.size > 1) {
      this.#gesture = "panning";
      return;
    }
    const under = this.host.under(at.x, at.y);
    this.#start = at;
    this.#gesture = under.head && !under.event ? "scrubbing" : "pressing";
    if (this.#gesture === "scrubbing" && under.t !== undefined && !under.back) this.host.seek(under.t);
  }

  #move(e: PointerEvent): void {
    const at = this.#position(e), previous = this.#pointers.get(e.pointerId);
    if (!previous) {
      this.#hover(at);
      return;
    }
    if (this.#pointers.size > 1) this.#pinch(e.pointerId, previous, at);
    else if (this.#gesture === "scrubbing") {
      const { t } = this.host.under(at.x, at.y);
      if (t !== undefined) this.host.seek(t);
    } else {
      if (this.#gesture === "pressing" && Math.hypot(at.x - this.#start.x, at.y - this.#start.y) < dragThreshold) return;
      // The first move of a drag includes the distance covered below the threshold.
      this.host.pan(((this.#gesture === "pressing" ? this.#start.x : previous.x) - at.x) * this.host.scale());
      this.#gesture = "panning";
      this.element.style.cursor = "grabbing";
    }
    this.#pointers.set(e.pointerId, at);
  }

  #pinch(id: number, previous: Point, at: Point): void {
    const other = [...this.#pointers].find(([i]) => i !== id)?.[1];
    if (!other) return;
    // Clamp the distance, since fingers that are almost vertically aligned give an unstable ratio.
    const before = Math.max(24, Math.abs(previous.x - other.x)), now = Math.max(24, Math.abs(at.x - other.x));
    this.host.pan(((previous.x - at.x) / 2) * this.host.scale());
    const { t } = this.host.under((at.x + other.x) / 2, at.y);
    if (t !== undefined) this.host.zoom(before / now, t);
  }

  #up(e: PointerEvent, completed: boolean): void {
    if (!this.#pointers.delete(e.pointerId) || this.#pointers.size > 0) return;
    const { x, y } = this.#position(e), under = this.host.under(x, y), pressed = completed && this.#gesture === "pressing";
    if (completed && under.back && this.#gesture !== "panning") this.host.back();
    else if (pressed && under.event) this.host.why(under.event);
    else if (pressed && under.t !== undefined) this.host.seek(under.t);
    this.#gesture = "nothing";
    this.#hover({ x, y });
  }

  #hover({ x, y }: Point): void {
    const under = this.host.under(x, y);
    this.element.style.cursor = under.event || under.back ? "pointer" : under.head ? "ew-resize" : "grab";
  }

  // Horizontal scrolling pans. Vertical scrolling is left to the page, unless Ctrl is held.
  #wheel(e: WheelEvent): void {
    const unit = e.deltaMode === WheelEvent.DOM_DELTA_LINE ? 16 : 1, { x, y } = this.#position(e);
    const sideways = e.shiftKey && !e.deltaX ? e.deltaY : e.deltaX;
    if (e.ctrlKey) {
      e.preventDefault();
      const { t } = this.host.under(x, y);
      if (t !== undefined) this.host.zoom(Math.exp(Math.max(-60, Math.min(60, e.deltaY * unit)) / 160), t);
    } else if (Math.abs(sideways) > Math.abs(e.shiftKey ? 0 : e.deltaY)) {
      e.preventDefault();
      this.host.pan(sideways * unit * this.host.scale());
    }
  }
}
