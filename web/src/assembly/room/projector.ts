// The projector layout. The page is laid out for a fixed height and scaled up to fill the window, so that it can be read
// from the back of the room.

import type { Figure } from "../../figure/figure";
import { StageScale } from "../../figure/stage-scale";
import { Owners } from "./owners";

/** Layout height in px. The smallest text is 11 px, or 1/40 of it. */
const layoutHeight = 440;
/** Space-time diagram sizes in px: the height outside its lanes, and the minimum and maximum lane height. */
const lanes = { padding: 56, min: 18, max: 64 };

export class Projector {
  /** Matches large landscape screens. Phones don't use the projector layout. */
  readonly #large = matchMedia("(min-width: 900px) and (min-aspect-ratio: 1/1)");
  readonly #page = document.body;
  readonly #owners = new Owners();
  /** Heights of the cluster and diagram containers, in px. */
  readonly #heights = new Map<Element, number>();
  readonly #sizes = new ResizeObserver((all) => {
    for (const { target } of all) this.#heights.set(target, target.clientHeight);
    this.#sizeLanes(this.#laneCount);
    // A revealed answer takes room from the stage. On a busy page, the next render may be long in coming.
    this.#figure?.surface.redraw();
    this.#figure?.redraw();
  });
  #laneCount = 1;
  #figure: Figure | undefined;
  #narration = "";

  /** changed is called when the window is resized or the projector layout turns on or off. */
  constructor(private readonly lab: HTMLElement, private readonly names: () => ReadonlyMap<string, string>, private readonly changed: () => void) {
    this.#large.addEventListener("change", this.#fit);
    addEventListener("resize", this.#fit);
    this.#fit();
  }

  /** Layout width in px, or 0 when the projector layout is off. */
  get width(): number {
    return this.#large.matches ? (innerWidth / innerHeight) * layoutHeight : 0;
  }

  readonly #fit = (): void => {
    const on = this.#large.matches;
    this.#narration = "";
    this.#page.classList.toggle("projected", on);
    this.#page.style.setProperty("--larger", String(innerHeight / layoutHeight));
    this.#figure?.element.classList.toggle("projected", on);
    this.changed();
  };

  /** Sizes n diagram lanes to fill their container. If they don't fit at their least height, it scrolls. */
  #sizeLanes(n: number): void {
    const diagram = this.#figure?.diagram, field = diagram?.element.querySelector(".field"), line = ((field && this.#heights.get(field)) ?? 0) - lanes.padding;
    this.#laneCount = n;
    if (diagram) diagram.line = this.width && line > 0 ? Math.max(lanes.min, Math.min(line / n, lanes.max)) : undefined;
  }

  /** Attaches to the figure once it exists, and fits the narration into its box. n is the number of diagram lanes. */
  update(n: number): void {
    const { figure } = this.lab as HTMLElement & { figure?: Figure };
    if (figure && figure !== this.#figure) this.#attach(figure);
    if (n !== this.#laneCount) this.#sizeLanes(n);
    const narration = figure?.element.querySelector<HTMLElement>(".narr"), text = narration?.textContent ?? "";
    if (!this.width || !narration || text === this.#narration) return;
    if (!this.#narration) fits.observe(narration);
    this.#narration = text;
    fit(narration);
  }

  /** Makes the figure fill its containers and draw owner labels. */
  #attach(figure: Figure): void {
    this.#figure = figure;
    const { surface, diagram } = figure, { svg, drawing } = surface, stage = svg.closest(".cluster") as Element, field = diagram.element.querySelector(".field") as Element;
    figure.element.classList.toggle("projected", this.#large.matches);
    for (const place of [stage, field]) this.#sizes.observe(place);
    drawing.more = (plan, width, taken) => {
      if (this.#owners.root.nextSibling !== svg.lastElementChild) svg.lastElementChild?.before(this.#owners.root);
      this.#owners.draw(this.names(), plan, width, taken);
    };
    drawing.onStage = (view) => this.#owners.drawOnStage(this.names(), view);
    const scale = new StageScale(svg, false);
    surface.fit = (view, width) => scale.fit(view, width, this.width > 0 ? (this.#heights.get(stage) ?? 0) : 0);
  }

  close(): void {
    this.#large.removeEventListener("change", this.#fit);
    removeEventListener("resize", this.#fit);
    this.#page.classList.remove("projected");
  }
}

/** Shrinks an element's text until it fits, but not below a size that is readable from the back of the room. */
export function fit(place: HTMLElement): void {
  for (const scale of [1, 0.88, 0.76, 0.66, 0.58]) {
    place.style.setProperty("--fit", String(scale));
    if (place.scrollHeight <= place.clientHeight + 1) return;
  }
}

/** Calls fit on each observed element when its size changes. */
export const fits = new ResizeObserver((all) => {
  for (const { target } of all) fit(target as HTMLElement);
});
