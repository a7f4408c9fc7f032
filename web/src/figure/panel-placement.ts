// Decides where the full player shows a protocol's panels.

import type { Frame, Panel } from "../base/bridge/schema";
import { h } from "../base/dom/dom";
import type { Session } from "../model/engine/session";
import { Words } from "../base/words/whole-player";
import { Panels } from "./panels";
import { repeatsStage, withPanels } from "./stage-charts";
import type { Part, View } from "../model/view/view";

/** Places the panels in the side column, or under a cluster that is a single circle. Those that repeat the stage come last, folded. */
export class PanelPlacement implements Part {
  readonly element = h("div", { class: "aside expert" });
  readonly #panels = new Panels();
  readonly #repeated = new Panels();
  readonly #fold: HTMLDetailsElement;

  constructor(private readonly scene: Element, redraw: () => void) {
    this.#fold = h("details", { class: "ql-p", hidden: true, toggle: redraw }, h("summary", {}, Words.stagePanels));
    this.element.append(this.#fold);
  }

  async bring(frame: Frame, session: Session): Promise<void> {
    // Beside a stage, the panels are hidden until the expert tools open, so the first frame needn't wait for them.
    if (!frame.stage || !this.scene.closest(".plain")) await this.#panels.bring(frame, session);
  }

  update(view: View): void {
    const { element, scene } = this, { frame, narrow } = view, panels = this.#panels.element, fold = this.#fold;
    const alone = frame.nodes.length === 1 && !frame.stage && !narrow;
    if (alone && panels.parentElement !== scene.parentElement) scene.after(panels);
    else if (!alone && panels.parentElement !== element) element.prepend(panels);
    const repeats = (panel: Panel): boolean => repeatsStage(view, panel);
    this.#panels.update(withPanels(view, (p) => !repeats(p) && p.kind !== "chart"));
    fold.hidden = !frame.panels?.some(repeats);
    if (!fold.open) return;
    if (!this.#repeated.element.parentElement) fold.append(this.#repeated.element);
    this.#repeated.update(withPanels(view, repeats));
  }
}
