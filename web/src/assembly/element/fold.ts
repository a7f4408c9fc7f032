// <ql-first>: what stands in a figure until that is alive. It folds by its own width before it is painted, as the figure will:
// so the one takes no more room than the other.

import { narrowBelow, narrowInColumnBelow } from "../../figure/widths";

const midBelow = 1100;
/** Under it the space-time diagram has the rows of a phone. */
const slimBelow = 520;

class First extends HTMLElement {
  readonly #resize = new ResizeObserver(() => this.#fold());

  /** Most figures are nearly as wide as the window is, up to where a page has columns: so most are laid out once. */
  connectedCallback(): void {
    this.#widths((px) => matchMedia(`(max-width: ${px - 1}px)`).matches);
    this.#resize.observe(this);
  }

  disconnectedCallback(): void {
    this.#resize.disconnect();
  }

  #fold(): void {
    const width = this.clientWidth;
    if (width) this.#widths((px) => width < px);
    // How wide stretches of a bar are beside each other.
    for (const e of this.querySelectorAll<HTMLElement>("[data-grow]")) e.style.flexGrow = e.dataset["grow"] ?? "";
  }

  #widths(below: (px: number) => boolean): void {
    const narrow = below(this.classList.contains("framed") ? narrowInColumnBelow : narrowBelow);
    this.classList.toggle("narrow", narrow);
    this.classList.toggle("mid", !narrow && below(midBelow));
    this.classList.toggle("slim", below(slimBelow));
  }
}

if (!customElements.get("ql-first")) customElements.define("ql-first", First);
