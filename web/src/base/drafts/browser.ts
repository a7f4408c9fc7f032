// What the draft store needs from a browser tab. Tests supply several tabs that share one storage.

export interface Browser {
  /** Throws if storage is blocked. */
  storage(): Storage;
  now(): number;
  /** Calls listener whenever another tab may have written. Returns a function that stops that. */
  watch(listener: () => void): () => void;
}

export const thisBrowser: Browser = {
  storage: () => localStorage,
  now: () => Date.now(),
  watch(listener) {
    const stop = new AbortController();
    // A page in the back/forward cache gets no storage events.
    for (const event of ["storage", "pageshow"]) addEventListener(event, listener, { signal: stop.signal });
    return () => stop.abort();
  },
};

/** Uses the storage. Returns undefined if it is blocked or full, or has something that can't be parsed. */
export function attempt<T>(browser: Browser, use: (storage: Storage) => T): T | undefined {
  try {
    return use(browser.storage());
  } catch {
    return undefined;
  }
}

/** Writes to the storage, and returns whether the browser allowed that. */
export const succeeds = (browser: Browser, write: (storage: Storage) => void): boolean => attempt(browser, (storage) => (write(storage), true)) ?? false;

export const keysWith = (storage: Storage, prefix: string): string[] =>
  Array.from({ length: storage.length }, (_, i) => storage.key(i) ?? "").filter((key) => key.startsWith(prefix));
