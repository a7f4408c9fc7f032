// Keeps the whole stage in view while a poll's sheet covers the bottom of a phone, or a revealed answer takes the top of the page.

import type { Lab } from "./door";

/** In less than this, in px, a stage is unreadable, so it scrolls instead. */
const minHeight = 230;

export class StageFit {
  readonly #sizes = new ResizeObserver(() => this.#fit());
  #observed: readonly (Element | null | undefined)[] = [];
  /** Where this last scrolled the page to. A reader who has scrolled elsewhere is left there. */
  #scrolled = 0;

  constructor(private readonly lab: HTMLElement, private readonly main: HTMLElement, private readonly notices: HTMLElement) {}

  get #sheet(): Element | null {
    return this.main.querySelector(":scope > .ql-drawer.bottom:has(> .ql-tasks)");
  }

  #part(selector: string): Element | null | undefined {
    return this.lab.shadowRoot?.querySelector(selector);
  }

  /** The player and the sheet may arrive at any time. */
  update(): void {
    const all = [this.notices, this.#sheet, this.#part(".scoreboard"), this.#part(".scene")];
    if (all.every((element, i) => element === this.#observed[i])) return;
    this.#observed = all;
    this.#sizes.disconnect();
    for (const element of all) if (element) this.#sizes.observe(element);
  }

  /** A stage that can't shrink any further takes the place of the headline and the narration. */
  #scroll(top: number): void {
    if (scrollY !== 0 && scrollY !== this.#scrolled) return;
    scrollTo({ top: Math.ceil(top), behavior: "instant" });
    this.#scrolled = scrollY;
  }

  #fit(): void {
    const { figure } = this.lab as Lab, stage = this.#part(".stage"), scene = this.#part(".scene");
    if (!figure || !stage || !scene) return;
    const heightOf = (element: Element | null | undefined): number => element?.getBoundingClientRect().height ?? 0;
    const sheet = heightOf(this.#sheet), crowded = sheet > 0 || heightOf(this.notices) > 0;
    figure.element.classList.toggle("under-sheet", sheet > 0);
    const above = scene.getBoundingClientRect().top + scrollY + stage.scrollTop;
    // In one column, the narration is above the stage, and its container has no height.
    const below = sheet || heightOf(this.#part(".ql-transport")) + heightOf(this.#part(".told"));
    const left = crowded ? Math.max(minHeight, Math.floor(innerHeight - above - below)) : undefined;
    const covered = sheet ? above + heightOf(scene) + sheet - innerHeight : 0;
    // The scoreboard stays at the top, and must not cover the stage.
    this.#scroll(Math.max(0, Math.min(covered, above - heightOf(this.#part(".scoreboard")))));
    if (left === figure.surface.heightLeft) return;
    figure.surface.heightLeft = left;
    figure.redraw();
  }
}
