// The selector for logical clocks on a space-time diagram. The code that draws them is loaded on first use.

import { fill, h } from "../base/dom/dom";
import { LazyStyles } from "../base/dom/lazy-styles";
import type { Clocks } from "./clocks";
import { Words } from "../base/words/clock-choice";
import css from "../../styles/clocks.css";

const styles = new LazyStyles(css);

/** A space-time diagram. */
interface Diagram {
  readonly element: HTMLElement;
  bear(clocks: Clocks | undefined): void;
}

/** Adds the selector to a diagram, unless it has one. kind: the initial selection. */
export async function addClockSelector(diagram: Diagram, kind = ""): Promise<void> {
  if (diagram.element.querySelector(".clocks")) return;
  const explanation = h("div", { class: "order" });
  const showClocks = (clocks: Clocks | undefined): void => {
    styles.on(diagram.element);
    diagram.bear(clocks);
  };
  let chosen = kind;
  const applyChoice = async (): Promise<void> => {
    const now = chosen;
    const clocks: Clocks | undefined = now ? new (await import("./clocks")).Clocks(now === "vector", () => now === chosen && showClocks(clocks)) : undefined;
    if (now !== chosen) return;
    fill(explanation, clocks?.element);
    showClocks(clocks);
  };
  const choice = h("select", {
    class: "ql-in clocks", "aria-label": Words.clocks,
    change: () => {
      chosen = choice.value;
      void applyChoice();
    },
  }, ...Object.entries({ "": Words.noClocks, lamport: Words.lamport, vector: Words.vector }).map(([value, text]) => h("option", { value, selected: value === kind }, text)));
  diagram.element.querySelector("small")?.before(choice);
  diagram.element.lastElementChild?.before(explanation);
  styles.on(diagram.element);
  if (kind) await applyChoice();
}
