// The teacher keys that this browser has. Each has its own storage entry, so tabs don't overwrite each other.

import type { About, TeacherKey } from "../api";

export interface StoredAssignment extends TeacherKey {
  /** What the server last said. It is missing until the server has accepted the key. */
  readonly known?: Pick<About, "title" | "created" | "due" | "deletes"> & { readonly class?: string };
}

const prefix = "ql-teacher-";
const fragment = "#teacher=";

/** Keys that storage refused. They last as long as the page. */
const unsaved = new Map<string, StoredAssignment>();

function read(id: string): StoredAssignment | undefined {
  try {
    const stored = JSON.parse(localStorage.getItem(prefix + id) ?? "null") as StoredAssignment | null;
    return stored?.key ? stored : undefined;
  } catch {
    return undefined;
  }
}

function write(a: StoredAssignment): boolean {
  try {
    localStorage.setItem(prefix + a.id, JSON.stringify(a));
    unsaved.delete(a.id);
    return true;
  } catch {
    unsaved.set(a.id, a);
    return false;
  }
}

/** Stores a key that the server has accepted. Returns false if storage is full or blocked. */
export function remember({ id, key }: TeacherKey, about: About & { readonly class?: string }): boolean {
  const { title, created, due, deletes } = about;
  return write({ id, key, known: { title, created, due, deletes, ...(about.class ? { class: about.class } : {}) } });
}

export function forget(id: string): void {
  unsaved.delete(id);
  try {
    localStorage.removeItem(prefix + id);
  } catch {
    // Without storage there is nothing to remove.
  }
}

/** The path of an assignment's results, with the key if one is given. */
export const resultsPath = (id: string, key?: string): string => `/assignments/${id}/results${key ? fragment + key : ""}`;

/** The key in the address, if this page is the assignment's results. */
export function keyInAddress(id: string): string {
  const here = location.pathname === resultsPath(id) && location.hash.startsWith(fragment);
  return here ? location.hash.slice(fragment.length) : "";
}

/**
 * Returns this browser's key for an assignment. A key in the address moves to storage, and stays in the address if that fails. A link
 * may have been cut short, so it doesn't replace a key that has worked: only remember does.
 */
export function teacherKey(id: string): TeacherKey | undefined {
  const linked = keyInAddress(id);
  if (linked && (read(id)?.known || write({ id, key: linked }))) history.replaceState(history.state, "", location.pathname + location.search);
  const key = (unsaved.get(id) ?? read(id))?.key;
  return key ? { id, key } : undefined;
}

/** This browser's assignments, oldest first. */
export function storedAssignments(): StoredAssignment[] {
  const all = new Map<string, StoredAssignment>();
  try {
    for (const name of Object.keys(localStorage)) {
      const stored = name.startsWith(prefix) && read(name.slice(prefix.length));
      if (stored) all.set(stored.id, stored);
    }
  } catch {
    // Only this page's keys are left.
  }
  return [...new Map([...all, ...unsaved]).values()].sort((a, b) => (a.known?.created ?? 0) - (b.known?.created ?? 0));
}

/** The IDs of the assignments that belong to a room's results, oldest first. room is the room's ID, not its join code. */
export const assignmentsOfClass = (room: string): string[] => storedAssignments().filter((a) => a.known?.class === room).map((a) => a.id);
