// The grid under the cluster diagram that shows a large expanded crowd. Each member can be selected and acted on.

import type { NodeFrame } from "../base/bridge/schema";
import { h, newId, setAttr, setText } from "../base/dom/dom";
import { placeInWindow, placeOn } from "../base/dom/coordinates";
import { Width } from "../base/dom/width";
import { CrowdGridView } from "../drawing/draw/crowd-grid";
import { nodeText } from "./cluster";
import type { Hands, View } from "../model/view/view";

export class CrowdGrid {
  readonly #svg = document.createElementNS("http://www.w3.org/2000/svg", "svg");
  /** A screen reader announces the selected member and its position in the grid. */
  readonly #option = h("div", { class: "ql-vh", role: "option", id: newId() });
  readonly element: HTMLElement;
  readonly #drawing = new CrowdGridView(this.#svg);
  readonly #width: Width;
  #members: readonly NodeFrame[] = [];
  #selected = -1;

  /** label: the grid's accessible name. */
  constructor(private readonly hands: Pick<Hands, "choose" | "menu">, label: string, redraw: () => void) {
    this.element = h("div", { class: "members", role: "listbox", tabindex: 0, "aria-label": label, "aria-activedescendant": this.#option.id }, this.#svg, this.#option);
    this.#width = new Width(this.element, redraw);
    this.#svg.setAttribute("aria-hidden", "true");
    this.#svg.addEventListener("click", (e) => {
      const { x, y } = placeOn(this.#svg, e);
      this.#select(this.#drawing.hit(x, y), true);
    });
    this.element.addEventListener("keydown", (e) => this.#onKey(e));
  }

  update(view: View, all: readonly NodeFrame[]): void {
    const { chosen, decl } = view;
    this.#members = all;
    this.#selected = chosen?.kind === "node" ? all.findIndex((n) => n.id === chosen.id) : -1;
    if (this.#width.px) this.#drawing.draw(decl, all, this.#width.px, this.#selected);
    const i = Math.max(this.#selected, 0), node = all[i];
    if (!node || view.playing) return;
    setText(this.#option, nodeText(node, view));
    for (const [name, value] of [["selected", this.#selected >= 0], ["posinset", i + 1], ["setsize", all.length]] as const) setAttr(this.#option, `aria-${name}`, String(value));
  }

  #select(i: number, menu: boolean): void {
    const id = this.#members[i]?.id, [x, y] = this.#drawing.placeOf(i);
    if (!id) return;
    this.#selected = i;
    this.hands.choose({ kind: "node", id });
    if (menu) this.hands.menu({ kind: "node", id }, placeInWindow(this.#svg, { x, y }));
  }

  /** Up and down move between members, as in the cluster diagram. Left and right are reserved for stepping. */
  #onKey(e: KeyboardEvent): void {
    const { length } = this.#members, at = this.#selected;
    const to = { ArrowDown: (at + 1) % length, ArrowUp: (Math.max(at, 0) + length - 1) % length, PageDown: Math.min(at + 10, length - 1), PageUp: Math.max(at - 10, 0), Enter: Math.max(at, 0) }[e.key];
    if (to === undefined || e.altKey || e.ctrlKey || e.metaKey) return;
    e.preventDefault();
    this.#select(to, e.key === "Enter");
  }
}
