// The hint at the right of the stage's legend row. It gives way to a legend that needs its place.

import { h } from "../base/dom/dom";
import { Words } from "../base/words/whole-player";
import type { Part, View } from "../model/view/view";

export class ClickHint implements Part {
  readonly element = h("p", { class: "hint" }, Words.clickHint);
  readonly #resize = new ResizeObserver(() => this.#fit());
  #legend: number | undefined;

  constructor(private readonly cluster: HTMLElement) {
    cluster.append(this.element);
  }

  update({ frame }: View): void {
    const legend = frame.stage?.legend?.length ?? 0;
    if (legend === this.#legend) return;
    this.#legend = legend;
    // A new observation is reported after the next layout, so measuring then costs nothing.
    this.#resize.disconnect();
    this.#resize.observe(this.cluster);
  }

  #fit(): void {
    const own = this.element.getBoundingClientRect();
    const covers = (e: Element): boolean => ((r) => r.right + 16 > own.left && r.bottom > own.top)(e.getBoundingClientRect());
    this.element.classList.toggle("crowded", [...this.cluster.querySelectorAll(".sg-legend > *, [data-card]")].some(covers));
  }
}
