// The reader's designs outside exercises, and which of them was open last.

import { attempt, thisBrowser, type Browser } from "../../base/drafts/browser";
import type { Draft } from "../../base/drafts/draft";
import { Drafts } from "../../base/drafts/drafts";

const lastKey = "ql-design-last";

export class SavedDesigns {
  readonly drafts: Drafts;

  constructor(private readonly browser: Browser = thisBrowser) {
    this.drafts = new Drafts("design", browser);
  }

  /** The design that was open last or, if that is gone, the one that changed last. */
  last(): Draft | undefined {
    const id = attempt(this.browser, (storage) => storage.getItem(lastKey)), all = this.drafts.list();
    return all.find((draft) => draft.id === id) ?? all[0];
  }

  setLast({ id }: Draft): void {
    attempt(this.browser, (storage) => storage.setItem(lastKey, id));
  }
}
