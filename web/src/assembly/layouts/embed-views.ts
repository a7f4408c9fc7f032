// The views of an embedded figure: the stage, and whichever of the consoles, the charts and the space-time diagram it has. Usually they are
// stacked, and the figure is as high as they need. If the page sets --ql-height, as an iframe's does, the stage fits into the room that
// the others leave. Where that is too little, the views become tabs.

import { h, setAttr } from "../../base/dom/dom";
import { Words } from "../../base/words/embed";
import type { Cluster } from "../../figure/cluster";
import { StageScale } from "../../figure/stage-scale";
import type { Part, View } from "../../model/view/view";

export type ViewName = "consoles" | "stage" | "details" | "spacetime";

interface Pane {
  readonly name: ViewName;
  readonly content: HTMLElement;
  readonly element: HTMLElement;
  readonly tab: HTMLElement;
}

const labels: Readonly<Record<ViewName, string>> = { consoles: Words.consoles, stage: Words.stage, details: Words.details, spacetime: Words.spacetime };

/** The least height of a stage that is stacked with other views, in px. One that belongs to consoles has little in it. */
const minStacked = 330, minUnderConsoles = 170;

export class EmbedViews implements Part {
  readonly element = h("div", { class: "viewport" });
  readonly tabs = h("div", { class: "ql-seg views", role: "group", "aria-label": Words.views, hidden: true });
  readonly #panes: readonly Pane[];
  #front: ViewName;
  /** The height that the stage must fit into, in px; 0 if there is no limit. */
  #stageRoom = 0;
  #hasConsoles = false;
  #arranging = 0;

  /** contents: in the order in which they are stacked. front: the tab that is open at first. */
  constructor(private readonly figure: HTMLElement, private readonly stage: Cluster, contents: readonly (readonly [ViewName, HTMLElement])[], front: ViewName) {
    this.#front = front;
    this.#panes = contents.map(([name, content]) => ({
      name,
      content,
      element: h("div", { "class": "view", "data-view": name }, content),
      tab: h("button", { type: "button", class: "ql-b", click: () => this.#select(name) }, labels[name]),
    }));
    this.element.append(...this.#panes.map((pane) => pane.element));
    this.tabs.append(...this.#panes.map((pane) => pane.tab));
    const scale = new StageScale(stage.surface.svg, true);
    stage.surface.fit = (view, width) => scale.fit(view, width, this.#stageRoom);
    // Arranging resizes what is observed, which an observer's own callback must not do.
    const resized = new ResizeObserver(() => {
      cancelAnimationFrame(this.#arranging);
      this.#arranging = requestAnimationFrame(() => this.#arrange());
    });
    for (const observed of [this.element, stage.focusable, ...this.#panes.map((pane) => pane.content)]) resized.observe(observed);
  }

  /** It must be called before the stage draws. */
  update({ frame }: View): void {
    this.#hasConsoles = frame.stage?.consoles !== undefined;
  }

  /** Brings a view to the front, if the views are tabs. */
  #select(name: ViewName): void {
    this.#front = name;
    this.#arrange();
  }

  #arrange(): void {
    const bounded = getComputedStyle(this.figure).getPropertyValue("--ql-height") !== "";
    this.figure.classList.toggle("bounded", bounded);
    const others = this.#panes.filter((pane) => pane.name !== "stage" && pane.content.offsetHeight > 0);
    const left = others.reduce((room, pane) => room - pane.content.offsetHeight, this.element.clientHeight);
    const tabbed = bounded && others.length > 0 && left < (this.#hasConsoles ? minUnderConsoles : minStacked);
    const front = others.some((pane) => pane.name === this.#front) ? this.#front : "stage";
    this.element.classList.toggle("tabs-only", tabbed);
    this.tabs.hidden = !tabbed;
    for (const pane of this.#panes) {
      const isEmpty = pane.name !== "stage" && !others.includes(pane);
      // The first and the last tab are drawn differently, so an unused one can't just be hidden.
      if (isEmpty) pane.tab.remove();
      else if (!pane.tab.parentNode) this.tabs.insertBefore(pane.tab, this.#tabAfter(pane));
      pane.element.classList.toggle("behind", pane.name !== front);
      setAttr(pane.tab, "aria-pressed", String(pane.name === front));
      // A view that has to scroll must be reachable by keyboard.
      setAttr(pane.element, "tabindex", tabbed && pane.content.offsetHeight > this.element.clientHeight ? "0" : undefined);
    }
    const room = bounded ? this.stage.focusable.clientHeight : 0;
    if (room === this.#stageRoom) return;
    this.#stageRoom = room;
    this.stage.surface.redraw();
  }

  #tabAfter(pane: Pane): HTMLElement | null {
    return this.#panes.slice(this.#panes.indexOf(pane) + 1).find(({ tab }) => tab.parentNode)?.tab ?? null;
  }
}
