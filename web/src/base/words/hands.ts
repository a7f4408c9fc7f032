// What can be done, in words: sheets, and the forms in them.

import { plural, type Put } from "./put";

export enum Words {
  any = "any",
  pressGroup = "Select the nodes in one group.",
  pressTakers = "Select at least one node.",
  runAgainWith = "Run again with",
  close = "Close",
  runAgainWithMore = "Run again with …",
  deedsStay = "your actions are replayed at the same times",
  seedHelp = "random seed: the same seed gives the same run",
  anotherSeed = "New seed",
  findSetting = "Find a setting, or paste key=value properties",
  keySettings = "Key settings",
  randomness = "Randomness",
  nodes = "Nodes",
  parameters = "Parameters",
  knownMistakes = "Injectable bugs",
  networkAndDisks = "Network and disks",
  runAgain = "Run again",
  theEngineRunsIt = "Running…",
  nothingToDo = "No actions are available right now.",
  branchHere = "Branch here",
  compareWithAnother = "Compare with another run",
  otherRuns = "an injected bug, other parameters or another protocol",
  nameThisBranch = "Rename this branch",
  branchNameHelp = "lowercase letters, digits and hyphens",
  giveName = "Rename",
  endThisBranch = "Delete this branch",
  andItsForks = "and its sub-branches",
  removeIt = "Remove",
  forGood = "permanently",
  takersHelp = "nodes that run the command",
  numberHelp = "% becomes the sequence number",
  thinkHelp = "delay between a response and the next command: 100ms, or 50ms..150ms",
  everyHelp = "replaces think: interval between commands, without waiting for responses",
  countHelp = "total number of commands",
  untilHelp = "time to stop",
  picksHelp = "one zero-based index per choice: 0 2 1",
  settle = "Set",
  traceparent = "Its traceparent header:",
  slowMachine = "Slow down this node",
  slowDown = "Slow down",
  asFastAsOthers = "Restore normal speed",
  speedHelp = "processing speed; the clock is not affected",
  failingByThemselves = "Crash nodes at random",
  letThemFail = "Start crashes",
  failersHelp = "nodes that crash",
  upHelp = "uptime between crashes",
  downHelp = "downtime after a crash",
  diskHelp = "unsynced writes are lost or kept, the last write is torn, or the whole disk is gone",
  crashesHelp = "total number of crashes",
  settleNext = "Set the next random choices",
  decide = "Decide",
  aboutHelp = "the subject, such as a transaction; default: any",
  drop = "Drop",
  duplicate = "Duplicate",
  delay = "Delay",
  crashKept = "Crash, keeping unsynced writes",
  crashTorn = "Crash with a torn write",
  cutItOff = "Isolate",
  reconnect = "Reconnect",
  releaseWhatItSends = "Release outgoing messages",
  correctItsClock = "Correct its clock",
  more = "More",
  putThere = "Move",
  anotherNode = "Another node",
  fromEveryOtherNode = "from all other nodes",
  holdWhatItSends = "Hold outgoing messages",
  loseItsDisk = "Wipe its disk",
  andCrash = "and crash",
  skewItsClock = "Skew its clock",
  rateHelp = "clock rate from now on; 100% is real time",
  offsetHelp = "how far the clock jumps ahead; -50ms sets it back",
  skew = "Skew",
  takerHelp = "node that runs the command",
  release = "Release",
  deliver = "Deliver",
  deliverNow = "Deliver now",
  delayALittle = "Delay by 20 ms",
  laterHelp = "extra time in flight",
  delayByLonger = "Custom delay",
  thisAndLater = "this and later messages",
  whyWasItSent = "Why was it sent?",
  releaseEverything = "Release all",
  dropWhatIsHeld = "Drop held messages",
  holdHelp = "Hold in-flight and future messages",
  hold = "Hold",
  heal = "Heal",
  cutBothWays = "Cut both directions",
  asOthers = "Reset the link",
  makeItSlow = "Add latency",
  slowly = "200 ms each way",
  crashOrRestart = "Crash or restart",
  fiveTimes = "to 20% speed",
  makeItLossy = "Add packet loss",
  halfIsLost = "50% of messages",
  itsOwnValues = "Custom link settings",
  latencyHelp = "one-way latency: 200ms, or 8ms..16ms",
  lossHelp = "percentage of messages lost",
  dupHelp = "percentage of messages duplicated",
  asElsewhere = "default",
  orderHelp = "fifo delivers messages in order",
  bothHelp = "apply to both directions",
  changeTheLink = "Apply",
  healEverything = "Heal all links",
  drawLine = "Draw a line to cut links",
  twoSides = "split in two",
  pickGroups = "Custom partition",
  cut = "Cut",
  groupsHelp = "each row is a group; unselected servers form the last group",
  oneMoreGroup = "Add a group",
  oneLink = "Single link",
  drawing = "Drag a line across the links you want to cut. Click or press Escape to cancel.",
  run = "Run",
  scenarioGoals = "Goals in this scenario",
  engineGoals = "All goals",
  otherValues = "other parameters, bugs or seed",
  speed = "Speed",
}

/** The plural of a role's name. */
export const roles = (role: string): string => (/(ss|x|ch)$/.test(role) ? `${role}es` : role.endsWith("s") ? role : `${role.replace(/(?<![aeiou])y$/, "ie").replace(/leaf$/, "leave")}s`);
export const inScenarios = (name: Put): string => `${name} in a scenario`;
export const onlyBranch = (branch: Put): string => `The new run has only the branch ${branch}.`;
export const settingsFound = (n: number): string => (n ? plural(n, "1 setting matches.", `${n} settings match.`) : "No setting matches.");
export const filledIn = (n: number, invalid: readonly string[], unknown: readonly string[]): string =>
  `Filled in ${plural(n, "1 setting", `${n} settings`)}.${invalid.length ? ` Invalid: ${invalid.join(", ")}.` : ""}${unknown.length ? ` Not in this model: ${unknown.join(", ")}.` : ""}`;
export const goTo = (branch: Put): string => `Switch to ${branch}`;
export const ofBranch = (branch: Put): string => `forked from ${branch}`;
export const compareWith = (branch: Put): string => `Compare with ${branch}`;
export const remove = (node: Put): string => `Remove ${node}`;
export const addAnother = (role: Put): string => `Add another ${role}`;
export const keepGiving = (command: Put): string => `Start the ${command} workload`;
export const againAndAgain = (command: Put): string => `Repeat ${command}`;
export const decideNext = (decision: Put): string => `Make the next “${decision}” decision`;
export const loseTheDiskOf = (node: Put): string => `Wipe the disk of ${node}`;
export const slowMachine = (node: Put): string => `Slow down ${node}`;
export const machineAsOthers = (node: Put): string => `Restore ${node} to normal speed`;
export const putInto = (node: Put, region: Put): string => `Move ${node} to ${region}`;
export const crash = (node: Put): string => `Crash ${node}`;
export const restart = (node: Put): string => `Restart ${node}`;
export const resume = (node: Put): string => `Resume ${node}`;
export const pause = (node: Put): string => `Pause ${node}`;
export const holdTo = (kind: Put, to: Put): string => `Hold ${kind} to ${to}`;
export const releaseTo = (from: Put, to: Put): string => `Release ${from} to ${to}`;
export const holdEvery = (kind: Put): string => `Hold every ${kind}`;
export const cutToOnly = (from: Put, to: Put): string => `Cut ${from} to ${to} only`;
export const elsewhere = (help: Put, usual: Put): string => `${help}; default ${usual}`;
export const pairAsOthers = (a: Put, b: Put): string => `Reset the link ${a} – ${b}`;
export const cutOff = (node: Put): string => `Isolate ${node}`;
export const group = (number: Put): string => `Group ${number}`;
export const now = (values: Put): string => `currently ${values}`;
export const way = (from: Put, to: Put): string => `${from} to ${to}`;
export const range = (least: Put, most: Put): string => `${least} to ${most}`;
