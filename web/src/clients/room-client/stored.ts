// Per-participant values in localStorage, so that what a participant has sent outlives a reload or a closed tab.

const prefix = "ql-own-";
/** No room is kept for longer than this, in ms. */
const maxAge = 60 * 86_400_000;

export class Stored<T> {
  /** The value, if storage is full or unavailable. It then lasts as long as the page. */
  #fallback: { readonly value: T | undefined } | undefined;
  readonly #key: string;

  /** who: the participant's ID from their pass. Unlike the join code, it never changes. */
  constructor(who: string, name: string) {
    this.#key = `${prefix}${who}-${name}`;
  }

  read(): T | undefined {
    if (this.#fallback) return this.#fallback.value;
    try {
      const text = localStorage.getItem(this.#key);
      return text ? (JSON.parse(text.slice(text.indexOf(" "))) as T) : undefined;
    } catch {
      return undefined;
    }
  }

  /** undefined removes the value. */
  write(value: T | undefined): void {
    try {
      if (value === undefined) localStorage.removeItem(this.#key);
      else localStorage.setItem(this.#key, `${Date.now()} ${JSON.stringify(value)}`);
      this.#fallback = undefined;
    } catch {
      this.#fallback = { value };
    }
  }
}

/** Removes the values of rooms that no longer exist. */
export function sweep(): void {
  try {
    for (const key of Object.keys(localStorage)) {
      if (key.startsWith(prefix) && Date.now() - Number.parseInt(localStorage.getItem(key) ?? "", 10) > maxAge) localStorage.removeItem(key);
    }
  } catch {
    // Without storage there is nothing to remove.
  }
}
