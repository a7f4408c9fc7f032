// The teacher's desk. The text that needs no script is in server/internal/pages/desk.

import { plural, type Put } from "./put";

export enum Words {
  startClass = "Start class",
  returnToClass = "Return to class",
  gradebook = "Gradebook",
  next = "Next in the syllabus",
  inProgress = "Meeting in progress",
  meetingNow = "meeting now",
  notMet = "no meetings yet",
  today = "today",
  open = "Open",
  seeWho = "See who",
  loading = "Loading…",
  tryAgain = "Try again",
  forget = "Remove from this list",
  openTitle = "Open a class",
  lecternDone = "The meeting has ended, and so has the access from its one-time code. The results are in the gradebook on your own computer.",
  link = "Private link",
  linkHelp = "You can copy it from the gradebook on the other computer. This browser then keeps the class. For a shared lectern, start class on your own computer instead, and press “Use another computer” under People.",
  file = "Or a file",
  fileHelp = "A saved private link, an assignment’s key file or a room’s recovery file.",
  noLink = "That isn’t a private link. Paste all of it, including the part after “#”.",
  noFile = "That file has no private link, and isn’t a recovery file.",
}

export const students = (n: number): string => `${n} ${plural(n, "student", "students")}`;
export const week = (n: number, of: number): string => `week ${n} of ${of}`;
export const termEnded = (day: Put): string => `term ended ${day}`;
export const lastMet = (day: Put): string => `last met ${day}`;
export const taught = (day: Put): string => `taught ${day}`;
export const minutes = (n: number): string => `${n} min`;
export const toReview = (n: number): string => `${n} ${plural(n, "submission", "submissions")} to review`;
export const asking = (n: number): string => `${n} ${plural(n, "student is", "students are")} asking to join`;
export const found = (n: number, query: Put): string => `${n || "No"} ${plural(n, "topic matches", "topics match")} “${query}”.`;
