// Loads the screen reader support after the first render.

import { h } from "../base/dom/dom";
import { Lazy } from "../base/dom/lazy";
import type { Spoken } from "./screen-reader";
import type { Part, View } from "../model/view/view";

export class ScreenReader implements Part {
  readonly element = h("div");
  #view: View | undefined;
  readonly #spoken = new Lazy<Spoken>(async () => {
    const spoken = new (await import("./screen-reader")).Spoken();
    this.element.replaceWith(spoken.element);
    if (this.#view) spoken.update(this.#view);
    return spoken;
  });

  update(view: View): void {
    this.#view = view;
    if (this.#spoken.now) this.#spoken.now.update(view);
    else void this.#spoken.get();
  }
}
