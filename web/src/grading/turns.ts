// Shares a device's cores among gradings, in the order in which they ask.

export class Turns {
  #used = 0;
  readonly #waiting: { readonly alone: boolean; start(cores: number): void }[] = [];

  /** cores can grow. Call wake when it has. */
  constructor(private readonly cores: () => number) {}

  /** Runs work when a core is free or, if alone, when all are. */
  async take<T>(alone: boolean, work: () => Promise<T>): Promise<T> {
    const cores = await new Promise<number>((start) => {
      this.#waiting.push({ alone, start });
      this.wake();
    });
    try {
      return await work();
    } finally {
      this.#used = alone ? 0 : this.#used - cores;
      this.wake();
    }
  }

  wake(): void {
    for (let next = this.#waiting[0]; next && this.#used < (next.alone ? 1 : this.cores()); next = this.#waiting[0]) {
      const cores = next.alone ? Infinity : 1;
      this.#used += cores;
      this.#waiting.shift()?.start(cores);
    }
  }
}
