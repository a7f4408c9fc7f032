// Hides a student's work from the next person at a shared computer, and brings it back when that student signs in again.
//
//   ql-draft:@STUDENT/WORK#ID, ql-earlier:@STUDENT/WORK#ID   the drafts, under a subject that no page opens. The store's limits still apply
//   ql-shelf:STUDENT/WORK                                    the rest

import { attempt, keysWith, succeeds, type Browser } from "../../../base/drafts/browser";
import { upgrade } from "../../../base/drafts/upgrade";
import { currentPrefix, earlierPrefix, readCurrent, readEarlier, write } from "../../../base/drafts/versions";

/** For each assignment of the work, the hash of the server's text when this browser last agreed with it. */
export type Bases = Readonly<Record<string, string>>;

interface Rest {
  readonly bases: Bases;
  /** A lab's best score, a lesson's attempts or an exercise's notes, as their page stored them. */
  readonly notes: string | null;
  readonly progress: Progress | undefined;
}

/** When a lesson was first seen and done. page/kept.ts stores that for all lessons under one key. */
type Progress = Readonly<Record<string, string>>;
const progressKey = "ql-progress";

/** Runs a change of several entries. If the storage fills up on the way, it puts them all back. */
function whole(storage: Storage, change: () => void): void {
  const before = new Map(keysWith(storage, "ql-").map((key) => [key, storage.getItem(key) ?? ""]));
  try {
    change();
  } catch (e) {
    for (const key of keysWith(storage, "ql-")) if (storage.getItem(key) !== before.get(key)) storage.removeItem(key);
    for (const [key, value] of before) if (storage.getItem(key) === null) storage.setItem(key, value);
    throw e;
  }
}

/** Moves a subject's drafts to another, or deletes them. A text that is already there becomes an earlier version. */
function moveDrafts(storage: Storage, from: string, to?: string): void {
  const ids = [currentPrefix, earlierPrefix].flatMap((prefix) => keysWith(storage, `${prefix}${from}#`).map((key) => key.slice(prefix.length + from.length)));
  for (const id of new Set(ids)) {
    const current = readCurrent(storage, from + id), earlier = readEarlier(storage, from + id);
    for (const prefix of [currentPrefix, earlierPrefix]) storage.removeItem(prefix + from + id);
    if (to !== undefined) write(storage, to + id, current, [readCurrent(storage, to + id) ?? [], earlier].flat());
  }
}

/** Two copies of a lesson's or an exercise's notes as one. It has the attempts of both, and otherwise prefers the shelved notes. */
function merged(shelved: string, newer: string): string {
  const [a, b] = [shelved, newer].map((text) => Object(JSON.parse(text)) as { attempts?: Record<string, unknown[]> });
  const ids = Object.keys({ ...a?.attempts, ...b?.attempts });
  const attempts = Object.fromEntries(ids.map((id) => [id, [a, b].flatMap((notes) => notes?.attempts?.[id] ?? [])]));
  return JSON.stringify({ ...b, ...a, ...(ids.length > 0 && { attempts }) });
}

/** One student's hidden copy of one work. */
export class Shelf {
  readonly #key: string;
  readonly #subject: string;
  /** The name of a lesson or an exercise in page/kept.ts. */
  readonly #lesson: string;
  readonly #notesKey: string;

  /** work: lab/ID, lesson/ID or design/NAME. */
  constructor(student: string, private readonly work: string, private readonly browser: Browser) {
    this.#key = `ql-shelf:${student}/${work}`;
    this.#subject = `@${student}/${work}`;
    this.#lesson = work.replace(/^lesson\//, "");
    this.#notesKey = work.startsWith("lab/") ? work.replace("lab/", "ql-lab-score:") : `ql-lesson-${this.#lesson}`;
  }

  get #rest(): Rest | undefined {
    return attempt(this.browser, (storage) => JSON.parse(storage.getItem(this.#key) ?? "") as Rest);
  }

  get filled(): boolean {
    return this.#rest !== undefined;
  }

  /** Hides the work. If there is no room for that, it changes nothing and returns false. */
  put(bases: Bases): boolean {
    return this.#change((storage) => {
      const shelved = this.#rest, notes = storage.getItem(this.#notesKey);
      const drafts = [currentPrefix, earlierPrefix].flatMap((prefix) => keysWith(storage, `${prefix}${this.work}#`));
      if (notes === null && drafts.length === 0) return;
      storage.removeItem(this.#notesKey);
      // If the student hasn't opened the assignment since they last signed out, the shelf still has their work from then.
      if (shelved) moveDrafts(storage, this.#subject, this.work);
      moveDrafts(storage, this.work, this.#subject);
      const both = shelved?.notes?.startsWith("{") && notes ? merged(shelved.notes, notes) : (shelved?.notes ?? notes);
      const progress = { ...this.#swapProgress(storage, undefined), ...shelved?.progress };
      storage.setItem(this.#key, JSON.stringify({ bases: { ...bases, ...shelved?.bases }, notes: both, progress } satisfies Rest));
    });
  }

  /** Brings the work back. Returns undefined if there is none, or no room for it. */
  take(): Bases | undefined {
    const rest = this.#rest;
    const taken = rest && this.#change((storage) => {
      storage.removeItem(this.#key);
      moveDrafts(storage, this.#subject, this.work);
      if (rest.notes !== null) storage.setItem(this.#notesKey, rest.notes);
      this.#swapProgress(storage, rest.progress);
    });
    return taken ? rest.bases : undefined;
  }

  /** Deletes the work, hidden or not. */
  erase(): void {
    this.#change((storage) => {
      for (const subject of [this.work, this.#subject]) moveDrafts(storage, subject);
      for (const key of [this.#key, this.#notesKey]) storage.removeItem(key);
      this.#swapProgress(storage, undefined);
    });
  }

  #swapProgress(storage: Storage, next: Progress | undefined): Progress | undefined {
    const { [this.#lesson]: previous, ...others } =
      attempt(this.browser, () => Object(JSON.parse(storage.getItem(progressKey) ?? "")) as Record<string, Progress>) ?? {};
    if (previous || Object.keys(next ?? {}).length > 0) storage.setItem(progressKey, JSON.stringify({ ...others, [this.#lesson]: next }));
    return previous;
  }

  #change(change: (storage: Storage) => void): boolean {
    return succeeds(this.browser, (storage) => {
      upgrade(storage);
      whole(storage, () => change(storage));
    });
  }
}
