// A browser profile for the draft store: one storage, a clock that the test moves, and any number of tabs.

import type { Browser } from "../../src/base/drafts/browser";

export class Profile {
  readonly items = new Map<string, string>();
  /** How many characters fit. */
  quota = Infinity;
  blocked = false;
  now = 1_800_000_000_000;
  readonly #listeners = new Set<() => void>();

  readonly storage: Storage = ((profile: Profile) => ({
    get length() {
      return profile.items.size;
    },
    key: (i: number) => [...this.items.keys()][i] ?? null,
    getItem: (key: string) => this.items.get(key) ?? null,
    setItem: (key: string, value: string) => {
      const growth = value.length - (this.items.get(key)?.length ?? 0);
      if (growth > 0 && this.size + growth > this.quota) throw new Error("QuotaExceededError");
      this.items.set(key, value);
    },
    removeItem: (key: string) => void this.items.delete(key),
    clear: () => this.items.clear(),
  }))(this);

  get size(): number {
    return [...this.items.values()].reduce((sum, value) => sum + value.length, 0);
  }

  /** A tab hears of other tabs' writes only at deliver, and never after its signal is aborted. */
  tab(closed?: AbortSignal): Browser {
    return {
      storage: () => {
        if (this.blocked) throw new Error("SecurityError");
        return this.storage;
      },
      now: () => this.now,
      watch: (listener) => {
        const stop = (): void => void this.#listeners.delete(listener);
        this.#listeners.add(listener);
        closed?.addEventListener("abort", stop);
        return stop;
      },
    };
  }

  /** Delivers the storage events. */
  deliver(): void {
    for (const listener of new Set(this.#listeners)) listener();
  }
}
