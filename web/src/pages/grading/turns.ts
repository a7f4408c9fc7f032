// Shares a device's cores among gradings, in the order in which they ask, but with background work last.

/** Work that has run for this long, in ms, lets the next start beside it, so that a very slow submission doesn't hold up the class. */
const slowMs = 30_000;
/** How many may start in that way. Each needs memory. */
const extraMax = 2;

export class Turns {
  #running = 0;
  #slow = 0;
  #alone = false;
  readonly #waiting: { readonly alone: boolean; background(): boolean; start(): void }[] = [];

  /** cores can grow. Call wake when it has. */
  constructor(private readonly cores: () => number) {}

  /** Runs work when a core is free or, if alone, when nothing else is running. */
  async take<T>(alone: boolean, work: () => Promise<T>, background = (): boolean => false): Promise<T> {
    await new Promise<void>((start) => {
      this.#waiting.push({ alone, background, start });
      this.wake();
    });
    let slow = 0;
    const timer = setTimeout(() => {
      this.#slow += slow = 1;
      this.wake();
    }, slowMs);
    try {
      return await work();
    } finally {
      clearTimeout(timer);
      this.#running--;
      this.#slow -= slow;
      this.#alone = false;
      this.wake();
    }
  }

  wake(): void {
    const slots = (): number => this.cores() + Math.min(this.#slow, extraMax);
    while (!this.#alone && this.#running < slots()) {
      const at = Math.max(this.#waiting.findIndex((turn) => !turn.background()), 0), next = this.#waiting[at];
      if (!next || (next.alone && this.#running > 0)) return;
      this.#running++;
      this.#alone = next.alone;
      this.#waiting.splice(at, 1);
      next.start();
    }
  }
}
