// Text for the "Find a bad run" search.

import { number } from "./numbers";
import { plural, type Put } from "./put";

export enum Words {
  title = "Find a bad run",
  help = "A model checker in your browser explores every order of events from this point on.",
  close = "Close",
  wrongs = "Faults to allow",
  crash = "crashes",
  loss = "lost messages",
  dup = "duplicates",
  cut = "link cuts",
  pause = "pauses",
  timers = "timeouts",
  any = "unlimited",
  mistake = "Inject a bug",
  none = "none",
  noOther = "only those already in this run",
  from = "Start from",
  small = "a small cluster sized for model checking",
  tryKnown = "Look for the bug in a small cluster",
  trySmall = "Try a small cluster",
  drawInstead = "Try random runs instead",
  drawing = "Trying random runs. This can find a violation, but can’t prove there is none.",
  large = "This cluster is too large to check every run.",
  tryAllAnyway = "Check every run anyway",
  tryAgain = "Try again",
  tryAll = "Check every run",
  why = "Why does it fail?",
  likely = "Chance of a violation from here",
  showToRoom = "Show it to the room",
  backToRoom = "Back to the room",
  seenAlone = "Only you can see this run.",
  shownToAll = "The room can now see this run.",
  asked = "Commands",
  askedHelp = "One per line. Each runs once, at any point. Loads stop where the search starts.",
  lookFor = "Look for",
  anything = "any invariant violation",
  lostWrite = "a lost acknowledged write",
  duplicateWrite = "a write applied twice",
  staleRead = "a stale read",
  goal = "a custom goal",
  again = "Search again",
  goalIs = "Goal",
  change = "Edit the search",
  legend = "These are the key events; their number may differ from the search’s step count. Each percentage is how often a random continuation from that event ends in a violation.",
  legendGoal = "These are the key events; their number may differ from the search’s step count.",
  withRoom = "The figure shows the room’s run. Select a step to return to yours.",
  stop = "Stop",
  goOn = "Continue",
  preparing = "Preparing the search…",
  stopped = "Stopped.",
  notAll = "The search is incomplete.",
  movesLimit = "One step has too many possible outcomes to explore.",
  depthLimit = "It reached the depth limit.",
  sampledLimit = "It tried only the lowest and the highest value of some random numbers. For a random delay, give set_timer a pair such as (150, 300).",
  programLimit = "The program used up the search’s budget of work. Make its handlers do less, or give choose fewer options.",
  telling = "Found a run. Shortening it…",
  showIt = "Show it",
  replaces = "You changed your run during the search, so the result can’t be added as a branch. Showing it replaces your run.",
  showInstead = "Replace my run",
  oneMoreCrash = "Allow one more crash",
  tried = "Search bounds",
  clock = "Different clock readings were not explored.",
  nobodyAsks = "There are no commands to run. Add one, or go back to an earlier point.",
  noEvents = "Nothing was explored: no command was issued, no message arrived and no timer fired.",
  noOperations = "No violations, but no client operation was explored.",
  withoutOperations = "No client operation was explored.",
  noProperties = "No invariant was checked: the search could only have found an error in a handler.",
  partlyChecked = "Nothing was found, but part of the search checked nothing.",
  addCommands = "Add commands to the search. A protocol lists its defaults in Explore.Commands, or in Python in class Check.",
  foundRun = "Found by the search",
  story = "The run, step by step",
  whatIf = "What if this had not happened?",
  goodFuture = "A passing run",
  badFuture = "A failing run",
  link = "Link to this run",
  noFind = "The search could not be loaded. The rest of the page still works.",
}

const steps = (n: number): string => plural(n, "1 step", `${number(n)} steps`);
const stateCount = (n: number): string => plural(n, "1 state", `${number(n)} states`);

/** The fraction of random continuations that fail. It is an estimate from samples. */
export const percent = (share: number): string => `${Math.round(100 * share)}%`;
export const lost = (was: number, is: number): string => `Turning point: ${percent(was)} → ${percent(is)}`;
export const futures = (few: Put): string => `${few} samples per step`;
export const futuresMore = (few: Put, many: Put): string => `${few}–${many} samples per step`;
export const goalHelp = (example: Put): string => `Same syntax as a scenario’s expect line, for example: ${example}`;
export const saved = (branch: Put, until: Put): string => `Without that action, there is no violation up to ${until}. Showing branch ${branch}.`;
export const stillBreaks = (branch: Put): string => `The violation still occurs without that action. Showing branch ${branch}.`;
export const goodFuture = (branch: Put): string => `With a new seed from this step, there is no violation. Showing branch ${branch}.`;
export const badFuture = (branch: Put): string => `With a new seed from this step, the violation occurs. Showing branch ${branch}.`;
export const breaking = (promise: Put): string => `a violation of “${promise}”`;
export const reachedGoal = (n: number): string => `A run of ${steps(n)} reaches the goal.`;
export const notSaved = (n: number): string => `All ${n} random continuations from here fail.`;
export const from = (moment: Put, event: Put): string => `${moment}, after event ${event}`;
export const assumes = (name: Put, what: Put): string => `Faults outside the fault model of ${name} are not offered. It assumes: ${what}.`;
export const fetching = (percent: Put): string => `Loading the model checker: ${percent}%`;
export const searching = (n: number): string => `Still searching: checking runs of ${steps(n)}…`;
export const drawnSoFar = (n: number): string => plural(n, "1 random run so far.", `${number(n)} random runs so far.`);
export const nothingYet = (n: number): string => `No violation in any run of up to ${steps(n)}.`;
export const notReached = (n: number): string => `No run of up to ${steps(n)} reaches the goal.`;
export const all = (states: number): string => `Checked every run from here (${stateCount(states)}). No violations.`;
export const allMissed = (states: number): string => `Checked every run from here (${stateCount(states)}). None reaches the goal.`;
export const bugMissed = (states: number): string => `The injected bug was not found: no run within these bounds has a violation (${stateCount(states)}).`;
export const unchecked = (what: Put): string => `Not checked: ${what}.`;
export const leftOut = (what: Put): string => `Left out: ${what}.`;
export const unexplored = (what: Put): string => `Not explored: ${what}.`;
export const numbers = (states: number, rate: number, wait: number): string => `${stateCount(states)}, ${number(rate)} per second, ${number(wait)} left in the queue.`;
export const drawn = (n: number): string => plural(n, "1 random run found no violation.", `${number(n)} random runs found no violation.`);
export const memory = (mb: Put): string => `It reached the memory limit of ${mb} MB.`;
export const more = (mb: Put): string => `Continue with ${mb} MB`;
export const found = (n: number, promise: Put): string => `A run of ${steps(n)} violates “${promise}”`;
export const reached = (n: number, goal: Put): string => `A run of ${steps(n)} reaches the goal: ${goal}.`;
export const drawnFound = (promise: Put): string => `A random run violates “${promise}”`;
export const foundError = (n: number): string => `${n ? `A run of ${steps(n)}` : "A random run"} ends in an error.`;
export const before = (moment: Put): string => `With this bug, a violation occurs earlier in the run, at ${moment}.`;
export const failed = (why: Put): string => `The search failed: ${why}`;
