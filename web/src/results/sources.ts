// Chooses the sources that a results page shows.

import { assignmentsOfClass } from "../assignments/teacher/keys";
import type { Pass, Refusal } from "../room/model";
import { kept } from "../room/passes";
import { Words } from "../words/room-results";
import type { Source } from "./model";

/** Opens a source, which calls changed after each update. It rejects with a Refusal. */
export type Loader = (changed: () => void) => Promise<Source>;

export interface Loaders {
  /** Identifies the room or assignment, and outlasts a change of join code. */
  readonly id: string;
  /** The page is refused if the first one fails. Any other that fails is reported above the grid. */
  readonly all: readonly Loader[];
}

const roomLoader = (pass: Pass): Loader => async (changed) => (await import("./room/source")).roomSource(pass, changed);
const assignmentLoader = (id: string): Loader => async (changed) => (await import("../assignments/teacher/source")).assignmentSource(id, changed);

/** code is a room's join code, or "" on the page of an assignment. A room's page also gets its link for assigning work. */
export function loaders(code: string, assignment: string): Loaders {
  if (!code) return { id: assignment, all: [assignmentLoader(assignment)] };
  const pass = kept(code);
  if (!pass) return { id: code, all: [() => Promise.reject({ code: "pass", say: Words.teachersOnly } satisfies Refusal)] };
  document.getElementById("results-assign")?.setAttribute("href", `/assignments?class=${encodeURIComponent(pass.room)}`);
  return { id: pass.room, all: [roomLoader(pass), ...assignmentsOfClass(pass.room).map(assignmentLoader)] };
}
