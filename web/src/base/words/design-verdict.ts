// Text of the canvas's verdict, the followed request, and "Break each box in turn".

import { hms, number } from "./numbers";
import { countTitle } from "./system";

export enum Words {
  running = "Running the design…",
  textError = "The text has an error",
  cannotRun = "The design can’t run",
  showText = "Show the text",
  stopped = "The run stopped early",
  noRequests = "No requests were sent",
  noTargets = "The design has no targets",
  addTargets = "Add targets",
  wholeRun = "Whole run",
  audited = "Whole run, audited after the queues drained",
  noAudit = "Nothing is stored yet, so there is no audit.",
  noLatency = "No request was confirmed.",
  notMeasured = "not measured",
  met = "Met",
  missed = "Missed",
  unmeasured = "Not measured",
  noted = "Not a target",
  harmed = "Harm",
  counted = "Intended",
  degraded = "Degraded",
  confirmed = "Confirmed",
  noHarm = "No data was harmed.",
  mayKeysRepeat = "May a key be confirmed more than once?",
  updated = "Keys updated",
  keysOnce = "No: it is a seat, a name or the like",
  keysUpdated = "Yes: later requests update it",
  refusalsCount = "The target for confirmed requests counts refusals against the design.",
  countFailures = "Count only failures",
  pending = "Running",
  showAll = "Show all",
  showLess = "Show less",
  ownRun = "Your own run: ",
  keySteps = "Key steps",
  followOne = "Follow a request",
  requestId = "Request ID",
  example = "o17",
  follow = "Follow",
  replaying = "Replaying the run…",
  breakEach = "Break each box in turn",
  breaksHelp = "Each fault replaces the design’s own incidents. Its row shows the worst of several moments.",
  nothingToBreak = "No request reaches a box yet.",
  stop = "Stop",
  watch = "Watch",
  use = "Make it the incident",
  used = "This fault has replaced the design’s incidents. Its time is fixed, so after a change, judge by the other faults.",
  undo = "Undo",
  otherIncidents = "with other incidents",
}

/** A route's name can be a noun or a verb, so it only qualifies "request". */
export const requestOf = (route: string): string => (route === "" || route === "request" ? "request" : `${route} request`);
export const many = (n: number, noun: string): string => `${number(n)} ${noun}${n === 1 ? "" : "s"}`;
const were = (n: number): string => (n === 1 ? "was" : "were");
const are = (n: number): string => (n === 1 ? "is" : "are");

/** A sentence, and the figure that it starts with. */
export type Sentence = readonly [figure: string, rest: string];

const share = (n: number, all: number, noun: string, rest: string): Sentence => [`${number(n)} of ${number(all)}`, ` ${noun}${all === 1 ? "" : "s"} ${rest}`];

export const lost = (n: number, all: number, noun: string): Sentence => share(n, all, `confirmed ${noun}`, `${were(n)} lost`);
export const dropped = (n: number, all: number, noun: string): Sentence => share(n, all, `confirmed ${noun}`, `${were(n)} not stored`);
export const doubleBooked = (n: number): Sentence => [many(n, "key"), ` ${were(n)} confirmed to more than one request`];
export const overwritten = (n: number): string => (
  n === 1 ? "Is 1 overwritten key an update, or a double booking?" : `Are ${number(n)} overwritten keys updates, or double bookings?`
);
export const lostByParts = (parts: readonly string[]): Sentence => [`${listed(parts, "and")} lost acknowledged writes`, ""];
export const violatedByParts = (parts: readonly string[]): Sentence => ["", `${listed(parts, "and")} violated an invariant`];
export const inPart = (breach: string): string => `No harm to a request was counted, but ${breach}`;
export const foundNothing = (route: string): Sentence => [`No ${route} request`, " found anything"];
export const refused = (n: number, all: number, noun: string): Sentence => share(n, all, noun, `${were(n)} refused`);
export const duplicated = (n: number, all: number, noun: string): Sentence => share(n, all, noun, "took effect more than once");
export const stale = (n: number, all: number): Sentence => share(n, all, "read", "missed a confirmed write");
export const applied = (n: number, noun: string): Sentence => [number(n), ` failed ${noun}${n === 1 ? "" : "s"} took effect`];
export const partial = (n: number, noun: string): Sentence => [many(n, noun), " took effect only in part"];
export const charged = (n: number, noun: string): Sentence => [many(n, "customer"), ` ${were(n)} charged for a failed ${noun}`];
export const waiting = (n: number, all: number, noun: string): Sentence => share(n, all, noun, `${are(n)} still waiting`);
export const unconfirmed = (n: number, all: number, noun: string): Sentence => share(n, all, noun, `${were(n)} not confirmed`);
export const noneConfirmed = (all: number, noun: string): Sentence => [`0 of ${number(all)}`, ` ${noun}${all === 1 ? "" : "s"} ${were(all)} confirmed`];

const listed = (names: readonly string[], last: string): string => [names.slice(0, -1).join(", "), ...names.slice(-1)].filter(Boolean).join(` ${last} `);

const unbroken = (us: number): string => hms(us, 1).replaceAll(" ", "\u00a0");

/** Times are in µs. */
export const outage = (routes: readonly string[], percent: number, start: number, length: number): Sentence => (
  [`${percent === 100 ? "All" : `${percent}% of`} ${listed(routes, "and")} requests`, ` failed for ${unbroken(length)}, starting at ${unbroken(start)}`]
);
export const neverServed = (routes: readonly string[]): Sentence => [`No ${listed(routes, "or")} request`, " was confirmed"];
export const otherOutages = (n: number): Sentence => [many(n, "lesser outage"), " also occurred"];
export const unaudited = (routes: readonly string[]): Sentence => ["", `${listed(routes, "and")} requests were not audited`];
export const availabilityOf = (route: string): string => `Availability of ${route}`;

export const closed = (text: string): string => (text.endsWith("?") ? text : `${text}.`);
/** "not measured: no audit has run" as a sentence. */
export const sentence = (text: string): string => `${text.charAt(0).toUpperCase()}${text.slice(1).replace(/\.$/, "")}.`;
export const missedBound = (label: string, got: string, bound: string): string => `${label} is ${got}, and the target is ${bound}`;
export const missedTarget = (text: string): string => `The target “${text}” is missed`;
export const unmeasured = (n: number): string => `${many(n, "target")} could not be measured`;
export const allMet = (n: number): string => (n === 1 ? "The target is met" : n === 2 ? "Both targets are met" : `All ${n} targets are met`);
export const but = (first: string): string => `${first}, but `;
export const continuing = ([figure, rest]: Sentence): Sentence => [figure.replace(/^No /, "no "), rest];
export const refunded = (n: number): string => `${many(n, "charge")} ${were(n)} refunded.`;
export const score = (met: number, all: number): string => `${met} of ${many(all, "target")} met`;

const targetLabels: Readonly<Record<string, string>> = { success: "Availability", cost: "Cost", availability: "Availability", outage: "Longest outage" };
export const label = (name: string): string => targetLabels[name] ?? countTitle(name);

const briefly: Readonly<Record<string, string>> = {
  partial: "partly applied", applied: "failed but took effect", waiting: "still waiting", unchecked: "not audited", "dropped-writes": "not stored",
};
export function counted(name: string, n: number): string {
  switch (name) {
    case "stale": return many(n, "stale read");
    case "empty-reads": return many(n, "empty read");
    case "double-booked": return `${many(n, "key")} confirmed twice`;
    case "overwritten": return `${many(n, "key")} overwritten`;
    default: return `${number(n)} ${briefly[name] ?? name}`;
  }
}

const places: Readonly<Record<string, string>> = {
  lost: "lost here", dropped: "lost after a failure here", displaced: "lost to other requests here", duplicated: "duplicated here", stale: "stale from here",
  applied: "failed, but took effect here", waiting: "waiting here",
  partial: "left behind here", "dropped-writes": "not stored here", "double-booked": "taken twice here", "empty-reads": "found nothing here",
};
export const blamed = (kind: string, n: number, provider: boolean): string =>
  `${kind === "double-booked" ? many(n, "key") : number(n)} ${provider && kind === "partial" ? "charged for nothing" : (places[kind] ?? kind)}`;

export const previous = (change: string, figures: string): string => `Previous run${change && `, ${change}`}: ${figures}`;
export const setting = (name: string, value: string): string => (value ? `\`${name}=${value}\`` : `no ${name}`);
export const having = (what: string): string => `with ${what}`;
export const lacking = (what: string): string => `without ${what}`;
export const latency = (p99: string): string => `p99 ${p99}`;
export const availability = (percent: string): string => `availability ${percent}%`;
export const boundOf = (name: string): string => `Target for ${name}`;
export const followId = (id: string): string => `Follow ${id}`;
export const whereWent = (id: string): string => `Where ${id} went`;
export const allSteps = (n: number): string => `All ${many(n, "step")}`;
export const omitted = (n: number): string => `${many(n, "step")} in the middle ${are(n)} left out.`;
export const chooseConnection = (box: string): string => `Connect ${box}`;
export const onLine = (line: number, text: string): string => (line ? `Line ${line}: ${text}` : text);
export const breakage = (harmful: number, outages: number): string => `${harmful} did harm, and ${outages}${harmful ? " more" : ""} caused an outage.`;
export const missedIn = (targets: string): string => `Missed: ${targets}`;
