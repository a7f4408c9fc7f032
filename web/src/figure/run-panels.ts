// Panels that the engine derives from the run on request, for any protocol, rather than from a node's state. Lessons list them like other
// panels, and the full player opens them with a button.

import type { Frame } from "../base/bridge/schema";
import { fill, h } from "../base/dom/dom";
import { bringRare, renderPanel } from "../drawing/draw/panel";
import { namedPanel, nodesOf, type Nodes } from "../model/engine/names";
import type { Session } from "../model/engine/session";
import { LazyStyles } from "../base/dom/lazy-styles";
import type { Part, View } from "../model/view/view";
import { titles, Words } from "../base/words/run-panels";
import css from "../../styles/run-panels.css";

/** The minimum time between requests during playback, in ms. */
const fetchIntervalMs = 200;

export const styles = new LazyStyles(css);

export class RunPanels implements Part {
  readonly element = h("div", { class: "panels read" });
  readonly #panels: readonly RunPanel[];

  constructor(names: readonly string[]) {
    this.#panels = names.map((name) => new RunPanel(name));
    this.element.append(...this.#panels.map((p) => p.element));
  }

  async bring(frame: Frame, session: Session): Promise<void> {
    await Promise.all(this.#panels.map((p) => p.ask(session, frame.event, frame.t, nodesOf(frame))));
  }

  update(view: View): void {
    styles.on(this.element);
    for (const panel of this.#panels) panel.update(view);
  }
}

export class RunPanel {
  readonly #legend = h("small");
  readonly #host = h("div");
  readonly element: HTMLElement;
  /** Identifies the event that is shown or being fetched. */
  #key: unknown;
  #busy = false;
  #pendingView: View | undefined;

  /** between: an element to place between the heading and the content. */
  constructor(private name: string, between?: Element) {
    this.element = h("div", { class: "ql-p" }, h("h2", { class: "ql-h" }, h("span", {}, titleOf(name)), this.#legend), between, this.#host);
  }

  /** Switches to another panel. */
  turn(name: string, view: View): void {
    this.name = name;
    this.#key = undefined;
    this.update(view);
  }

  update(view: View): void {
    // An event object keeps its identity until an action replaces it, so it serves as a cache key.
    const key = view.session.run.event(view.k) ?? view.session;
    if (key === this.#key) return;
    if (this.#busy) {
      this.#pendingView = view;
      return;
    }
    this.#key = key;
    void this.ask(view.session, view.k, view.t, view.nodes);
  }

  async ask(session: Session, k: number, t: number, nodes: Nodes): Promise<void> {
    this.#busy = true;
    this.#key = session.run.event(k) ?? session;
    try {
      const { panel } = await session.engine.ask(session.module, `panel ${session.id} ${k} ${Math.floor(t)} ${this.name}\n`);
      await bringRare([panel]);
      if (this.#legend.textContent !== (panel.legend ?? "")) this.#legend.textContent = panel.legend ?? "";
      renderPanel(this.#host, { ...namedPanel(panel, nodes), name: titleOf(panel.name) });
    } catch (why) {
      fill(this.#host, h("p", { class: "ql-none" }, Words.refused + (why as Error).message));
    }
    const fetchPending = (): void => {
      const view = this.#pendingView;
      this.#busy = false;
      this.#pendingView = undefined;
      if (view) this.update(view);
    };
    if (this.#pendingView?.playing) setTimeout(fetchPending, fetchIntervalMs);
    else fetchPending();
  }
}

const titleOf = (name: string): string => titles[name] ?? name.charAt(0).toUpperCase() + name.slice(1);
