// An engine that one participant's pages use in turn. Starting a new one for each page would take most of a walk's time.

import type { RoomEngine } from "../../../src/clients/room-client/replica";
import { Device } from "../harness/device";

export class LastingEngine {
  /** Its device never reloads. */
  readonly #home = new Device().page;
  readonly #engine = new this.#home.Engine();
  #started = false;
  #pages = 0;

  /** Returns the engine for a new page, which folds the log from its start. Earlier pages hear nothing more. */
  forNewPage({ Refused }: Device["page"]): RoomEngine {
    const page = ++this.#pages;
    const whileLoaded = (): Promise<void> => new Promise((resolve) => page === this.#pages && resolve());
    // Each page has its own copy of the class, and tests for it with instanceof.
    const rethrow = (why: unknown): never => {
      if (why instanceof this.#home.Refused) Object.setPrototypeOf(why, Refused.prototype);
      throw why;
    };
    return {
      ask: (module, request) => whileLoaded().then(() => this.#engine.ask(module, request)).catch(rethrow).finally(whileLoaded),
      restart: (address) => {
        if (!this.#started) this.#engine.restart(address);
        this.#started = true;
      },
    };
  }
}
