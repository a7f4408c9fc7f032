// The answers that the site holds back of teachers' own material (server/routes/answers.go), and the author key that opens them all.

import { ask } from "../room-client/passes";
import type { Part } from "../room-client/ready";

export interface Answers {
  /** The server has escaped the teacher's text. */
  readonly html: string;
  /** The request had the author key. */
  readonly author: boolean;
  /** The key that opens only this folder. */
  readonly key?: string;
  readonly plan?: { readonly plan: readonly Part[] };
}

const name = "ql-author-key";

export function authorKey(): string | undefined {
  try {
    return localStorage.getItem(name) ?? undefined;
  } catch {
    return undefined;
  }
}

/** undefined forgets the key. */
export function keepAuthorKey(key: string | undefined): void {
  try {
    if (key) localStorage.setItem(name, key);
    else localStorage.removeItem(name);
  } catch {
    // authorKey then returns nothing, and pages ask for the link.
  }
}

/** Returns the key in a link, or else the text itself. The link's host is ignored, because a laptop's address changes. */
export const keyIn = (text: string): string => /#key=(\w*)/.exec(text)?.[1] ?? text.trim();

/** folder is "" for the list of folders. */
export const answersPath = (folder: string): string => (folder ? `/answers/${encodeURIComponent(folder)}` : "/answers");

/** Keeps the key if it is the author's. Rejects with a Refusal, whose code is "key" for a wrong one. */
export async function openAnswers(folder: string, key: string): Promise<Answers> {
  const answers = await ask<Answers>(answersPath(folder), { key });
  if (answers.author) keepAuthorKey(key);
  return answers;
}
