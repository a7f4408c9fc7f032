// Metrics charts under the space-time diagram, on the same time axis. The engine computes them from client responses, and they are
// refetched as the run grows.

import type { Panel, PanelRow } from "../base/bridge/schema";
import { fill, h } from "../base/dom/dom";
import { LazyStyles } from "../base/dom/lazy-styles";
import { CurvesView } from "../drawing/draw/curves";
import { wellOf } from "../drawing/draw/spacetime";
import type { Session } from "../model/engine/session";
import * as Say from "../base/words/bulk-traffic";
import { Words } from "../base/words/bulk-traffic";
import type { View } from "../model/view/view";
import css from "../../styles/masses.css";

const styles = new LazyStyles(css);
const minPoints = 5;

/** The metrics of one run. */
class Metrics {
  panels: readonly Panel[] = [];
  #key = "";
  #fetching = false;

  constructor(private readonly changed: () => void) {}

  /** Fetches the metrics up to the time end, if the run has changed. */
  update(session: Session, any: boolean, end: number): void {
    const { run, decl, id } = session, key = `${id} ${run.version} ${any} ${end}`;
    if (this.#fetching || key === this.#key) return;
    this.#fetching = true;
    const named = (decl.panels ?? []).filter((p) => p.every).map((p) => p.name), names = named.length || !any ? named : ["answers"];
    const requests = names.map((name) => session.engine.ask(session.module, `panel ${id} ${run.count} ${Math.floor(end)} ${name}\n`));
    Promise.all(requests).then(
      (all) => void (this.panels = all.map((a) => a.panel)),
      () => undefined, // the run changed in the meantime, which triggers another request
    ).finally(() => {
      [this.#fetching, this.#key] = [false, key];
      this.changed();
    });
  }
}

export class Curves {
  readonly element = h("section", { class: "curves", role: "group", "aria-label": Words.curves });
  readonly #description = h("p", { class: "ql-vh" });
  readonly #charts = new Map<string, CurvesView>();
  readonly #own: Metrics;
  readonly #other: Metrics;

  /** only: the names of the panels to draw; all by default. */
  constructor(changed: () => void, private readonly only?: readonly string[]) {
    [this.#own, this.#other] = [new Metrics(changed), new Metrics(changed)];
  }

  /**
   * diagram: the element whose time axis the charts share, or the position of their own. any: show default metrics if the protocol declares
   * none. other: a run to compare with.
   */
  update(view: View, diagram: Element | ReturnType<typeof wellOf>, any: boolean, other?: Session): void {
    styles.on(this.element);
    // Stop at view.end, so that the charts don't reveal the hidden part of the run.
    this.#own.update(view.session, any, view.end);
    if (other) this.#other.update(other, any, Math.min(other.now, view.end));
    const { left, wide } = "wide" in diagram ? diagram : wellOf(diagram);
    // Too few responses make no useful chart.
    const enough = this.#own.panels.some((p) => p.rows.some((r) => r.cells.filter((c) => Number(c.text) > 0).length >= minPoints));
    const panels = this.#own.panels.filter((p) => enough && (this.only?.includes(p.name) ?? true));
    this.element.hidden = panels.length === 0 || !(wide > 0);
    if (this.element.hidden) return;
    for (const panel of panels) {
      const otherRows = other && this.#other.panels.find((p) => p.name === panel.name)?.rows;
      this.#chart(panel.name).draw({ left, wide, width: left + wide + 8, from: view.from, to: view.to, now: view.t, every: panel.every ?? 1, rows: panel.rows, other: otherRows }, chartTitle);
    }
    if (!view.playing) this.#describe(panels, view.t);
  }

  #chart(name: string): CurvesView {
    let chart = this.#charts.get(name);
    if (!chart) {
      const svg = document.createElementNS("http://www.w3.org/2000/svg", "svg");
      svg.setAttribute("aria-hidden", "true");
      this.#charts.set(name, (chart = new CurvesView(svg)));
      this.element.append(h("figure", { role: "none" }, svg), this.#description);
    }
    return chart;
  }

  /** Describes the current values for screen readers. */
  #describe(panels: readonly Panel[], t: number): void {
    const text = panels.flatMap(({ rows, every = 1 }) => rows.flatMap((r) => {
      const last = r.cells.findLast((c) => (c.at ?? 0) * every <= t);
      return last ? [Say.curve(r.name, last.text, r.unit ?? "")] : [];
    })).join(". ");
    if (this.#description.textContent !== text) fill(this.#description, text);
  }
}

const chartTitle = (rows: readonly PanelRow[], unit: string): string => (rows.length > 1 ? unit : unit ? Say.inUnit(rows[0]?.name ?? "", unit) : (rows[0]?.name ?? ""));
