// Adds the repair that a run's outcome offers, such as restarting a node, to the choices of a caption's short end card.

import type { Recovery } from "../../base/bridge/schema";
import { h, setText } from "../../base/dom/dom";
import type { Hands, Part, View } from "../../model/view/view";
import { startRepair, type RepairHost } from "../actions/repair";

export class RepairButton implements Part {
  readonly element = h("button", { type: "button", class: "ql-b", click: () => this.#repair() });
  #offer: { repair: Recovery; at: number } | undefined;

  constructor(private readonly host: RepairHost, private readonly hands: Pick<Hands, "seek">, private readonly caption: Element) {}

  /** It must be called after the caption draws. */
  update({ card, story }: View): void {
    const repair = card?.outcome.recover, at = story?.end;
    this.#offer = repair && at !== undefined ? { repair, at } : undefined;
    if (!this.#offer) return this.element.remove();
    setText(this.element, this.#offer.repair.title);
    if (!this.element.parentNode) this.caption.querySelector(".choices")?.append(this.element);
  }

  /** The repair applies at the end of the story, whichever step the reader is looking at. */
  #repair(): void {
    const offer = this.#offer;
    if (!offer) return;
    this.hands.seek(offer.at);
    void startRepair(this.host, offer.repair);
  }
}
