// What two branches side by side say.

import { ordinal } from "./numbers";
import { plural, type Put } from "./put";

export enum Words {
  besideBranch = "Branch to compare with",
  sideBySide = "Two branches side by side",
  left = "Left branch",
  right = "Right branch",
  close = "Close the comparison",
  who = "Which nodes can tell the branches apart?",
  whoHelp = "based on each node’s inputs since it last started",
  isDown = "is down",
  cantTell = "can’t tell",
  canTell = "can tell",
  itIsDown = "node is down",
}

const things = (n: number): string => plural(n, "1 input", `${n} inputs`);

export const eventOf = (k: Put, count: Put): string => `event ${k} of ${count}`;
export const downInOne = (node: Put): string => `${node} is down in only one branch.`;
export const givenIn = (node: Put, branch: Put): string => `Inputs to ${node} in ${branch}`;
export const downInBoth = (node: Put, same: boolean): string => `${node} is down in both branches. Its earlier inputs were ${same ? "identical" : "different"}.`;
export const sameGiven = (node: Put, n: number): string => `${node} saw the same ${things(n)} in both branches, so any deterministic algorithm acts the same in both.`;
export const otherGiven = (node: Put, n: number): string => `${node} can tell: its ${ordinal(n)} input differs.`;
export const unequalGiven = (node: Put, left: number, right: number): string => `${node} can tell: it saw ${things(left)} on the left and ${right} on the right.`;

/** Two runs of whatever kind, and what each has cost. */
export enum Costs {
  heading = "Cost comparison",
  upTo = "so far",
  messages = "messages",
  bytes = "bytes",
  answered = "successful operations",
  refused = "rejected operations",
  median = "median latency",
  longest = "maximum latency",
  locked = "longest lock held",
  exposed = "longest uncommitted exposure",
  leaderless = "longest time without a leader",
  none = "none",
  twoRuns = "Two runs side by side",
  leftRun = "Left run",
  rightRun = "Right run",
  which = "Run to compare with",
  thisRun = "This run, with an injected bug",
  asItIs = "unchanged",
  sameText = "same scenario",
  values = "Parameter overrides",
  valuesExample = "places=0 pending=true",
  together = "the runs share a clock; your actions apply to both where possible",
  notLoaded = "The second run could not be loaded.",
}

export const sameTextIn = (protocol: Put): string => `Same scenario in ${protocol}`;
export const ofAll = (n: Put, all: Put): string => `${n} of ${all}`;
export const notThere = (why: Put): string => `The action failed in the right-hand run: ${why}`;
