// The reader's designs in the browser's storage. Each has its own key, so that saving one can't damage another.

export interface Saved {
  readonly id: string;
  readonly text: string;
  /** When it last changed, in ms since 1970. */
  readonly at: number;
}

const prefix = "ql-design/", lastKey = "ql-design-last";

export const titleOf = (text: string): string => /^# Title:(.*)$/m.exec(text)?.[1]?.trim() ?? "";

export class Store {
  /** storage may throw, as localStorage does when it is blocked. */
  constructor(private readonly storage: () => Storage) {}

  get(id: string): Saved | undefined {
    return this.#attempt((s) => {
      const { text, at } = JSON.parse(s.getItem(prefix + id) ?? "{}") as Partial<Saved>;
      return typeof text === "string" && typeof at === "number" ? { id, text, at } : undefined;
    });
  }

  /** The most recently changed first. */
  list(): Saved[] {
    const keys = this.#attempt((s) => Array.from({ length: s.length }, (_, i) => s.key(i) ?? "")) ?? [];
    return keys.filter((key) => key.startsWith(prefix)).flatMap((key) => this.get(key.slice(prefix.length)) ?? []).sort((a, b) => b.at - a.at);
  }

  /** The design that was open last. */
  last(): Saved | undefined {
    return this.get(this.#attempt((s) => s.getItem(lastKey)) ?? "") ?? this.list()[0];
  }

  setLast(id: string): void {
    this.#attempt((s) => s.setItem(lastKey, id));
  }

  /**
   * Saves a text as the next version of a design, or without one as a new design. If another tab has changed that design meanwhile, the
   * text gets a new ID and both are kept. Returns undefined if the storage is full or blocked.
   */
  save(text: string, previous?: Saved): Saved | undefined {
    const now = previous && this.get(previous.id)?.text, continues = previous && (now === undefined || now === previous.text || now === text);
    const saved = { id: continues ? previous.id : crypto.getRandomValues(new Uint32Array(2)).join("-"), text, at: Date.now() };
    if (!this.put(saved)) return undefined;
    this.setLast(saved.id);
    return saved;
  }

  /** Writes a design as it is, and reports whether that worked. */
  put({ id, text, at }: Saved): boolean {
    return this.#attempt((s) => (s.setItem(prefix + id, JSON.stringify({ text, at })), true)) ?? false;
  }

  remove(id: string): void {
    this.#attempt((s) => s.removeItem(prefix + id));
  }

  #attempt<T>(use: (storage: Storage) => T): T | undefined {
    try {
      return use(this.storage());
    } catch {
      return undefined;
    }
  }
}
