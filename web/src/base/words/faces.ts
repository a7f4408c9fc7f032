// What every face of a room says: the class's panel, a seat in it, the screen for all.

import { plural, type Put } from "./put";

export enum Words {
  close = "Close",
  youAre = "you",
  results = "Results",
  otherAnswers = "Other answers",
  writtenAnswers = "Written answers",
  teaches = "teacher",
  nobody = "Nobody",
  counting = "Counting answers…",
  right = "correct",
  inStep = "in sync",
  coming = "connecting",
  catching = "catching up",
  waiting = "waiting for the server",
  lost = "Offline",
  saving = "saving",
  crowded = "log nearly full",
  down = "not saving",
  elsewhere = "open elsewhere",
  out = "removed",
  ended = "ended",
  closedToUs = "disconnected",
  differs = "out of sync, recomputing",
  apart = "out of sync",
  apartHeading = "This device is out of sync",
  apartText = "Its run still differs from everyone else’s after recomputing. Reload the page. If that doesn’t help, try another browser. The report shows developers what this device computed.",
  saveReport = "Save report",
  connectNow = "Reconnect",
  useHere = "Continue here",
  saveSession = "Save session",
  nextCode = "Code for another room",
  goThere = "Go to room",
  joinAgain = "Join again",
  endedHeading = "The room has ended",
  endedText = "You can still replay the session here, or save it as a scenario for the player.",
  older = "older version",
  olderHeading = "This room was created with an older version",
  olderText = "You can view it, but not continue it. The teacher can copy it into the current version from the point shown. The copy is a new room with its own join code.",
  openCopy = "Copy to the current version",
  openNext = "Create a new room from here",
  outHeading = "The teacher removed you from the room",
  outText = "Your teacher can readmit you.",
  elsewhereHeading = "The room is open elsewhere",
  elsewhereText = "You opened it in another tab or on another device. You can only use one at a time.",
  closedHeading = "This device can’t connect to the room",
  backToRoom = "Back to the room",
  showToAll = "Show to class",
  theRoom = "Room",
  everyoneTries = "Challenge",
  yourAttempt = "Your attempt:",
}

export const keptFor = (span: Put): string => `The room is deleted ${span} after the last participant leaves.`;
export const room = (code: Put): string => `Room ${code}`;
export const catchingUp = (n: number): string => `catching up, ${plural(n, "1 action", `${n} actions`)} to send`;
export const others = (n: number): string => plural(n, "and 1 more", `and ${n} more`);
export const votes = (option: Put, n: number): string => `${option}: ${plural(n, "1 answer", `${n} answers`)}`;
export const attempt = (acts: number, reached: boolean): string => `${plural(acts, "1 action", `${acts} actions`)}${reached ? ", solved" : ""}`;
export const left = (n: Put): string => `${n} left`;
export const leftOf = (n: Put, all: Put): string => `${n} of ${all} left`;
export const atMost = (n: number): string => plural(n, "at most 1 action", `at most ${n} actions`);
export const asleepSince = (time: Put): string => `inactive since ${time}, catching up`;
