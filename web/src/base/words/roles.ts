// Text for "Play a node". The start screen's is in server/internal/pages/roles.go, and each protocol words its own questions.

import { plural } from "./put";

export enum Words {
  allGames = "Play a node: all protocols",
  leave = "Leave",
  loading = "Loading the simulator…",
  noWasm = "This page needs WebAssembly, which your browser doesn’t allow.",
  notLoaded = "The simulator couldn’t be loaded.",
  failed = "Something went wrong.",
  retry = "Try again",
  close = "Close",

  guarantee = "The guarantee",
  start = "Start the round",
  onlyYours = "You see only what your node knows.",
  watching = "You are watching",
  hiddenUntilEnd = "The nodes’ data stays hidden until the round ends.",
  yourData = "Your data",
  yourMessages = "Your messages",
  noMessages = "Nothing has arrived yet.",
  crashed = "crashed",
  youCrashed = "Your node has crashed.",
  yourTurn = "Your turn. Time stops while you choose.",
  waiting = "Nothing to decide right now.",
  othersChoose = "Another player is choosing.",

  timeout = "timeout",
  client = "client",
  crash = "crash",
  restart = "restart",
  crashes = "The node crashes",
  restarts = "The node restarts from its disk",
  chose = "chose",
  youChose = "you chose",
  automatic = "automatic",

  nodes = "Select a node to see what it saw",
  steps = "What happened, on every node",
  keySteps = "Key steps",
  fewerSteps = "Show key steps",
  blamed = "Why the rule exists",
  lucky = "Unsafe, but lucky",
  unsafe = "Also unsafe",
  cost = "Safe, at a cost",
  avoided = "What you avoided",
  atFault = "At fault: ",
  next = "Next round",
  finish = "Finish",
  rewind = "Rewind and choose again",
  swap = "Swap roles",
  replay = "Watch the replay",

  summary = "Summary",
  kept = "You kept the guarantee in every round you played.",
  keptByLuck = "The guarantee held, but only by luck.",
  broken = "You saw what breaks the guarantee.",
  tryUnsafe = "Now try to break it: replay a round and take the tempting option.",
  notPlayed = "Skipped",
  play = "Play",
  playAgain = "Play again",
  surprise = "Play another surprise",
  otherSeat = "Choose another node",
}

export const round = (n: number, of: number): string => `Round ${n} of ${of}`;
export const roundTitled = (n: number, title: string): string => `Round ${n}: ${title}`;
export const youAre = (role: string): string => `You are ${role}`;
export const you = (name: string): string => `${name} (you)`;
export const dataOf = (name: string): string => `${name}’s data`;
export const messagesOf = (name: string): string => `${name}’s messages`;
export const from = (peers: string): string => `from ${peers}`;
export const to = (peers: string): string => `to ${peers}`;
export const times = (n: number): string => `${n} ${plural(n, "time", "times")}`;
export const playRoundAgain = (n: number): string => `Play again: round ${n}`;
export const playRound = (n: number): string => `Play round ${n}`;
export const allSteps = (n: number): string => `Show all ${n} steps`;
export const decidedForYou = (option: string, why: string): string => `The protocol chose “${option}” for you${why && `: ${why}`}.`;
export const decidedEarlier = (n: number): string => `Your messages list ${plural(n, "1 earlier choice", `${n} earlier choices`)} that it made.`;
export const violated = (names: string[]): string => `${names.length > 1 ? "Invariants" : "Invariant"} violated: ${names.join(", ")}`;
export const earlierTry = (label: string): string => `On an earlier try: ${label}.`;
export const downloaded = (have: number, of: number): string => `${Words.loading} ${10 * Math.floor((10 * have) / of)}%`;
