// The button that leads from a figure back to its prediction. The page stays at the figure until the reader presses it.

import { h } from "../../base/dom/dom";
import { inSight, inView, isPinnedBy, type Lab } from "./figures";

export class MoveOn {
  readonly #button = h("button", { type: "button", class: "ql-b main" });
  readonly #bar = h("div", { class: "ql-move-on" }, this.#button);

  /** Calls go at once if the target is in sight or the figure is not, or is pinned by the target, and otherwise when the button is pressed. */
  offer(lab: Lab | undefined, target: HTMLElement, label: string, go: () => void): void {
    const scrollsAway = lab !== undefined && inView(lab) && !isPinnedBy(lab, target);
    if (!scrollsAway || inSight(target)) return go();
    this.#button.textContent = label;
    this.#button.onclick = () => {
      this.withdraw();
      go();
    };
    lab.after(this.#bar);
    this.#button.focus({ preventScroll: true });
  }

  withdraw(): void {
    this.#bar.remove();
  }
}
