// <ql-spread>: a lesson's figure with its text. It places the figure before the first paint, by the heights that the build measured.

import { listedHeight, placeFigure, type Placement } from "./placement";

/** On a phone, the browser's toolbars change the window's height by less than this during scrolling, in px. */
const toolbarHeight = 140;

class Spread extends HTMLElement {
  /** The heights that the live figure has turned out to need, by width. */
  readonly #measured = new Map<number, number>();
  #window = { width: 0, height: 0 };
  #placement: Placement | undefined;
  #comparing = false;

  connectedCallback(): void {
    this.#onResize();
    addEventListener("resize", this.#onResize);
    this.addEventListener("ql-overflow", this.#onOverflow);
    this.addEventListener("ql-comparing", this.#onComparing);
  }

  disconnectedCallback(): void {
    removeEventListener("resize", this.#onResize);
  }

  readonly #onResize = (): void => {
    const isZoomed = (visualViewport?.scale ?? 1) > 1;
    const isSlight = innerWidth === this.#window.width && Math.abs(innerHeight - this.#window.height) < toolbarHeight;
    const isPassing = isZoomed || (isSlight && matchMedia("(pointer: coarse)").matches);
    if (this.#placement && isPassing) return;
    this.#window = { width: innerWidth, height: innerHeight };
    this.#place();
  };

  readonly #onOverflow = (e: Event): void => {
    const placement = this.#placement;
    // Once the reader has begun with a pinned figure, moving it would move the text too.
    const isMeasured = Boolean(this.dataset["heights"]) || this.#measured.size > 0;
    const isFixed = isMeasured && this.hasAttribute("data-begun") && placement?.place !== "inline";
    if (!placement || isFixed) return;
    this.#measured.set(placement.width, placement.height + (e as CustomEvent<number>).detail);
    this.#place();
  };

  /** Two runs need the page's whole width. The figure moves for that, so the window goes with it. */
  readonly #onComparing = (e: Event): void => {
    this.#comparing = (e as CustomEvent<boolean>).detail;
    this.#place();
    this.querySelector("figure")?.scrollIntoView({ behavior: "instant" });
  };

  #place(): void {
    if (!this.closest("[data-scripted]")) return;
    const leastHeight = (width: number): number => this.#measured.get(width) ?? listedHeight(this.dataset["heights"] ?? "", width);
    const needs = { leastHeight, view: this.dataset["view"] ?? "", mustBeInline: this.#comparing };
    this.#placement = placeFigure(this.#window.width, this.#window.height, needs);
    this.dataset["place"] = this.#placement.place;
    this.style.setProperty("--ql-frame", `${this.#placement.height}px`);
    this.style.setProperty("--ql-told", this.#placement.cramped ? "0px" : null);
  }
}

if (!customElements.get("ql-spread")) customElements.define("ql-spread", Spread);
