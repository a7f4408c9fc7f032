// The Trace tool: the run's distributed traces and the merged logs of all nodes, below the space-time diagram.

import { h } from "../base/dom/dom";
import { icon } from "../drawing/draw/index";
import { styles, RunPanel } from "./run-panels";
import type { View } from "../model/view/view";
import { Words } from "../base/words/run-panels";

export class TraceTool {
  readonly #logs = new RunPanel("joined-logs");
  readonly #propagation = h("select", { class: "ql-in", "aria-label": Words.carry, change: () => this.#view && this.#spans.turn(this.#propagation.value, this.#view) },
    ...Object.entries({ trace: Words.headers, "trace-timers": Words.timers, "trace-subject": Words.subject }).map(([value, text]) => h("option", { value }, text)));
  readonly #spans = new RunPanel("trace", h("p", { class: "carry" }, this.#propagation));
  readonly element: HTMLElement;
  #view: View | undefined;

  constructor(close: () => void) {
    this.#spans.element.querySelector("h2")?.append(h("button", { type: "button", class: "ql-b quiet tiny", "aria-label": Words.close, click: close }, icon("close")));
    this.element = h("section", { class: "read traces", "aria-label": Words.trace }, this.#spans.element, this.#logs.element);
  }

  focus(): void {
    this.#propagation.focus();
  }

  update(view: View): void {
    this.#view = view;
    styles.on(this.element);
    this.#spans.update(view);
    this.#logs.update(view);
  }
}
