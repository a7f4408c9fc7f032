// One text that a reader works on. It is never replaced without keeping the previous one, except by typing on.
//
// A spell of typing makes one version. It ends with a pause, a checkpoint, a change from elsewhere, or a deletion of more than a typo.

import { attempt, succeeds, type Browser } from "./browser";
import { currentPrefix, distinct, earlierPrefix, keep, readCurrent, readEarlier, removed, write, type Version } from "./versions";

export const pauseMs = 10_000;
/** How many characters can be deleted, one at a time, without making a version. */
const typoMax = 10;

export class Draft {
  /** This tab's spell of typing: its latest text, and the latest one that was no deletion, unless that is kept already. */
  #typing: { readonly last: Version; readonly fullest: Version | undefined } | undefined;
  /** The change and the earlier versions that the browser refused to store. They last as long as the page, and the next save tries again. */
  #unsaved: { readonly current: Version | undefined } | undefined;
  #unkept: readonly Version[] = [];
  /** The stored text that this tab last wrote or reported. */
  #seen: string | undefined;
  readonly #name: string;

  /** Use Drafts to get one. */
  constructor(private readonly browser: Browser, readonly subject: string, readonly id: string) {
    this.#name = `${subject}#${id}`;
  }

  get #stored(): Version | undefined {
    return attempt(this.browser, (storage) => readCurrent(storage, this.#name));
  }

  /** Undefined if the reader has written nothing, or has gone back to the page's starting text. */
  get current(): Version | undefined {
    return this.#unsaved ? this.#unsaved.current : this.#stored;
  }

  /** False while the browser refuses to store the latest change. The page must then say so. */
  get saved(): boolean {
    return this.#unsaved === undefined && this.#unkept.length === 0;
  }

  /** Newest first, and without the current text. */
  get earlier(): Version[] {
    const refused = [this.#unkept, (this.#unsaved && this.#stored) ?? []].flat(), current = this.current?.text;
    return distinct([...refused, ...(attempt(this.browser, (storage) => readEarlier(storage, this.#name)) ?? [])]).filter((v) => v.text !== current);
  }

  /** Saves a keystroke or a gesture, and returns whether the browser stored it. */
  edit(text: string): boolean {
    const before = this.current, last = { text, at: this.browser.now() }, typing = this.#typing;
    if (before?.text === text && this.saved) return true;
    const continues = typing && typing.last.text === before?.text && last.at - typing.last.at < pauseMs && removed(before.text, text) <= 1;
    if (!continues) {
      this.#typing = { last, fullest: last };
      return this.#save(last, before);
    }
    const { fullest } = typing, lost = fullest && removed(fullest.text, text) > typoMax ? fullest : undefined;
    this.#typing = { last, fullest: text.length >= before.text.length ? last : lost ? undefined : fullest };
    return this.#save(last, lost);
  }

  /** Saves another text altogether, or none, and returns whether the browser stored it. */
  replace(text: string | undefined): boolean {
    const before = this.current;
    this.checkpoint();
    return (before?.text === text && this.saved) || this.#save(text === undefined ? undefined : { text, at: this.browser.now() }, before);
  }

  /** Makes sure that the next edit keeps the current text, for example because it has been graded or handed in. */
  checkpoint(): void {
    this.#typing = undefined;
  }

  /** Adds a text to the earlier versions, such as another device's, and returns whether the browser stored it. */
  setAside(text: string): boolean {
    const earlier = distinct([{ text, at: this.browser.now() }, ...this.#unkept]), stored = succeeds(this.browser, (storage) => keep(storage, this.#name, earlier));
    this.#unkept = stored ? [] : earlier;
    return stored;
  }

  #save(current: Version | undefined, displaced: Version | undefined): boolean {
    const earlier = distinct([displaced ?? [], this.#unkept].flat()), stale = this.#unsaved && this.#stored;
    const stored = succeeds(this.browser, (storage) => write(storage, this.#name, current, stale ? [...earlier, stale] : earlier));
    this.#unsaved = stored ? undefined : { current };
    this.#unkept = stored ? [] : earlier;
    if (stored) this.#seen = current?.text;
    return stored;
  }

  /** Calls listener when another tab, or another Draft of this name, has changed the text. Returns a function that stops that. */
  follow(listener: (text: string | undefined) => void): () => void {
    this.#seen = this.#stored?.text;
    return this.browser.watch(() => {
      const text = this.#stored?.text;
      // An unsaved text exists only on this page, so it stays there.
      if (text === this.#seen || this.#unsaved) return;
      this.#seen = text;
      this.checkpoint();
      listener(text);
    });
  }

  /** Deletes the draft with its earlier versions, at the reader's request. Returns a function that undoes that, and reports whether it could. */
  erase(): () => boolean {
    const { current, earlier } = this;
    attempt(this.browser, (storage) => [currentPrefix, earlierPrefix].forEach((prefix) => storage.removeItem(prefix + this.#name)));
    this.#typing = this.#unsaved = this.#seen = undefined;
    this.#unkept = [];
    return () => succeeds(this.browser, (storage) => write(storage, this.#name, current, [this.#stored ?? [], earlier].flat()));
  }
}
