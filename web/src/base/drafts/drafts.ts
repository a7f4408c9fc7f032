// The draft store: everything that a reader writes on any page, kept in this browser.
//
// A subject is what the drafts are for. Work that can be assigned has its assignment's name: lab/ID, lesson/ID or design/NAME. The
// others are program, design and scenario/NAME. A subject has one main draft. A text that comes from a link, an example or a reference
// gets a separate one, which is stored when the reader first changes it.

import { attempt, keysWith, thisBrowser, type Browser } from "./browser";
import { Draft } from "./draft";
import { upgrade } from "./upgrade";
import { currentPrefix, newDraftId } from "./versions";

export const mainId = "";

export class Drafts {
  constructor(readonly subject: string, private readonly browser: Browser = thisBrowser) {
    attempt(browser, upgrade);
  }

  /** Each call gives an object with its own spell of typing, so an editor keeps the one that it got. */
  open(id = mainId): Draft {
    return new Draft(this.browser, this.subject, id);
  }

  /** A new draft, without a text. */
  separate(): Draft {
    return this.open(newDraftId());
  }

  /** The drafts that have a text, the most recently changed first. */
  list(): Draft[] {
    const prefix = `${currentPrefix}${this.subject}#`, keys = attempt(this.browser, (storage) => keysWith(storage, prefix)) ?? [];
    const dated = keys.map((key) => this.open(key.slice(prefix.length))).flatMap((draft) => [draft.current ?? []].flat().map(({ at }) => ({ draft, at })));
    return dated.sort((a, b) => b.at - a.at).map(({ draft }) => draft);
  }
}
