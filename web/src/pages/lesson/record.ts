// The reader's attempts at the questions and challenges of one lesson or interview question. What the page shows as answered, the
// progress, the submission and the practice review are all computed from it.

import { best } from "../../base/attempts";
import { Notes } from "../page/kept";
import { dontKnow, trimmed, upgraded, type ByItem, type LessonAttempt } from "./stored-attempts";

export interface Choice {
  readonly value: string;
  readonly right?: boolean;
}

export class AttemptRecord {
  readonly #listeners: (() => void)[] = [];
  /** By item: who shows it, and the attempts that they know of. */
  readonly #followers = new Map<string, { readonly listener: () => void; known: string }>();

  constructor(readonly notes: Notes) {}

  get all(): ByItem {
    return upgraded(this.notes.all).attempts;
  }

  of(id: string): readonly LessonAttempt[] {
    return this.all[id] ?? [];
  }

  /** The attempt that counts. Given the item's options, it is marked by those, since a lesson can change: a revised option is no answer. */
  best(id: string, options?: readonly Choice[]): LessonAttempt | undefined {
    return best(this.of(id).flatMap((a): LessonAttempt[] => {
      if (!options) return [a];
      const option = options.find((o) => o.value === a.answer);
      return option || a.answer === dontKnow ? [{ ...a, outcome: a.pending ? "unknown" : option?.right ? "right" : "wrong" }] : [];
    }));
  }

  add(id: string, attempt: LessonAttempt): void {
    this.#update((all) => ({ ...all, [id]: trimmed([...(all[id] ?? []).filter((a) => !a.pending), attempt]) }));
    const follower = this.#followers.get(id);
    if (follower) follower.known = JSON.stringify(this.of(id));
    this.#report();
  }

  /** Replaces every attempt. LessonAnswers does this, once it has kept a copy. */
  replace(all: ByItem): void {
    this.#update(() => all);
    this.#report();
  }

  #update(change: (all: ByItem) => ByItem): void {
    this.notes.update((old) => {
      const kept = upgraded(old);
      return { ...kept, attempts: change(kept.attempts) };
    });
  }

  /** Calls listener whenever an attempt may have changed, in this tab or another. */
  onChange(listener: () => void): void {
    this.#listen();
    this.#listeners.push(listener);
  }

  /** Calls an item's one listener when its attempts have changed other than by add. */
  follow(id: string, listener: () => void): void {
    this.#listen();
    this.#followers.set(id, { listener, known: JSON.stringify(this.of(id)) });
  }

  #listen(): void {
    if (this.#listeners.length + this.#followers.size === 0) this.notes.browser.watch(() => this.#report());
  }

  #report(): void {
    const { all } = this;
    for (const [id, follower] of this.#followers) {
      const now = JSON.stringify(all[id] ?? []);
      if (now === follower.known) continue;
      follower.known = now;
      follower.listener();
    }
    for (const listener of this.#listeners) listener();
  }
}

/** A page's one record. An interview question's two scripts are bundled apart, so they find it on the element. */
export const recordOf = (article: HTMLElement & { record?: AttemptRecord }): AttemptRecord =>
  (article.record ??= new AttemptRecord(new Notes(article.dataset["lesson"] ?? "")));
