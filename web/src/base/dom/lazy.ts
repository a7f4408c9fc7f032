// Helpers for deferring work: loading a value on first use, and yielding to the event loop.

/** Yields to the event loop. */
export const nextTask = (): Promise<unknown> => new Promise((go) => setTimeout(go));

export class Lazy<T> {
  /** The value, once it has loaded. */
  now: T | undefined;
  #loading: Promise<T> | undefined;

  constructor(private readonly make: () => Promise<T>) {}

  get(): Promise<T> {
    return (this.#loading ??= this.make().then(
      (part) => (this.now = part),
      (e: unknown) => {
        // Don't cache a failure, since the network may recover.
        this.#loading = undefined;
        throw e;
      },
    ));
  }
}
