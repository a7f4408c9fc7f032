// A protocol's charts in the full player: beside the stage if that leaves room, and otherwise in the side column.

import type { Decl, Frame, Panel } from "../base/bridge/schema";
import { h } from "../base/dom/dom";
import { Lazy } from "../base/dom/lazy";
import { Width } from "../base/dom/width";
import type { Session } from "../model/engine/session";
import { Panels } from "./panels";
import type { Part, View } from "../model/view/view";

/** The width of a chart's scale, and the margin at its right, in px. */
const scaleWidth = 44, margin = 8;
/** A sandbox has no end to fit, so its charts show this much time, in µs. */
const slidingWindow = 30_000_000;
/** A cluster with up to this many tiers leaves room for the charts. */
const maxTiers = 2;

/** repeatsStage reports whether the view's stage shows the same data as a panel. */
export const repeatsStage = ({ frame, decl }: View, { name }: Panel): boolean => frame.stage !== undefined && (decl.panels ?? []).some((p) => p.name === name && p.onStage);

/** withPanels returns the view with only some of its frame's panels. */
export const withPanels = (view: View, keep: (panel: Panel) => boolean): View => ({ ...view, frame: { ...view.frame, panels: (view.frame.panels ?? []).filter(keep) } });

const hasSeries = ({ panels = [] }: Decl): boolean => panels.some((p) => p.every);

/** Whether a run's curves stand beside its picture, which then has 62% of the width. */
export const chartsStandBeside = (decl: Decl, { nodes }: Frame): boolean => hasSeries(decl) && new Set(nodes.map((n) => n.tier)).size <= maxTiers;

export class StageCharts implements Part {
  /** Their place in the side column. */
  readonly element = h("div", { class: "side-charts" });
  readonly #charts = h("div", { class: "charts" });
  readonly #panels = new Panels();
  readonly #width: Width;
  readonly #curves: Lazy<import("./curves").Curves>;

  /** scene: the element that holds the stage. sliding: the run has no end. */
  constructor(private readonly scene: Element, private readonly redraw: () => void, private readonly sliding: boolean) {
    this.#width = new Width(this.#charts, redraw);
    this.#curves = new Lazy(async () => new (await import("./curves")).Curves(redraw));
  }

  async bring(_: Frame, { decl }: Session): Promise<void> {
    if (hasSeries(decl)) await this.#curves.get().catch(() => undefined);
  }

  update(view: View): void {
    const { decl, frame, t } = view, charts = this.#charts, curves = this.#curves.now;
    const series = hasSeries(decl), others = (decl.panels ?? []).some((p) => p.kind === "chart" && !p.every);
    const beside = chartsStandBeside(decl, frame);
    put(charts, beside ? this.scene : (series || others) && this.element);
    put(this.#panels.element, others && charts);
    if (others) this.#panels.update(withPanels(view, (p) => p.kind === "chart" && !repeatsStage(view, p)));
    if (curves) put(curves.element, series && charts);
    else if (series) this.#curves.get().then(this.redraw, () => undefined);
    if (!series) return;
    const to = Math.max(this.sliding ? slidingWindow : view.wanted, t, 1);
    curves?.update({ ...view, from: this.sliding ? to - slidingWindow : 0, to }, { left: scaleWidth, wide: this.#width.px - scaleWidth - margin }, false);
  }
}

/** Moves an element into a parent, unless it is there already. Without a parent, removes it. */
function put(element: Element, parent: Element | false): void {
  if (!parent) element.remove();
  else if (element.parentElement !== parent) parent.append(element);
}
