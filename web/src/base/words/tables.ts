// Text for "Play a node" with other people: the lobby, a table's phones and the projector.

import { plural, type Put } from "./put";

export enum Words {
  playANode = "Play a node",
  joining = "Joining the room…",
  notJoined = "Can’t join this room",
  playAlone = "Play alone",
  otherCode = "Enter another code",
  invite = "Invite",

  inviteFriends = "Invite your friends",
  friendsHelp = "Each player uses their own device and sees only their own node. The protocol plays any empty seats.",
  youAreIn = "You’re in",
  teacherStarts = "When your teacher starts the game, you get a table and a node. This phone shows only what that node knows. The protocol plays any empty seats.",
  namedInClass = "Your teacher will see your name with your choices.",
  namedWithFriends = "Your name is shared with your choices in this room.",
  joinOnPhone = "Join on your phone",
  nobodyYet = "No one has joined yet.",
  start = "Start",
  anyoneStarts = "Anyone can start. Late arrivals get a free seat.",
  renamed = "Saved.",

  letProtocol = "Let the protocol decide for them",
  unblock = "Let the protocol decide",
  decidesSoon = "The protocol may decide for you at any moment.",
  notAnswered = "you didn’t answer in time",
  yourTurn = "It’s your turn.",
  continue = "Continue",
  swapped = "Your table has swapped roles.",
  rewound = "Your table has rewound this round.",
  againSwapped = "Start over in new roles",
  seatNextRound = "This table is full. You get a seat in the next round.",
  offline = "You’re offline. Reconnecting…",

  ended = "This room has ended",
  endedText = "Thanks for playing. You can play every round again by yourself.",
  olderText = "It can’t play these rounds. Open a new room to play them.",

  safe = "Safe",
  lucky = "Lucky",
  violated = "Violated",
  playing = "Playing",
  stalled = "Stalled",
  allAway = "Offline",
  isOffline = " (offline)",
  legend = "Safe: no unsafe choice. Lucky: an unsafe choice, but the guarantee held. Violated: the guarantee broke.",
  selectResult = "Select a result to open its debrief.",
  round = "Round to play",
  moveAll = "Start it at all tables",
  showDebrief = "Show the debrief",
  backToTables = "Back to the tables",
  cancel = "Cancel",

  switchTo = "Switch everyone to",
  switchHelp = "This clears the tables and their results.",
}

/** Why the protocol chose for a player. The keys are stored in rooms' logs. */
export const reasons = {
  timeout: "your time ran out",
  offline: "you were offline",
  table: "your table stopped waiting",
  teacher: "your teacher moved the table on",
} as const;

export const partTitle = (protocol: Put): string => `${Words.playANode}: ${protocol}`;
export const table = (n: number): string => `Table ${n}`;
export const caption = (n: number, name: Put): string => `Table ${n} · ${name}`;
export const here = (n: number): string => plural(n, "1 player is here", `${n} players are here`);
export const seats = (n: number): string => `A table has ${n} seats.`;
export const startTables = (n: number): string => (n > 1 ? `Start with ${n} tables` : Words.start);
export const decidesIn = (seconds: number): string => `The protocol decides in ${seconds}\u00a0s.`;
export const sending = (option: Put): string => `Sending “${option}”…`;
export const sendsLater = (option: Put): string => `You’re offline. “${option}” will be sent when you reconnect.`;
export const notCounted = (option: Put, why: Put): string => `“${option}” wasn’t counted. ${why}`;
export const startedRound = (n: number): string => `Your table has started round ${n}.`;
export const teacherStarted = (n: number): string => `Your teacher has started round ${n}.`;
export const decisions = (round: number, n: number): string => `Round ${round} · ${plural(n, "1 decision", `${n} decisions`)}`;
export const finished = (round: number): string => `Round ${round} finished`;
export const automatic = (n: number): string => `${n} unanswered`;
export const tablesDone = (n: number, all: number): string => `${n} of ${plural(all, "1 table", `${all} tables`)} ${n === 1 || all === 1 ? "has" : "have"} finished the last round`;
export const debriefOf = (n: number, round: number): string => `Table ${n}, round ${round}`;
/** Completes "viewing" in a list of people. roles/room/shown-debrief.ts parses it. */
export const viewedDebrief = (n: number, debrief: number, allSteps: boolean): string => `table ${n}, debrief ${debrief}${allSteps ? ", all steps" : ""}`;
export const openDebrief = (n: number, round: number, verdict: Put): string => `${verdict}: open the debrief of table ${n}, round ${round}`;
export const stillPlaying = (n: number): string => `${plural(n, "1 table hasn’t", `${n} tables haven’t`)} finished this round. The debrief gives away what happens in it.`;
