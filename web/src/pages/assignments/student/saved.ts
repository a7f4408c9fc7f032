// What this browser stores about an assignment for its student. The work itself is stored by the page.

import type { About, Student } from "../api";

/** A version of the work that another one replaced. */
export interface EarlierVersion {
  readonly at: number;
  readonly text: string;
}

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
  /** Newest first. */
  readonly earlier?: readonly EarlierVersion[];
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

function read(key: string): Saved {
  try {
    return Object(JSON.parse(localStorage.getItem(key) ?? "")) as Saved;
  } catch {
    return {};
  }
}

export const browserStore = (id: string): Store => ({
  read: () => read(storageKey(id)),
  write(saved) {
    try {
      localStorage.setItem(storageKey(id), JSON.stringify(saved));
      return true;
    } catch {
      return false;
    }
  },
});

/** The homework of a class that has been opened in this browser. */
export function homeworkOf(course: string): About[] {
  try {
    const opened = Object.keys(localStorage).filter((key) => key.startsWith(prefix)).flatMap((key) => read(key).about ?? []);
    return opened.filter((about) => about.course === course);
  } catch {
    return [];
  }
}

export const forgetAssignment = (id: string): void => localStorage.removeItem(storageKey(id));

/** Removes the records of assignments that expired long ago, by both the server's clock and this device's. */
export function sweep(serverNow: number): void {
  const now = Math.min(serverNow, Date.now());
  try {
    for (const key of Object.keys(localStorage)) if (key.startsWith(prefix) && now - (read(key).about?.deletes ?? now) > grace) localStorage.removeItem(key);
  } catch {
    // Without storage there is nothing to remove.
  }
}
