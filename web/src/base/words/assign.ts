// The teacher's side of assignments: the form, the links, the controls and the graded work.

import { plural, type Put } from "./put";

export enum Words {
  creating = "Creating…",
  create = "Create assignment",
  studentsLink = "Students’ link",
  studentsLinkHelp = "Send this link to your students. They do the work, press “Hand in” and type their name.",
  teacherLink = "Your private link",
  teacherLinkWarning = "This link is your key to the grades, so save it and don’t share it. Browsers can forget it without asking, Safari after just a week, and a bookmark of the gradebook won’t have it.",
  keyFileHead = `<!doctype html><html lang="en"><meta charset="utf-8"><meta name="viewport" content="width=device-width">
<style>body { font: 1rem/1.5 system-ui, sans-serif; max-width: 40em; margin: 2em auto; padding: 0 1em; overflow-wrap: anywhere; }</style>`,
  keyFileNote = "Keep this file private. Anyone who has the link below can read and delete your students’ work.",
  notStored = "This browser can’t store the link, so copy it before you leave this page.",
  copy = "Copy",
  copied = "Copied",
  unreachable = "Other devices can’t reach this server, so this link works only on this computer.",
  unreachableHelp = "Restart the server with “--addr :8080” for students on the same network, or set its public address with “--url”.",
  nearby = "This address works only on your local network. Students can’t open it from home.",
  openGradebook = "Open the gradebook",
  another = "Assign something else",
  noCount = "Can’t reach the server.",

  notHandedIn = "not handed in",
  waiting = "not graded yet",
  waitingNote = "Not graded yet.",
  ungraded = "can’t be graded",
  lateWaiting = "also late",
  damaged = "damaged",
  lateDamaged = "late: damaged",
  damagedNote = "A storage failure on the server damaged this submission. Ask the student to hand it in again.",
  offline = "Can’t reach the server. These results may be out of date. Retrying…",

  manage = "Manage assignment",
  deadline = "Deadline",
  changeDeadline = "Change deadline",
  closeNow = "Close now",
  undoClose = "Undo: reopen",
  closeHelp = "Closing moves the deadline to now. Students can still hand in, but late, and they see the details of released grades.",
  closed = "Closed. Work that is handed in from now on is late.",
  deadlineHelp = "Work that was on time stays on time. If you extend the deadline, late work from before the new one becomes on time.",
  download = "Download submissions",
  downloadHelp = "A zip with everyone’s work. Optionally, this command gives the same grades in a terminal:",
  deleteAssignment = "Delete assignment",
  deleteAssignmentQuestion = "Delete this assignment and all of its students’ work? This can’t be undone.",

  graded = "Graded in this browser.",
  gradedSecretly = "Graded in this browser with secret seeds.",
  lateOnlyNote = "Nothing was handed in before the deadline.",
  otherParts = "All others",
  tests = "Tests",
  answers = "Answers",
  runs = "Runs",
  replay = "Replay the run",
  openCode = "Open the code",
  openAnswers = "Open the answers",
  openDesign = "Open the design",
  loading = "Loading…",
  lab = "Lab",
  lesson = "Lesson",
  design = "Design",

  points = "points",
  outOf = "out of",
  handedInAt = "handed in",
  latePoints = "late points",
  lateAt = "handed in late",
  notes = "notes",
}

/** Creating a formatter is slow, and a term's gradebook has thousands of dates. */
const formatters = new Map<string, Intl.DateTimeFormat>();

export function format(ms: number, options: Intl.DateTimeFormatOptions): string {
  const key = JSON.stringify(options);
  const formatter = formatters.get(key) ?? new Intl.DateTimeFormat(document.documentElement.lang, options);
  formatters.set(key, formatter);
  return formatter.format(ms);
}

const dayAndTime = { weekday: "short", month: "short", day: "numeric", hour: "numeric", minute: "2-digit" } as const;
const time = (ms: number): string => format(ms, dayAndTime);
const isThisYear = (ms: number): boolean => new Date(ms).getFullYear() === new Date().getFullYear();
const timeInZone = (ms: number): string => format(ms, { ...dayAndTime, ...(!isThisYear(ms) && { year: "numeric" }), timeZoneName: "short" });

export const zone = (name: Put): string => `In your time zone, ${name}. Students see it in theirs.`;
export const assigned = (title: Put): string => `“${title}” is assigned`;
export const due = (ms: number): string => `Due ${timeInZone(ms)}.`;
export const deletes = (ms: number): string => `All work is deleted on ${format(ms, { dateStyle: "medium" })}.`;
export const downloadBefore = (ms: number): string => `${deletes(ms)} Download the grades before then.`;
export const copyOf = (what: Put): string => `Copy: ${what}`;
export const handedInCount = (n: number, joined: number): string => (joined ? `${n} of ${joined} handed in` : "No one has joined yet");

export const context = (kind: Put, title: Put): string => `${kind}: ${title}`;
export const heading = (title: Put, column: Put): string => `${column} (${title})`;
export const score = (points: number, of: number): string => `${points} of ${of}`;
export const latePoints = (points: number): string => `late: ${points}`;
export const studentResult = (name: Put, result: Put): string => `${name}: ${result}`;
export const receipt = (ms: number, attempt: number, code: Put, late: boolean): string => `Handed in ${late ? "late, " : ""}${time(ms)}, attempt ${attempt}. Receipt\u00a0${code}.`;
export const passing = (n: number, of: number): string => `${n} of ${of} pass`;
export const incomplete = (n: number, title: Put): string =>
  plural(n, `1 submission for “${title}” isn’t graded, so its grade is blank.`, `${n} submissions for “${title}” aren’t graded, so their grades are blank.`);
export const damaged = (n: number): string =>
  `A storage failure on the server damaged ${plural(n, "1 submission", `${n} submissions`)}, marked below. ` +
  `Ask ${plural(n, "that student", "those students")} to hand in again. Unchanged work keeps its original time.`;
export const average = (points: number, of: number, full: number, students: number): string =>
  `The average is ${points} of ${of} points.${full > 0 ? ` ${full} of ${students} got full marks.` : ""}`;
export const lateOnly = (result: Put): string => `late only, ${result}`;
export const lateVersion = (result: Put): string => `Late version: ${result}`;
export const failure = (title: Put): string => `Failed: ${title}`;
export const repeated = (title: Put, n: number): string => `${title} (${n})`;
/** For a spreadsheet: the local date and time, and then the zone at that moment. */
export const timestamp = (local: Put, ms: number): string => `${local} ${format(ms, { year: "numeric", timeZoneName: "short" }).split(" ").at(-1)}`;
export const gradeCommand = (file: Put): string => `quorumlab grade ${file}`;
export const was = (points: number): string => `was ${points}`;
export const changedFrom = (points: number, of: number): string => `Changed from ${score(points, of)}`;
export const changedGrades = (n: number): string =>
  `${n === 1 ? "1 grade has" : `${n} grades have`} changed with the checks or the grader. Press a cell marked “was” to see why.`;
