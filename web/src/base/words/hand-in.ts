// Text for the student's side of an assignment: the Hand in bar and its dialog.

export enum Words {
  assignment = "Assignment",
  handIn = "Hand in",
  handInLate = "Hand in late",
  details = "Details",
  notYou = "Not you?",
  otherDevice = "Continue on another device",
  close = "Close",
  cancel = "Cancel",
  barMissing = "Hand in didn’t load. Reload the page to try again.",

  loading = "Loading the assignment…",
  notHandedIn = "Not handed in",
  changed = "Changed since you handed in",
  sending = "Handing in…",
  waiting = "NOT handed in yet. Retrying…",
  refused = "This version was NOT handed in",
  unreachable = "Can’t reach the server",
  draftNotSaved = "Draft saved only in this browser",
  gone = "This assignment no longer exists",
  goneNote = "Your work is still in this browser.",
  elsewhere = "This assignment is for another page",
  openAssignment = "Open it",
  keyRevoked = "Your private link no longer works",
  twoVersions = "Another device has different work",
  choose = "Choose",

  name = "Your name, as your teacher knows it",
  nameMissing = "Type your name first.",
  untouched = "You haven’t started this work yet. If you hand in now, you hand in only what the page started with.",
  borrowed = "This isn’t your saved draft: it comes from a room, a link or the reference solution. You will hand in what the page shows now.",
  unchanged = "You have already handed in this version. Handing it in again shows the same receipt.",
  markedLate = "The deadline has passed, so this will be marked late.",
  lateUnlessArrived = "The deadline has passed. Unless an earlier try reached the server, this will be marked late.",
  onTimeKept = "The version that you handed in on time is kept too.",
  again = "You can hand in again. Your teacher gets your last version before the deadline, and your last one after it.",
  locked = "Your teacher has closed joining. Ask them to let you join. If you have already joined, open your private link in this browser.",
  revoked = "Your teacher has replaced your private link or removed you from this assignment. Ask for a new link, or hand in under your name again.",
  revokedAndLocked = "Your teacher has replaced your private link or removed you, and has closed joining. Ask them for a new link, or to let you join again.",
  badLink = "This private link doesn’t work. It may be incomplete, or your teacher may have replaced it. Ask your teacher for a new one.",
  goneRefusal = "This assignment has been deleted or has expired, so nothing can be handed in.",
  stale = "Another device has saved different work. Choose a version, then hand in again.",
  submissionLost = "Submission lost: hand in again",
  submissionLostNote = "A storage failure on the server damaged your submission. Hand in the same work again, unchanged, and it keeps its original time.",
  recordLost = "A storage failure on the server damaged your record. Hand in under your name again, and tell your teacher.",
  damaged = "The server’s copy doesn’t match your work. Hand in again.",
  noAnswer = "The server isn’t answering.",
  draftIntact = "Your work is still on this page, unchanged.",
  keepOpen = "Keep this page open. It keeps trying until it gets a receipt. The time that counts is when the server receives your work.",
  notYet = "NOT handed in yet",
  tryNow = "Try now",
  stopTrying = "Stop trying",

  handedIn = "Handed in",
  receiptName = "Name",
  receiptTime = "Received",
  receiptAttempt = "Attempt",
  receiptCode = "Receipt code",
  onTime = "on time",
  late = "late",
  saveLink = "Save your private link. You need it on any other device, or if this browser’s data is cleared.",
  notRemembered = "This browser can’t remember you. Save your private link now, or you will need a new one from your teacher.",

  yourClass = "Class",
  backToClass = "Go to your class page",
  gradeOnClassPage = "Your grade appears on your class page when your teacher releases it.",
  joinFirst = "Join the class to hand in",
  joiningClosed = "Joining is closed",
  workKept = "Your work stays in this browser.",
  classOnly = "This homework belongs to a class. Enter its code, or open your private link in this browser.",
  notAdmitted = "Your teacher hasn’t admitted this browser to the class, or has removed it. Your class page says what to do.",
  workStays = "Your work stays in this browser. Once you have joined, open the homework from your class page.",
  enterCode = "Enter the class code",

  getLink = "Get my private link",
  privateLink = "Your private link",
  linkNote = "It opens your class page on any device, with this homework and your grade. Don’t share it: anyone who has it can read your work and hand in as you.",
  copy = "Copy link",
  copied = "Copied",
  savingDraft = "Saving your draft…",
  draftSaved = "Your draft is saved on the server, and later changes are saved automatically. A draft doesn’t count as handed in.",
  noDraft = "Your changes will be saved on the server as a draft. A draft doesn’t count as handed in.",
  linkFailed = "Your private link didn’t open",

  conflictNote = "The version that you don’t choose stays in this browser, under Details → Earlier versions.",
  thisDevice = "On this device",
  useServer = "Use the other version",
  keepHere = "Keep this device’s version",

  whoseWork = "Is this work yours?",
  hiddenNote = "If it isn’t yours, it is hidden until that student signs in here again.",
  notMine = "No, hide it",
  mine = "Yes, I wrote it",
  cantHide = "The work can’t be hidden, because this browser’s storage is full. Delete some drafts under Earlier versions, or download the work and remove it.",

  submissions = "Your submissions",
  download = "Download",
  restore = "Restore",
  restoreNote = "Restore puts a version on the page, and keeps your current work under Earlier versions.",
  versionGone = "A newer attempt has replaced this version.",

  signOutClear = "Sign out and remove the work",
  signOutHide = "Sign out and hide the work",
  signOutKeep = "Sign out, but keep the work",
  downloadWork = "Download the work",
}

const day = 86_400_000;

/** A time in the reader's time zone: "Wed 14:12" if that is unambiguous, and otherwise with the date. */
export function when(at: number, now: number): string {
  return new Intl.DateTimeFormat(undefined, { weekday: "short", hour: "numeric", minute: "2-digit", ...(Math.abs(at - now) > 3 * day && { day: "numeric", month: "short" }) }).format(at);
}

export const exactly = (at: number): string => new Intl.DateTimeFormat(undefined, { dateStyle: "medium", timeStyle: "long" }).format(at);
export const deadline = (at: number): string => new Intl.DateTimeFormat(undefined, { dateStyle: "full", timeStyle: "short" }).format(at);
const date = (at: number): string => new Intl.DateTimeFormat(undefined, { dateStyle: "long" }).format(at);

export const due = (time: string, past: boolean): string => `${past ? "Was due" : "Due"} ${time}`;
export const handedIn = (time: string, attempt: number, late: boolean): string => `Handed in ${late ? "late " : ""}${time}, attempt ${attempt}`;
export const handInTitle = (title: string): string => `Hand in: ${title}`;
export const signedIn = (name: string): string => `You are working as ${name}.`;

export const privacy = (deletes: number | undefined): string =>
  `Your teacher sees your name and the work that you hand in, but not your drafts. The server deletes all of it ${deletes ? `on ${date(deletes)}` : "when the assignment expires"}.`;

export const tooLarge = (bytes: number, max: number): string => `Your work is ${Math.ceil(bytes / 1024)} KiB, and the limit is ${max / 1024} KiB. Shorten it and try again.`;
export const draftFailed = (why: string): string => `Your latest changes are NOT on the server yet. ${why}`;
export const attempt = (n: number, late: boolean): string => `${n}, ${late ? Words.late : Words.onTime}`;
export const submission = (n: number, late: boolean, time: string, code: string): string => `Attempt ${attempt(n, late)}, ${time}. Receipt code ${code}`;
export const formerStudent = (former: string, name: string): string => `This browser has work from when ${former} was signed in. You are now ${name}.`;
export const otherVersion = (time: string, handed: boolean): string => `Other version, ${handed ? "handed in" : "saved"} ${time}`;
