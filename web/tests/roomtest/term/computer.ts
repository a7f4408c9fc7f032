// A student's browser: its storage and tabs, with the account of what has been saved and earned there.

import { pauseMs } from "../../../src/base/drafts/draft";
import { Drafts } from "../../../src/base/drafts/drafts";
import * as assignments from "../../../src/pages/assignments/api";
import type { Work } from "../../../src/pages/assignments/student/model";
import { Session } from "../../../src/pages/assignments/student/session";
import type { Browser } from "../../../src/base/drafts/browser";
import { Profile } from "../../internal/profile";
import { expect } from "../harness/device";
import type { Homework, Row } from "./ledger";

export interface Random {
  below(n: number): number;
  pick<T>(all: readonly T[]): T;
  /** A text that no one else has written. */
  words(): string;
}

/** An open page. */
export interface Tab {
  readonly moves: Readonly<Record<string, () => void | Promise<void>>>;
  /** Set if the page has a Hand in bar. */
  readonly bar?: Bar;
  /** What a reload must show again, and what tabs on the same draft must agree on. */
  look(): { readonly draft: string; readonly text: string };
  settled(): Promise<void>;
  /** Loads the same address in a new tab. */
  again(browser: Browser): Promise<Tab>;
}

export interface Bar {
  readonly homework: Homework;
  readonly session: Session;
  /** What the page's work earns, by the test's own count. */
  points(): number;
}

/** The walk saves drafts to the server itself, so that timer never fires. */
const draftDelayMs = 20_000;

export class Computer {
  readonly profile = new Profile();
  /** Each with the controller that closes it. */
  readonly tabs = new Map<Tab, AbortController>();
  /** The lesson's items that have earned their point here. */
  earned: ReadonlySet<string> = new Set();
  /** By subject. */
  readonly #saved = new Map<string, Set<string>>();

  constructor(readonly name: string, readonly row: Row, readonly random: Random) {}

  async open(load: (browser: Browser) => Promise<Tab>): Promise<Tab> {
    const closed = new AbortController(), tab = await load(this.profile.tab(closed.signal));
    this.tabs.set(tab, closed);
    await tab.bar?.session.refresh();
    return tab;
  }

  close(tab: Tab): void {
    tab.bar?.session.end();
    this.tabs.get(tab)?.abort();
    this.tabs.delete(tab);
  }

  /** Lets the tabs hear of each other's changes. */
  async deliver(): Promise<void> {
    this.profile.deliver();
    for (const tab of this.tabs.keys()) await tab.settled();
  }

  /** The student has written a text, and pauses. */
  saved(subject: string, text: string): void {
    this.#saved.set(subject, (this.#saved.get(subject) ?? new Set<string>()).add(text));
    this.profile.now += pauseMs;
  }

  /** Looks where a new tab's Earlier versions does. A lesson's written answer has its own, also while it is empty. */
  checkNothingIsLost(writtenIds: readonly string[]): void {
    for (const [subject, texts] of this.#saved) {
      const drafts = new Drafts(subject, this.profile.tab()), all = [drafts.open(), ...drafts.list(), ...writtenIds.map((id) => drafts.open(id))];
      const reachable = new Set(all.flatMap((draft) => [draft.current ?? [], draft.earlier].flat()).map(({ text }) => text));
      expect(`${this.name}'s lost texts of ${subject}`, [...texts].filter((text) => !reachable.has(text)), []);
    }
  }

  /** Connects a page's work to the server, as mount.ts does. */
  session(homework: Homework, work: Work, browser: Browser): Session {
    const { row } = this, noted = <T>(text: string, request: Promise<T>): Promise<T> => request.then((answer) => (row.sent.add(text), answer));
    const unexpected = (what: string) => (): never => {
      throw new Error(`${this.name}'s page ${what}`);
    };
    const session = new Session(homework.id, work, {
      api: {
        ...assignments,
        saveDraft: (me, text, ...rest) => noted(text, assignments.saveDraft(me, text, ...rest)),
        handIn: (me, text, ...rest) => noted(text, assignments.handIn(me, text, ...rest)),
      },
      browser,
      after(ms, run) {
        const timer = ms < draftDelayMs ? setTimeout(run, ms) : undefined;
        return () => clearTimeout(timer);
      },
      classKey: () => row.key,
      keepClassKey: () => undefined,
      newKey: unexpected("joined under a new key"),
      rescue: unexpected("had no room for a text"),
      restart: unexpected("took the work for someone else's"),
    });
    browser.watch(() => session.catchUp());
    return session;
  }
}
