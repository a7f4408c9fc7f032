// The card of a student's own node, as the stage draws it.

import type { Card } from "../../base/bridge/schema";
import { h, setAttr } from "../../base/dom/dom";
import { Width } from "../../base/dom/width";
import { Picture } from "../../drawing/picture/picture";
import { staged } from "../../drawing/picture/renderers";
import { make } from "../../drawing/draw/svg";
import type { View } from "../../model/view/view";

/** The stage leaves this margin at each side of a phone's cards, in px. Must match room-seat.css. */
const margin = 14;

export class OwnCard {
  readonly element = h("div", { class: "ql-own-card", role: "img", hidden: true });
  readonly #drawing = new Picture(this.element.appendChild(make("svg", "")));
  readonly #width: Width;
  #drawn: { card: Card; width: number } | undefined;

  /** resized is called when the card must be drawn again. */
  constructor(resized: () => void) {
    this.#width = new Width(this.element, resized);
  }

  /** Draws the node's card and its facets, or hides the element if the node has none with widgets. */
  update({ decl, frame, t }: View, id: string): void {
    const card = frame.stage?.cards.find((c) => c.id === id && (c.widgets ?? c.parts)), width = this.#width.told;
    this.element.hidden = !card;
    if (!card || !width || (card === this.#drawn?.card && width === this.#drawn.width)) return;
    this.#drawn = { card, width };
    const cards = (frame.stage?.cards ?? []).filter((c) => c === card || c.id.startsWith(`${id}/`)).map(({ group: _group, ...alone }) => alone);
    setAttr(this.element, "aria-label", cards.map((c) => `${c.title}: ${staged()?.cardText(c) ?? ""}`).join(" "));
    const nodes = frame.nodes.filter((n) => n.id === id);
    this.#drawing.render({ decl, t, width: width + 2 * margin, flying: [], changed: new Set(), frame: { ...frame, nodes, links: [], stage: { cards, thumbnail: [] } } });
  }
}
