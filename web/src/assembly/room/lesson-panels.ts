// Shows the extra panels that a lesson uses for a run, such as traces and logs, below the narration in the room's figure.

import { setAttr } from "../../base/dom/dom";
import type { Figure } from "../../figure/figure";
import type { RunPanels } from "../../figure/run-panels";
import type { Room } from "../../clients/room-client/model";

export class LessonPanels {
  #panels: RunPanels | undefined;
  #key = "";

  constructor(private readonly room: Room, private readonly lab: HTMLElement) {}

  update(): void {
    const { view, part } = this.room, names = part?.view ?? [], key = names.join(" ");
    if (key !== this.#key) void this.#load(names, key);
    // The projector has space for the panels or the cluster. Once the answer is revealed, it shows the cluster with its
    // faults.
    setAttr(this.lab, "data-reads", key && (!part?.incident || part.hidden) ? key : undefined);
    if (view) this.#panels?.update(view);
  }

  async #load(names: readonly string[], key: string): Promise<void> {
    this.#key = key;
    this.#panels?.element.remove();
    this.#panels = undefined;
    if (!key) return;
    const { RunPanels } = await import("../../figure/run-panels"), { figure } = this.lab as HTMLElement & { figure?: Figure };
    if (key !== this.#key) return;
    this.#panels = new RunPanels(names);
    figure?.element.querySelector(".stage > .told")?.after(this.#panels.element);
    this.update();
  }
}
