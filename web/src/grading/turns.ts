// Shares a device's cores among gradings, in the order in which they ask.

/** Work that has run for this long, in ms, lets the next start beside it, so that a very slow submission doesn't hold up the class. */
const slowMs = 30_000;
/** How many may start in that way. Each needs memory. */
const extraMax = 2;

export class Turns {
  #running = 0;
  #slow = 0;
  #alone = false;
  readonly #waiting: { readonly alone: boolean; start(): void }[] = [];

  /** cores can grow. Call wake when it has. */
  constructor(private readonly cores: () => number) {}

  /** Runs work when a core is free or, if alone, when nothing else is running. */
  async take<T>(alone: boolean, work: () => Promise<T>): Promise<T> {
    await new Promise<void>((start) => {
      this.#waiting.push({ alone, start });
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
    for (let next = this.#waiting[0]; next && !this.#alone; next = this.#waiting[0]) {
      if (this.#running >= (next.alone ? 1 : this.cores() + Math.min(this.#slow, extraMax))) return;
      this.#running++;
      this.#alone = next.alone;
      this.#waiting.shift()?.start();
    }
  }
}
