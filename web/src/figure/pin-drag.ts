// Input for the pins of the operation history: dragging along the time axis, and a hidden slider per pin for keyboards and screen readers.
// A slider's value is the operation's position in the order.

import { h, setAttr } from "../base/dom/dom";
import { placeOn } from "../base/dom/coordinates";
import type { CallsView } from "../drawing/draw/calls";
import { callOf } from "../base/words/call-order";
import { rankRange, type Pinned, type Pins } from "./pins";

/** Movement below this distance, in px, counts as a click. */
const dragThreshold = 4;

export class PinDrag {
  /** The operation whose pin is being dragged or has focus. */
  held: number | undefined;
  readonly #sliders = new Map<number, HTMLInputElement>();
  #pinned: readonly Pinned[] = [];
  /** Where the pointer went down, and whether it has moved since. */
  #down: { readonly x: number; moved: boolean } | undefined;

  constructor(
    private readonly field: HTMLElement,
    private readonly list: HTMLElement,
    private readonly drawing: CallsView,
    private readonly pins: Pins,
    private readonly changed: () => void,
  ) {
    field.addEventListener("pointerdown", (e) => this.#onDown(e));
    field.addEventListener("pointermove", (e) => this.#onMove(e));
    field.addEventListener("pointerup", (e) => this.#onUp(e, true));
    // A touch that scrolls the page must not move the pin.
    field.addEventListener("pointercancel", (e) => this.#onUp(e, false));
  }

  /** Keeps one slider per operation. describe returns the text for a pin's position. */
  offer(pinned: readonly Pinned[], describe: (p: Pinned) => string): void {
    this.#pinned = pinned;
    const ops = new Set(pinned.map((p) => p.call.op));
    for (const [op, slider] of this.#sliders) {
      if (ops.has(op)) continue;
      slider.remove();
      this.#sliders.delete(op);
    }
    for (const p of pinned) {
      const { call } = p, slider = this.#slider(call.op), [least, most] = rankRange(pinned, call);
      setAttr(slider, "aria-label", callOf(call.client, call.says, call.answer));
      setAttr(slider, "min", String(least));
      setAttr(slider, "max", String(most));
      slider.value = String(p.rank || most);
      setAttr(slider, "aria-valuetext", describe(p));
    }
  }

  #slider(op: number): HTMLInputElement {
    let slider = this.#sliders.get(op);
    if (slider) return slider;
    slider = h("input", {
      type: "range", step: 1,
      input: () => {
        const call = this.#pinned.find((p) => p.call.op === op)?.call;
        if (call) this.pins.rank(this.#pinned, call, Number(this.#sliders.get(op)?.value));
        this.changed();
      },
      focus: () => this.#hold(op),
      blur: () => this.#hold(undefined),
    });
    this.#sliders.set(op, slider);
    this.list.append(slider);
    return slider;
  }

  #hold(op: number | undefined): void {
    if (this.held === op) return;
    this.held = op;
    this.changed();
  }

  #position(e: PointerEvent): { x: number; y: number } {
    return placeOn(this.field, e);
  }

  #onDown(e: PointerEvent): void {
    const { x, y } = this.#position(e), op = e.button === 0 ? this.drawing.hit(x, y) : undefined;
    if (op === undefined) return;
    // Otherwise the browser would then move focus to the element under the pointer.
    e.preventDefault();
    this.field.setPointerCapture(e.pointerId);
    this.#sliders.get(op)?.focus({ preventScroll: true });
    this.#down = { x, moved: false };
    this.#hold(op);
  }

  #onMove(e: PointerEvent): void {
    const down = this.#down, { x } = this.#position(e);
    if (!down || this.held === undefined || (!down.moved && Math.abs(x - down.x) < dragThreshold)) return;
    down.moved = true;
    this.#movePin(x);
  }

  #onUp(e: PointerEvent, completed: boolean): void {
    const down = this.#down;
    this.#down = undefined;
    if (down && completed && !down.moved) this.#movePin(this.#position(e).x);
  }

  #movePin(x: number): void {
    if (this.held !== undefined) this.pins.put(this.held, this.drawing.timeAt(x));
    this.changed();
  }
}
