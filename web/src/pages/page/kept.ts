// What the browser keeps of a lesson: what was chosen, and how far one has come. Only an assignment sends any of it: see lesson/work.ts.

import { attempt, succeeds, thisBrowser, type Browser } from "../../base/drafts/browser";

/** What is kept of one lesson: its notes, which are strings, and its attempts (see lesson/record.ts). */
export type Kept = Readonly<Record<string, unknown>>;

interface Progress {
  seen?: string;
  done?: string;
}

const progressKey = "ql-progress";

// A browser may refuse to remember; then a choice holds for this page.
/** The object that is kept under a key. Whatever else is there counts as nothing. */
export const read = <T extends object>(key: string, browser = thisBrowser): Partial<T> =>
  attempt(browser, (storage) => Object(JSON.parse(storage.getItem(key) ?? "")) as Partial<T>) ?? {};

/** Tells whether it is kept: where it isn't, the next visit begins anew. */
export const write = (key: string, value: unknown, browser = thisBrowser): boolean => succeeds(browser, (storage) => storage.setItem(key, JSON.stringify(value)));

/** How far the reader has come in a lesson. */
export const progress = (lesson: string, browser = thisBrowser): Progress => read<Record<string, Progress>>(progressKey, browser)[lesson] ?? {};

/** The reader's own notes of one lesson. The same lesson may be open in another tab, so they are read whenever they are used. */
export class Notes {
  readonly #key: string;
  /** The changes that the browser refused to store. They apply on top of whatever is stored, and the next change tries them again. */
  #unsaved: ((kept: Kept) => Kept)[] = [];
  /** The page is about to close, and nothing that still happens in it is kept. */
  #forgotten = false;

  constructor(readonly lesson: string, readonly browser: Browser = thisBrowser) {
    this.#key = `ql-lesson-${lesson}`;
  }

  get all(): Kept {
    return this.#unsaved.reduce<Kept>((kept, change) => change(kept), read<Kept>(this.#key, this.browser));
  }

  /** False while the browser refuses to store a change. */
  get saved(): boolean {
    return this.#unsaved.length === 0;
  }

  get(name: string): string | undefined {
    const value = this.all[name];
    return typeof value === "string" ? value : undefined;
  }

  set(name: string, value: string | undefined): void {
    this.update((kept) => ({ ...kept, [name]: value }));
  }

  update(change: (kept: Kept) => Kept): void {
    if (this.#forgotten) return;
    this.#unsaved.push(change);
    if (write(this.#key, this.all, this.browser)) this.#unsaved = [];
  }

  /** Forgets all of this lesson, and that it was ever seen. */
  forget(): void {
    this.#forgotten = true;
    const { [this.lesson]: _, ...others } = read<Record<string, Progress>>(progressKey, this.browser);
    write(progressKey, others, this.browser);
    attempt(this.browser, (storage) => storage.removeItem(this.#key));
  }

  seen(): void {
    this.#progress("seen");
  }

  /** The lesson has been worked through. */
  done(): void {
    this.#progress("done");
  }

  // The first time counts: coming back is no new beginning.
  #progress(what: keyof Progress): void {
    const known = read<Record<string, Progress>>(progressKey, this.browser), mine = known[this.lesson] ?? {};
    if (mine[what] !== undefined || this.#forgotten) return;
    write(progressKey, { ...known, [this.lesson]: { ...mine, [what]: new Date().toISOString().slice(0, 10) } }, this.browser);
  }
}
