// The panels that a protocol declares, each with its legend.

import type { Decl, Frame, Panel } from "../base/bridge/schema";
import { fill, h } from "../base/dom/dom";
import { labelOf } from "../drawing/draw/index";
import { bringRare, renderPanel } from "../drawing/draw/panel";
import { namedPanel } from "../model/engine/names";
import type { Session } from "../model/engine/session";
import type { Part, View } from "../model/view/view";

const capitalize = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);

/** Each panel with its label as its name. The copy is cached because renderers skip a panel object that they have already drawn. */
const labeled = new WeakMap<Panel, Panel>();

export class Panels implements Part {
  readonly element = h("div", { class: "panels" });
  readonly #hosts = new Map<string, HTMLElement>();
  #decl: Decl | undefined;

  /** only: the names or kinds of the panels to show; all by default. besideStage: leave out those whose data the stage shows. */
  constructor(private readonly only?: readonly string[], private readonly besideStage = false) {}

  bring(frame: Frame, { decl }: Session): Promise<void> {
    return bringRare(this.#shown(frame, decl)).catch(() => undefined); // retried when the panel is drawn
  }

  #shown({ panels = [], stage }: Frame, decl: Decl): Panel[] {
    const listed = (panel: Panel): boolean => !this.only || this.only.includes(panel.name) || this.only.includes(panel.kind);
    return panels.filter((panel) => listed(panel) && !(this.besideStage && stage && decl.panels?.some((p) => p.name === panel.name && p.onStage)));
  }

  update(view: View): void {
    // A new scenario may use a different protocol.
    if (view.decl !== this.#decl) {
      this.#decl = view.decl;
      this.#hosts.clear();
      fill(this.element);
    }
    for (const panel of this.#shown(view.frame, view.decl)) {
      const label = labelOf(view.decl.panels, panel.name);
      let host = this.#hosts.get(panel.name);
      if (!host) {
        host = h("div");
        this.#hosts.set(panel.name, host);
        const title = capitalize(label);
        this.element.append(h("div", { class: "ql-p" }, h("h2", { class: "ql-h" }, h("span", {}, title), h("small", {}, panel.legend ?? null)), host));
      }
      const before = view.playing ? undefined : view.before?.panels?.find((p) => p.name === panel.name);
      if (!labeled.has(panel)) labeled.set(panel, { ...namedPanel(panel, view.nodes), name: label });
      renderPanel(host, labeled.get(panel) ?? panel, before && namedPanel(before, view.nodes));
    }
  }
}
