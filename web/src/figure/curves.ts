// Measures of a run under its space-time diagram, on the same clock. The engine works them out from what clients were answered; it is
// asked again as the run grows.

import { fill, h } from "../dom/dom";
import { Dress } from "../dom/dress";
import { CurvesView } from "../draw/curves";
import { wellOf } from "../draw/spacetime";
import type { Panel, PanelRow } from "../engine/answers";
import type { Session } from "../engine/session";
import * as Say from "../words/masses";
import { Words } from "../words/masses";
import type { View } from "./view";
import css from "../../styles/masses.css";

const dress = new Dress(css);
const few = 5;

/** The measures of one run. */
class Measures {
  panels: readonly Panel[] = [];
  #key = "";
  #asking = false;

  constructor(private readonly changed: () => void) {}

  /** Asks for what the run has become, up to a time. */
  update(session: Session, any: boolean, end: number): void {
    const { run, decl, id } = session, key = `${id} ${run.version} ${any} ${end}`;
    if (this.#asking || key === this.#key) return;
    this.#asking = true;
    const named = (decl.panels ?? []).filter((p) => p.every).map((p) => p.name), names = named.length || !any ? named : ["answers"];
    const asked = names.map((name) => session.engine.ask<{ panel: Panel }>(session.module, `panel ${id} ${run.count} ${Math.floor(end)} ${name}\n`));
    Promise.all(asked).then(
      (all) => void (this.panels = all.map((a) => a.panel)),
      () => undefined, // another future was made meanwhile, which is asked for by itself
    ).finally(() => {
      [this.#asking, this.#key] = [false, key];
      this.changed();
    });
  }
}

export class Curves {
  readonly element = h("section", { class: "curves", role: "group", "aria-label": Words.curves });
  readonly #says = h("p", { class: "ql-vh" });
  readonly #charts = new Map<string, CurvesView>();
  readonly #own: Measures;
  readonly #other: Measures;

  constructor(changed: () => void) {
    [this.#own, this.#other] = [new Measures(changed), new Measures(changed)];
  }

  /** diagram: what shows the time of these curves. any: also those of a run that declares none. other: the run that this one is held against. */
  update(view: View, diagram: Element, any: boolean, other?: Session): void {
    dress.on(this.element);
    // What the reader may not see yet has no curve either.
    this.#own.update(view.session, any, view.end);
    if (other) this.#other.update(other, any, Math.min(other.now, view.end));
    const { left, wide } = wellOf(diagram);
    // Of a few answers there is no curve.
    const panels = this.#own.panels.some((p) => p.rows.some((r) => r.cells.filter((c) => Number(c.text) > 0).length >= few)) ? this.#own.panels : [];
    this.element.hidden = panels.length === 0 || !(wide > 0);
    if (this.element.hidden) return;
    for (const panel of panels) {
      const there = other && this.#other.panels.find((p) => p.name === panel.name)?.rows;
      this.#chart(panel.name).draw({ left, wide, width: left + wide + 8, from: view.from, to: view.to, now: view.t, every: panel.every ?? 1, rows: panel.rows, other: there }, titled);
    }
    if (!view.playing) this.#tell(panels, view.t);
  }

  #chart(name: string): CurvesView {
    let chart = this.#charts.get(name);
    if (!chart) {
      const svg = document.createElementNS("http://www.w3.org/2000/svg", "svg");
      svg.setAttribute("aria-hidden", "true");
      this.#charts.set(name, (chart = new CurvesView(svg)));
      this.element.append(h("figure", { role: "none" }, svg), this.#says);
    }
    return chart;
  }

  /** What the curves say at the moment shown, for those who don't see them. */
  #tell(panels: readonly Panel[], t: number): void {
    const text = panels.flatMap(({ rows, every = 1 }) => rows.flatMap((r) => {
      const last = r.cells.findLast((c) => (c.at ?? 0) * every <= t);
      return last ? [Say.curve(r.name, last.text, r.unit ?? "")] : [];
    })).join(". ");
    if (this.#says.textContent !== text) fill(this.#says, text);
  }
}

const titled = (rows: readonly PanelRow[], unit: string): string => (rows.length > 1 ? unit : unit ? Say.inUnit(rows[0]?.name ?? "", unit) : (rows[0]?.name ?? ""));
