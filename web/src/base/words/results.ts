// Text of the results page.

import { plural } from "./put";

export enum Words {
  results = "Results",
  hideNames = "Hide names",
  download = "Download CSV",
  downloadAnyway = "Download anyway",
  aliasesInFile = "The file will have aliases, not names.",
  name = "Name",
  student = "Student",
  details = "Details",
  commented = ", with a comment",
  close = "Close",
  cancel = "Cancel",
  replayIt = "Replay it",
  newTab = "(opens in a new tab)",
  hint = "Select a cell to see the answer or replay the run, or a name to manage that student. The arrow keys move between cells.",
  noStudents = "No students yet. They appear here as they join.",
  noColumns = "Nothing to show yet. Polls, challenges, played rounds and assignments each get a column.",
  noControls = "There is nothing to manage for this student.",
  failed = "The results could not be loaded. Reload the page to try again.",
  loading = "Loading…",
  unavailable = "This could not be loaded. Open the cell again to retry.",
  actionFailed = "That didn't work. Try again.",
}

/** What a screen reader says for a cell's icon. */
export const verdicts = { right: "Correct:", wrong: "Incorrect:", unknown: "Not checked:", none: "" } as const;

export const students = (n: number): string => `${n} ${plural(n, "student", "students")}`;
export const alias = (n: number): string => `Student ${n}`;
export const outOf = (n: number, unit?: string): string => (unit ? `of ${n} ${unit}` : `of ${n}`);
export const incomplete = (why: string): string => `The file would be incomplete. ${why}`;
export const documentTitle = (title: string, rest: string): string => `${title} · ${rest}`;
