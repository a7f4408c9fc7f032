// What this browser stores about an assignment for its student. The work itself is stored by the page.

import { attempt, keysWith, succeeds, thisBrowser, type Browser } from "../../../base/drafts/browser";
import type { About, Student } from "../api";

export interface Saved {
  readonly about?: About;
  /** The server's clock minus this device's, in ms. */
  readonly skew?: number;
  /** A request to join that may have taken effect. */
  readonly joining?: { readonly name: string; readonly key: string } | undefined;
  /** The student, as the server last described them. */
  readonly me?: (Student & { readonly key: string }) | undefined;
  /** The teacher has replaced the student's key or removed the student. */
  readonly revoked?: boolean;
  /** With revoked: the cause was a storage failure, and not the teacher. */
  readonly recordLost?: boolean;
  /** The hash of the server's newest text, when this device last agreed with it. */
  readonly base?: string;
  /** The hashes of the texts sent since then. The server may have any of them. */
  readonly sent?: readonly string[];
  /** The previous student, whose work this browser may still have. They lost their key without signing out. */
  readonly former?: Pick<NonNullable<Saved["me"]>, "student" | "name" | "key"> | undefined;
}

export interface Store {
  read(): Saved;
  /** Returns false if storage is full or blocked. */
  write(saved: Saved): boolean;
}

const prefix = "ql-student:";
/** How long a record outlives the deletion date that it knows, in ms. That date may have been postponed since. */
const grace = 2 * 365 * 86_400_000;

export const storageKey = (id: string): string => prefix + id;

const read = (key: string, browser = thisBrowser): Saved => attempt(browser, (storage) => Object(JSON.parse(storage.getItem(key) ?? "")) as Saved) ?? {};

export const browserStore = (id: string, browser = thisBrowser): Store => ({
  read: () => read(storageKey(id), browser),
  write: (saved) => succeeds(browser, (storage) => storage.setItem(storageKey(id), JSON.stringify(saved))),
});

/** The records of a class's homework that has been opened in this browser. */
export function recordsOf(course: string, browser: Browser): (Saved & { readonly about: About })[] {
  const records = attempt(browser, (storage) => keysWith(storage, prefix).map((key) => read(key, browser))) ?? [];
  return records.flatMap(({ about, ...rest }) => (about?.course === course ? { ...rest, about } : []));
}

/** Removes the records of assignments that expired long ago, by both the server's clock and this device's. */
export function sweep(serverNow: number): void {
  const now = Math.min(serverNow, Date.now());
  try {
    for (const key of Object.keys(localStorage)) if (key.startsWith(prefix) && now - (read(key).about?.deletes ?? now) > grace) localStorage.removeItem(key);
  } catch {
    // Without storage there is nothing to remove.
  }
}
