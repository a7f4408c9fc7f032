// What the player says at first: its bars, its lists, its narration where no engine speaks, and what goes wrong.
//
// These files are the one catalogue of the player. Whatever a reader sees or hears stands here, but for what engines and
// scenarios say themselves and the words of lessons (lesson/words.ts); web/tests/wordstest sees to that. Each file holds the words of
// one part that is loaded by itself, so that no page loads words that it may never say. A text that stands as it is belongs to
// an enum, which the bundler puts where it is used, so that a catalogue costs nothing to load; a sentence with values is a
// function: a language orders and counts in its own way. Another language is these files once more, with the same names, in
// the place of these when its scripts are bundled; the types hold it complete.

import { plural, type Put } from "./put";

export enum Words {
  invite = "Invite",
  startedAgain = "it was restarted",
  programHung = "the program took too long to respond",
  noWorker = "the worker could not be started",
  noDeclaration = "it returned no protocol declaration",
  alwaysTrue = "Invariants",
  notPromised = "Not guaranteed",
  data = "Data anomalies",
  notMeasured = "not measured",
  theScenarioExpects = "Scenario expectations",
  notSo = "not met",
  notKnown = "unknown: ",
  holds = "holds: ",
  broken = "violated: ",
  why = "Why",
  seeWhy = "See why",
  keyCrash = "crash or restart a node",
  restart = "Restart",
  crash = "Crash",
  keyPause = "pause or resume a node",
  resume = "Resume",
  pause = "Pause",
  keySkew = "skew a node’s clock",
  skew = "Skew",
  loseDisk = "Wipe disk",
  keyCut = "cut or heal a link, or isolate a node",
  cut = "Cut",
  heal = "Heal",
  slow = "Slow",
  keyHold = "hold or release messages",
  hold = "Hold",
  keyDrop = "drop a message",
  drop = "Drop",
  keyDuplicate = "duplicate the selected message",
  duplicate = "Duplicate",
  keyDelay = "delay a message",
  delay = "Delay",
  deliver = "Deliver",
  isDueAndWaits = " is due",
  isArmed = " is armed",
  fire = "Fire",
  runByItself = "Run automatically",
  driveByHand = "Step manually",
  narration = "Narration",
  spaceTimeDiagram = "Space-time diagram",
  timeInDiagram = "Time in the space-time diagram",
  spaceTime = "Space-time",
  messageBars = "Messages sent",
  messageBarsHelp = "Space-time: bars count messages sent, lost ones in red. Zoom in for arrows.",
  showALongerTime = "Zoom out",
  showAShorterTime = "Zoom in",
  notLinearizable = "not linearizable",
  causes = "causes",
  consequences = "effects",
  putTheLightOut = "Clear highlight",
  cluster = "Cluster: nodes, messages, links",
  whatHappens = "Event log",
  theLastEvents = "Recent events",
  event = "Event",
  time = "Time",
  node = "Node",
  whatHappened = "What happened",
  causedBy = "Caused by",
  changedInStep = "changes in the last step",
  was = "was ",
  more = "More",
  openOperations = "Pending requests",
  transport = "Playback",
  back = "Back",
  stepBack = "Step back",
  step = "Step",
  play = "Play",
  toTheStart = "Go to the start",
  runUntil = "Run until",
  runUntilThe = "Run until ",
  chooseGoal = "Run until: choose a goal",
  speed = "Speed",
  branches = "Branches",
  endThisBranch = "Delete this branch",
  compare = "Compare",
  aboutBranches = "Manage branches",
  branchHere = "Branch here",
  command = "Command",
  linkToThisMoment = "Link to this moment",
  crashANode = "Crash a node",
  place = "Place",
  placeANode = "Place a node in a region",
  pauseANode = "Pause a node",
  skewAClock = "Skew a clock",
  loseADisk = "Wipe a disk",
  cutTheNetwork = "Partition the network",
  healTheNetwork = "Heal the network",
  slowDownALink = "Slow down a node or a link",
  holdMessages = "Hold messages",
  dropAMessage = "Drop a message",
  duplicateAMessage = "Duplicate a message",
  delayAMessage = "Delay a message",
  tellANode = "Send a command",
  lesser = "More actions",
  breaking = "Break",
  crashed = "crashed",
  link = "link",
  aboutThisMoment = "Details",
  panels = "Panels",
  checks = "Checks",
  scenario = "Scenario",
  timeOfRun = "Timeline of the whole run",
  faults = "Faults",
  nodes = "Nodes",
  links = "Links",
  messages = "Messages",
  aRun = "Simulation",
  noWebAssembly = "The simulator needs WebAssembly, which is missing or disabled in this browser. You can run the scenario below with “quorumlab run”.",
  editTheScenario = "Edit the scenario",
  editItsText = "Edit its scenario",
  findABadRun = "Find a bad run",
  runAgainWith = "Run again with …",
  openInThePlayground = "Open in the player",
  loading = "Loading the run…",
  openTheSandbox = "Open the sandbox",
  playground = "Player",
  tryAgain = "Try again",
  startAgain = "Start over",
  stop = "Stop",
  stoppedBefore = "Stopped before the goal was reached.",
  linkCopiedOnly = "Link copied to the clipboard.",
  linkCopied = "Link copied to the clipboard. It is also in the address bar.",
  curtained = "Not available until the answer is revealed.",
  partMissing = "Part of this page failed to load. Reload the page.",
  loadAgain = "Reload",
  followsTheSystem = "system default",
  recording = "Recording",
  endOfRecording = "The recording ends here.",
  yourOwnScenario = "your own scenario",
  noHandle = "the WebAssembly module failed to initialize",
  open = "connected",
  whyOf = "why:",
}

export const isBroken = (name: Put, how: Put): string => `${name} is violated: ${how}`;
/** text starts with "line N: ". */
export const programError = (text: Put): string => `Error on ${text}`;
export const expectedAt = (line: Put, got: Put): string => `line ${line}: ${got}`;
export const harm = (kind: string, count: Put): string => `${kind.charAt(0).toUpperCase()}${kind.slice(1)}: ${count}`;
export const notGuaranteed = (setting: Put): string => `Not guaranteed with ${setting}`;
export const holdAt = (n: Put, all: Put, at: Put): string => `${n} of ${all} hold at ${at}`;
export const hold = (n: Put, all: Put): string => `${n} of ${all} hold`;
export const notChecked = (n: Put): string => `${n} not checked`;
export const met = (n: Put, all: Put): string => `${n} of ${all} met`;
export const fromWaits = (from: Put): string => ` from ${from} is queued`;
export const butNot = (pair: Put): string => `except ${pair}`;
export const isolated = (node: Put): string => `${node} isolated`;
export const landsIn = (time: Put): string => `arrives in ${time}`;
export const doTo = (node: Put): string => `Actions for ${node}`;
export const nodeTab = (node: Put): string => `Node ${node}`;
export const unreadableLink = (where: Put, message: Put): string => `Can’t open the run in this link: ${where}${message}. Showing the page’s default run instead.`;
export const noEngineOfProtocol = (message: Put): string => `The engine for that protocol could not be loaded: ${message}.`;
export const onLine = (line: Put): string => `Line ${line}: `;
export const noEngine = (message: Put): string => `The engine could not be loaded: ${message}.`;
export const engineStopped = (reason: Put): string => `The engine stopped: ${reason}. Start over to replay the run.`;
interface Goal { name: string; label?: string; measure?: unknown }
/** goal completes "Run until …" for a goal as a scenario line spells it. A goal with arguments or without a label is quoted. */
export function goal({ goals }: { goals?: readonly Goal[] }, text: string): string {
  const { label, measure } = goals?.find((g) => g.name === text) ?? {};
  return text === "violated" ? "an invariant is violated" : !label ? `“${text}”` : measure ? `${label} > 0` : label;
}
export const runningUntil = (goal: Put): string => `Running until ${goal}.`;
export const sendRecording = (message: Put): string => `${message} Share the file instead.`;
export const sendAsFile = (message: Put): string => `${message} Share the scenario as a file instead.`;
export const theme = (theme: Put): string => `Theme: ${theme}`;
export const nodes = (n: number): string => plural(n, "1 node", `${n} nodes`);
export const started = (n: number): string => `${plural(n, "1 node has", `${n} nodes have`)} started. Press Play.`;
export const seed = (seed: Put): string => `seed ${seed}`;
export const eventOf = (k: Put, count: Put): string => `event ${k} of ${count}`;
export const trace = (hash: Put): string => `trace ${hash}`;
export const answered = (url: Put, status: Put): string => `${url} returned HTTP ${status}`;
export const nobody = (status: Put): string => `no ${status}`;
export const inLine = (line: Put): string => `line ${line}: `;
export const nothingMore = (byHand: boolean): string =>
  `No more events are scheduled. ${byHand ? "Deliver a queued message or fire a timer." : "Send a command, inject a fault or step back."}`;
export const kindFrom = (kind: Put, from: Put): string => `${kind} from ${from}`;
export const committed = (n: Put): string => `${n} committed`;
export const way = (from: Put, to: Put): string => `${from} to ${to}`;
export const linkIs = (from: Put, to: Put, state: Put): string => `link ${from} to ${to}, ${state}`;
export const stretchOf = (stretch: Put, end: Put | undefined): string => `${stretch} of ${end}`;
