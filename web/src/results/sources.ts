// Chooses the sources that a results page shows.

import type { Source } from "./model";

/** Opens a source, which calls changed after each update. It rejects with a Refusal. */
export type Loader = (changed: () => void) => Promise<Source>;

export interface Loaders {
  /** Identifies the room or assignment, and outlasts a change of join code. */
  readonly id: string;
  /** The page is refused if the first one fails. Any other that fails is reported above the grid. */
  readonly all: readonly Loader[];
}

const assignmentLoader = (id: string): Loader => async (changed) => (await import("../assignments/teacher/source")).assignmentSource(id, changed);

/** code is a room's join code, or "" on the page of an assignment. */
export function loaders(code: string, assignment: string): Loaders {
  return { id: code || assignment, all: code ? [] : [assignmentLoader(assignment)] };
}
