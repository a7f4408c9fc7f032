// What stands beside the run: in the player's own side, above what that tells of the moment, where there is one; where there is
// one column, between the run and its tabs. It stays in the page's own tree: the player only lends it a place.

import inside from "../../../styles/room-player.css";
import { h } from "../../base/dom/dom";

export class Annex {
  readonly #slot = h("slot", { name: "annex" });
  readonly #drawer = h("slot", { name: "drawer" });
  #narrow: boolean | undefined;
  #covered = false;

  constructor(private readonly lab: HTMLElement) {}

  put(element: HTMLElement): void {
    element.slot = "annex";
    this.lab.append(element);
  }

  /** Gives the drawer its column, or takes that away. In a small window it is the side column's. */
  cover(covered: boolean): void {
    this.#covered = covered;
    this.#slot.closest(".lab")?.classList.toggle("covered", covered);
  }

  /** Finds its place, once there is a player, and again when that folds. */
  update(narrow: boolean): void {
    if (narrow === this.#narrow && this.#slot.isConnected) return;
    const side = this.lab.shadowRoot?.querySelector(".side"), tabs = this.lab.shadowRoot?.querySelector(".tabs");
    if (!side || !tabs) return;
    if (this.#narrow === undefined) this.#dress(this.lab.shadowRoot);
    this.#narrow = narrow;
    if (narrow) tabs.before(this.#slot);
    else side.prepend(this.#slot);
    side.after(this.#drawer);
    side.querySelector(".tools:not(:has(slot))")?.append(h("slot", { name: "expert" }));
    this.cover(this.#covered);
  }

  #dress(root: ShadowRoot | null): void {
    const sheet = new CSSStyleSheet();
    sheet.replaceSync(inside);
    root?.adoptedStyleSheets.push(sheet);
  }
}
