// Takes a student's homework out of the pages of this browser when they sign out.

import { attempt, type Browser } from "../../../base/drafts/browser";
import { recordsOf, storageKey } from "./saved";
import { Shelf } from "./shelf";

export interface Leaving {
  readonly course: string;
  readonly key: string;
  /** Undefined if the teacher hasn't admitted them. */
  readonly student: string | undefined;
  /** The class's homework, which they may have started without opening its assignment. */
  readonly works: readonly string[];
}

/**
 * Hides or erases the work, and forgets the assignments' records. Returns false if there was no room to hide it, and the student must
 * then stay signed in. Work can't be hidden for a student without an ID, so it then stays.
 */
export function leaveClass({ course, key, student, works }: Leaving, choice: "hide" | "erase", browser: Browser): boolean {
  const records = recordsOf(course, browser), all = [...new Set([...works, ...records.map(({ about }) => about.work)])];
  for (const work of all) {
    const own = records.filter(({ about }) => about.work === work);
    // This student hasn't opened that homework since another one lost their key here, so it isn't theirs to erase or to get back.
    const other = own.flatMap(({ me, former = me }) => former ?? []).find((former) => former.student !== student && former.key !== key)?.student;
    const owner = other ?? student;
    const bases = Object.fromEntries(own.map(({ about, base = "" }) => [about.id, base]));
    const hides = choice === "hide" || other !== undefined;
    if (hides && owner !== undefined && !new Shelf(owner, work, browser).put(bases)) return false;
    if (choice === "erase") new Shelf(student ?? "", work, browser).erase();
  }
  // This comes last, because it makes the homework's open tabs reload.
  for (const { about } of records) attempt(browser, (storage) => storage.removeItem(storageKey(about.id)));
  return true;
}
