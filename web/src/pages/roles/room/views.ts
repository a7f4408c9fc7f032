// The views of deals, computed once each, for screens that redraw synchronously.

import type { Deal, RoundView } from "../../../base/bridge/schema";
import type { Engine } from "../../../model/engine/engine";
import { viewOf } from "../requests";

export class Views {
  #views = new Map<string, RoundView | undefined>();
  #used = new Set<string>();

  /** ready is called whenever a view has been computed. */
  constructor(private readonly engine: Engine, private readonly ready: () => void, private readonly failed: (why: unknown, retry: () => void) => void) {}

  /** Returns undefined until the view is ready. A spectator has seat -1. */
  of(deal: Deal, seat: number): RoundView | undefined {
    const key = JSON.stringify([deal, seat]);
    this.#used.add(key);
    if (!this.#views.has(key)) {
      this.#views.set(key, undefined);
      viewOf(this.engine, deal, seat).then((view) => {
        this.#views.set(key, view);
        this.ready();
      }, (why: unknown) => this.failed(why, () => {
        this.#views.delete(key);
        this.ready();
      }));
    }
    return this.#views.get(key);
  }

  /** Forgets the views that nobody has asked for since the last call. */
  sweep(): void {
    for (const key of this.#views.keys()) if (!this.#used.has(key)) this.#views.delete(key);
    this.#used.clear();
  }
}
