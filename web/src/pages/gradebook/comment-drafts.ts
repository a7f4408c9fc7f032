// Comments that the teacher has typed and the server hasn't stored yet.

import { reasonOf } from "../results/detail";
import * as Say from "../../base/words/gradebook";
import { Words } from "../../base/words/results";
import type { Subject } from "./comments";

export interface CommentDraft {
  readonly student: string;
  readonly subject: Subject;
  readonly text: string;
}

/** The pause in typing after which a comment is saved, in ms. */
const saveDelay = 800;

export class CommentDrafts {
  /** By student and subject. A draft stays here until the server has exactly its text. */
  readonly unsaved = new Map<string, CommentDraft>();
  problem: string | undefined;
  #timer: ReturnType<typeof setTimeout> | undefined;
  /** Saves run one at a time, so that an older text can't overtake a newer one. */
  #saving = Promise.resolve();

  constructor(private readonly store: (draft: CommentDraft) => Promise<void>, private readonly changed: () => void) {}

  of(student: string): CommentDraft[] {
    return [...this.unsaved.values()].filter((draft) => draft.student === student);
  }

  type(student: string, subject: Subject, text: string): void {
    this.unsaved.set(`${student} ${subject.sha256}`, { student, subject, text });
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => void this.flush(), saveDelay);
  }

  /** Tries to save every draft. It never rejects: see problem. */
  flush(): Promise<void> {
    clearTimeout(this.#timer);
    this.#saving = this.#saving.then(() => this.#save());
    return this.#saving;
  }

  async #save(): Promise<void> {
    if (this.unsaved.size === 0 && !this.problem) return;
    let problem: string | undefined;
    for (const [key, draft] of this.unsaved) {
      try {
        await this.store(draft);
        if (this.unsaved.get(key) === draft) this.unsaved.delete(key);
      } catch (e) {
        problem = Say.commentNotSaved(reasonOf(e, Words.actionFailed));
      }
    }
    this.problem = problem;
    this.changed();
  }
}
