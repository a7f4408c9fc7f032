// The consoles of a stage, side by side. Only figures that have some load this.

import css from "../../../styles/console.css";
import { fill, setAttr } from "../../base/dom/dom";
import { LazyStyles } from "../../base/dom/lazy-styles";
import type { View } from "../../model/view/view";
import { Console } from "./console";
import { Runner, type ConsoleHost } from "./runner";

const styles = new LazyStyles(css);

export class Consoles {
  readonly #runner: Runner;
  /** By node. They outlive a run, so that a rerun keeps the focus, the typed text and the history. */
  readonly #byNode = new Map<string, Console>();

  constructor(private readonly element: HTMLElement, host: ConsoleHost) {
    this.#runner = new Runner(host);
  }

  update(view: View): void {
    const { element } = this;
    styles.on(element);
    const shown = (view.frame.stage?.consoles ?? []).map((c) => {
      const one = this.#byNode.get(c.node) ?? new Console(this.#runner);
      this.#byNode.set(c.node, one);
      one.update(c, view);
      return one.element;
    });
    setAttr(element, "class", shown.length ? "consoles" : undefined);
    if (shown.length !== element.children.length || shown.some((e, i) => e !== element.children[i])) fill(element, ...shown);
  }
}
