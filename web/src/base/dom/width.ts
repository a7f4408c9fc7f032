// An element's cached width. Reading clientWidth after a DOM write forces a layout, and a figure's parts draw one after another, so it is
// read once and then updated by a ResizeObserver.

export class Width {
  #width: number | undefined;

  constructor(
    private readonly element: HTMLElement,
    /** Called when the width changes. */
    private readonly changed: () => void,
  ) {
    new ResizeObserver(() => this.#measure()).observe(element);
  }

  /** In CSS pixels; 0 while the element is hidden. */
  get px(): number {
    return (this.#width ??= this.element.clientWidth);
  }

  /** Like px, but never forces a layout. It is 0 until the observer first fires, before the next paint. */
  get told(): number {
    return this.#width ?? 0;
  }

  #measure(): void {
    const now = this.element.clientWidth;
    if (now === this.#width) return;
    this.#width = now;
    this.changed();
  }
}
