// Holds a figure's parts, which its features supply, and passes each view to them.

import type { Frame } from "../base/bridge/schema";
import { fill, h } from "../base/dom/dom";
import { Lazy, nextTask } from "../base/dom/lazy";
import type { Session } from "../model/engine/session";
import type { Ref } from "../model/view/scene";
import type { Hands, Part, View } from "../model/view/view";
import { Words } from "../base/words/player";
import { Cluster } from "./cluster";
import type { CoreParts, Features, Layout } from "./features";
import type { FigureOptions } from "./options";
import { ScreenReader } from "./screen-reader-loader";
import { SpaceTime } from "./spacetime";

/** What the parts need from the figure. */
interface Host extends Hands {
  readonly element: HTMLElement;
  readonly options: FigureOptions;
}

/** The script time budget per animation frame, in ms. The browser needs about three times as long to lay out and paint the result. */
const frameBudgetMs = 3;

/** An essential part failed to load. */
export class Incomplete extends Error {}

export class Parts implements CoreParts {
  readonly cluster: Cluster;
  readonly spacetime: SpaceTime;
  /** Set once it has loaded. */
  layout: Layout | undefined;
  /** The index of the part that draws first in the next animation frame. */
  #next = 0;
  #wasPlaying = false;
  /** Whether every part has drawn once. */
  begun = false;
  readonly footer = h("div", { class: "ql-transport" });
  /** The footer's height in px, which grows when there are branches. */
  footerHeight = 122;
  readonly #parts = new Lazy<Part[]>(() => this.#compose());
  /** The first render, once it has started. */
  #firstRender: Promise<void> | undefined;

  /** resized: observes the footer, so that the figure can react when its height changes. */
  constructor(private readonly host: Host, private readonly features: Features, private readonly resized: ResizeObserver) {
    this.cluster = new Cluster(host, !host.options.whole, (view) => this.layout?.stageRoom?.(view) ?? features.stageHeight(view, this));
    this.cluster.maxHeight = (view) => this.layout?.stageRoom?.(view) ?? features.maxStageHeight(view, this);
    this.spacetime = new SpaceTime(host, host.options.spans, host.options.clocks);
    void this.#parts.get().catch(() => undefined);
  }

  async #compose(): Promise<Part[]> {
    const { element } = this.host, screenReader = new ScreenReader(), arranged = await this.features.layout(this);
    this.layout = arranged;
    element.prepend(...arranged.content.filter((e) => e instanceof Element), screenReader.element);
    this.resized.observe(this.footer);
    const narration = element.querySelector(".narr");
    if (narration) fill(narration, h("p", { class: "ql-say past" }, Words.loading));
    return [...arranged.parts, screenReader];
  }

  /** Waits until the parts have loaded. Throws Incomplete if they fail to. */
  async ready(session: Session, frame: Frame): Promise<void> {
    try {
      const opening = { session, frame, core: this, parts: await this.#parts.get() };
      for (const feature of this.features.list) await feature.prepare?.(opening);
    } catch {
      throw new Incomplete();
    }
  }

  /** Loads everything that the parts need to draw this frame. */
  async bring(frame: Frame, session: Session): Promise<void> {
    await Promise.all([this.spacetime.ready, ...(this.#parts.now ?? []).map((p) => p.bring?.(frame, session))]);
  }

  /**
   * Draws a view. During animation, parts draw in turn until the time budget runs out, and the next animation frame continues with the
   * rest. A paused view is drawn in full, and so is the first frame of playback, so that the Play button changes at once.
   */
  update(shown: View): void {
    const view = this.#extend(shown);
    const all = this.#parts.now ?? [], animating = view.playing ? this.#wasPlaying : view.how === "film", end = performance.now() + frameBudgetMs;
    this.#wasPlaying = view.playing;
    if (!animating) this.#next = 0;
    for (let left = all.length; left > 0 && !(animating && left < all.length && performance.now() > end); left--) {
      all[this.#next]?.update(view);
      this.#next = (this.#next + 1) % all.length;
    }
  }

  #extend(view: View): View {
    return this.features.list.reduce((extended, feature) => feature.extend?.(extended) ?? extended, this.layout?.trim?.(view) ?? view);
  }

  /** Draws a view in the diagram that owns an element. closedWidth: its width if it is hidden. */
  drawOnly(element: Element | null, view: View, closedWidth: number): void {
    this.cluster.closedWidth = this.spacetime.closedWidth = closedWidth;
    this.#parts.now?.find((p) => p.element === element)?.update(view);
    this.cluster.closedWidth = this.spacetime.closedWidth = undefined;
  }

  /** The first render. Each part draws in its own task, which keeps the page responsive while the prerendered figure is still showing. */
  first(view: View): Promise<void> {
    return (this.#firstRender ??= this.#renderInTasks(this.#extend(view)));
  }

  async #renderInTasks(view: View): Promise<void> {
    for (const part of this.#parts.now ?? []) {
      await nextTask();
      if (part.steps) for (const _ of part.steps(view)) await nextTask();
      else part.update(view);
    }
    await nextTask();
    this.begun = true;
  }

  /** Measures the footer, and returns whether its height has changed. */
  measure(): boolean {
    const was = this.footerHeight;
    this.footerHeight = this.footer.offsetHeight;
    return was !== this.footerHeight;
  }

  /** The viewport position of an item in the cluster diagram, or a default position near its center. */
  where(ref: Ref | undefined): { x: number; y: number } {
    return ref ? this.cluster.where(ref) : this.cluster.middle();
  }
}
