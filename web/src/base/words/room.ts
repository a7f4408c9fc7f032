// What a page says of a room by itself: why something was not done. What the faces of a room say stands in their own files.

import { plural, type Put } from "./put";

export enum Words {
  movedOn = "Not sent: the room changed while you were offline.",
  notSent = "Not sent: you are no longer in the room.",
  offline = "Offline. Not sent: try again when you have reconnected.",
  notSentYet = "Offline. Not sent yet: waiting to reconnect.",
  wasOffline = "Not sent: you were offline. Try again.",
  unconfirmed = "The connection was lost before the server responded. Check the code, and try again if it hasn’t changed.",
  removed = "You were removed from the room.",
  tooLarge = "It is too large to send.",
  screenWatches = "The projector view is read-only.",
  notWithYou = "The teacher hasn’t given you permission to act on the cluster.",
  notDriving = "The teacher controls playback. You can still rewind your own view.",
  branchStays = "Branches in a room can’t be renamed or deleted.",
  oneRun = "Everyone in a room shares one run. Open this scenario in the player, then press “Invite” there.",
  over = "The room has ended.",
  pastComes = "Loading earlier events…",
  older = "This room was created with an older version and is read-only.",
  foundRun = "A counterexample found by a search.",
  foundAlone = "Only you can see this run. To show it to the room, you need playback control and permission for all actions.",
  foundAnother = "Only you can see this run. It uses a different scenario, so only a teacher can show it to the room.",
  ownRun = "You’re viewing a run that you found.",
  lookingBack = "You’re viewing a different point in the run from the class.",
  teacher = "Teacher",
  openKey = "Access key for creating rooms",
  openRoom = "Create room",
  roomWaits = "You already have a room. Use it, and everyone in it comes along under the same code.",
  anotherRoom = "Create a new room",
  needsServer = "Rooms need the Quorumlab server, and this site is a static copy. To teach with rooms, run “quorumlab serve”. To share this run, copy its link.",
  dismiss = "Dismiss",
  noAnswer = "Can’t reach the server. Check your connection and try again.",
  noRecovery = "This isn’t a room recovery file.",
  placeGone = "This recovery file no longer works. You have switched devices since saving it, or the room was deleted.",
  notMine = "Cancel",
}

/** Of a place in a room that is about to be taken: who has it, and what this browser loses. */
export const goOnAs = (name: Put): string => `Continue as ${name} on this device?`;
export const placeOf = (name: Put, code: Put): string => `This browser will join room ${code} as ${name}. The device using that name now will be disconnected.`;
export const placeLost = (name: Put, teaches: boolean): string => `You’re already in that room as ${name}${teaches ? ", a teacher" : ""}. If you continue, this browser loses that access.`;
export const stay = (name: Put): string => `Stay as ${name}`;
export const takePlace = (name: Put): string => `Continue as ${name}`;

const entryNames: Readonly<Record<string, string>> = {
  play: "Play", pause: "Pause", until: "Play", speed: "Speed change", ask: "New poll", close: "Closing the poll", answer: "Revealing the answer", publish: "Showing written answers", grant: "Permission change",
  own: "Node assignment", name: "Name change", challenge: "New challenge", branch: "New branch", end: "Ending the room", incident: "Incident", revise: "Scenario change",
  annotate: "Comment change",
  tables: "Start", deal: "New round", choice: "Your choice",
};

/** Names a log entry for its author. text: an action's line, or the text of a poll or of a plan's part. */
export const entryName = (kind: string, text: string): string => (text && (kind === "act" || kind === "ask" || kind === "refer") ? `“${text}”` : (entryNames[kind] ?? "Your last action"));
export const about = (what: Put, why: Put): string => `${what} · ${why}`;
export const notCounted = (answer: Put, why: Put): string => `Your answer “${answer}” wasn’t counted. ${why}`;
export const attemptNotSaved = (why: Put): string => `Your attempt wasn’t saved for the teacher. ${why}`;
export const planNotSaved = (why: Put): string => `The class plan is saved only in this browser. ${why}`;

/** What takes a class along: its code, and how many it has. */
export const takeAlong = (code: string, people: number): string => `Use room ${code.slice(0, 3)} ${code.slice(3)}${people ? ` (${plural(people, "1 participant", `${people} participants`)})` : ""}`;

const locks: Readonly<Record<string, string>> = { clients: "client requests", network: "network actions", nodes: "node actions", cluster: "membership and parameter changes" };

export const locked = (lock: string): string => `The teacher has restricted ${locks[lock] ?? lock}.`;
/** Of the report of a screen that differs. */
export const reportBuild = (build: Put): string => `Quorumlab, build ${build}`;
export const compared = (branch: number, event: number, here: Put, others: Put | undefined): string => `branch ${branch}, event ${event}: ${here} here${others ? `, ${others} on other devices` : ""}`;
export const judged = (link: Put): string => `To check which hash is correct: quorumlab run '${link}'`;
export const sentTo = (line: Put): string => `Sending: ${line}`;
export const recordingTooLarge = (size: number, limit: number): string =>
  `This recording is too large for a room: it has ${size} KiB, and the limit is ${limit} KiB. Share the file instead.`;
