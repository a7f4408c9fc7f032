// The place for a stage's consoles. Their code loads only if the stage has some.

import type { Frame } from "../../base/bridge/schema";
import type { Feature, Opening } from "../../figure/features";
import type { Consoles } from "./consoles";
import type { ConsoleHost } from "./runner";
import { h } from "../../base/dom/dom";
import { Lazy } from "../../base/dom/lazy";
import type { Part, View } from "../../model/view/view";

export class ConsoleLoader implements Feature, Part {
  readonly element = h("div");
  readonly #consoles: Lazy<Consoles>;

  constructor(host: ConsoleHost) {
    this.#consoles = new Lazy(async () => new (await import("./consoles")).Consoles(this.element, host));
  }

  prepare({ frame }: Opening): Promise<void> {
    return this.bring(frame);
  }

  async bring({ stage }: Frame): Promise<void> {
    if (stage?.consoles && this.element.parentNode) await this.#consoles.get();
  }

  update(view: View): void {
    this.#consoles.now?.update(view);
  }
}
