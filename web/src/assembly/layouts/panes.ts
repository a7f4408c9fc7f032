// The views in a framed figure: the stage, the space-time diagram and the panels. They are stacked if they all fit, and are tabs
// otherwise. A view that is too high by itself scrolls.

import { h, setAttr } from "../../base/dom/dom";
import { Lazy } from "../../base/dom/lazy";
import type { Part, View } from "../../model/view/view";
import { Words } from "../../base/words/reading";
import type { PaneScroller } from "./pane-scroller";

export type PaneName = "cluster" | "spacetime" | "details";

interface Pane {
  readonly name: PaneName;
  readonly content: HTMLElement;
  readonly element: HTMLElement;
  readonly tab: HTMLElement;
  readonly scroller: Lazy<PaneScroller>;
}

const labels: Readonly<Record<PaneName, string>> = { cluster: Words.cluster, spacetime: Words.spacetime, details: Words.details };

/** The share of the height that the stage aims for, when other views are below it. */
const stackedStageShare = 0.54;
/** In a lower frame, in px, views are never stacked. */
const minStackHeight = 460;

export class Panes implements Part {
  readonly element = h("div", { class: "panes" });
  readonly tabs = h("div", { class: "ql-seg views", role: "group", "aria-label": Words.views });
  readonly #panes: Pane[];
  #height = 0;
  #width = 0;
  /** Invariant: it returns to false only when the frame is resized, so the arrangement doesn't alternate between steps. */
  #tabbed = false;
  #checkWanted = false;
  #checkTimer: ReturnType<typeof setTimeout> | undefined;

  /** The first of the contents starts in front. */
  constructor(contents: readonly (readonly [PaneName, HTMLElement])[], private readonly redraw: () => void) {
    this.#panes = contents.map(([name, content]) => {
      const element = h("div", { "class": "pane", "data-pane": name }, content);
      const tab = h("button", { type: "button", class: "ql-b", click: () => this.select(name) }, labels[name]);
      return { name, content, element, tab, scroller: new Lazy(async () => new (await import("./pane-scroller")).PaneScroller(element)) };
    });
    this.element.append(...this.#panes.map((pane) => pane.element));
    this.tabs.append(...this.#panes.map((pane) => pane.tab));
    this.select(undefined);
    const resized = new ResizeObserver(() => this.#requestCheck());
    for (const observed of [this.element, ...this.#panes.map((pane) => pane.content)]) resized.observe(observed);
  }

  /** The height that the stage's pane has, in px. */
  get stageRoom(): number {
    const stacked = this.#panes.length > 1 && !this.#tabbed;
    return Math.floor(this.#height * (stacked ? stackedStageShare : 1));
  }

  /** Brings a pane to the front; by default, the first. */
  select(name: PaneName | undefined): void {
    const front = this.#panes.find((pane) => pane.name === name) ?? this.#panes[0];
    for (const pane of this.#panes) {
      pane.element.classList.toggle("behind", pane !== front);
      setAttr(pane.tab, "aria-pressed", String(pane === front));
    }
  }

  /** It must be called before the stage draws. */
  update(view: View): void {
    for (const { scroller } of this.#panes) scroller.now?.update(view);
    if (this.#height === 0) this.#measure();
    if (this.#checkTimer === undefined && this.#checkWanted) this.#checkTimer = setTimeout(() => this.#check());
  }

  /** Sizes mean something only once the parts have drawn for the frame's present size, so the check follows the next render. */
  #requestCheck(): void {
    this.#measure();
    clearTimeout(this.#checkTimer);
    this.#checkTimer = undefined;
    this.#checkWanted = true;
    this.redraw();
  }

  #measure(): void {
    const { clientWidth, clientHeight } = this.element;
    if (clientWidth === this.#width && clientHeight === this.#height) return;
    this.#width = clientWidth;
    this.#height = clientHeight;
    this.#setTabbed(clientHeight < minStackHeight);
  }

  #setTabbed(tabbed: boolean): void {
    this.#tabbed = tabbed;
    this.element.classList.toggle("tabbed", tabbed);
    this.tabs.classList.toggle("unused", !tabbed);
  }

  /** Changes to tabs if the stack is too high, and tells the page if even one view is. */
  #check(): void {
    this.#checkTimer = undefined;
    this.#checkWanted = false;
    if (this.#height === 0) return;
    const heights = this.#panes.map((pane) => pane.content.offsetHeight);
    if (!this.#tabbed && heights.reduce((sum, height) => sum + height, 0) > this.#height) {
      this.#setTabbed(true);
      return this.#requestCheck();
    }
    for (const { element, content, scroller } of this.#panes) {
      const scrolls = content.offsetHeight > this.#height;
      // A view that has to scroll must be reachable by keyboard. If its scroller fails to load, it still scrolls by hand.
      setAttr(element, "tabindex", scrolls ? "0" : undefined);
      if (scrolls) scroller.get().then(this.redraw, () => undefined);
    }
    const excess = Math.max(...heights) - this.#height;
    if (excess > 0) this.element.dispatchEvent(new CustomEvent("ql-overflow", { bubbles: true, composed: true, detail: excess }));
  }
}
