// What the canvas says of the faults that it tries besides a design's own incidents.

import { closed, many, unaudited } from "./design-verdict";

export enum Words {
  trying = "Trying other faults…",
  unfinished = "Not all other faults were tried.",
  title = "Other faults",
  starting = "starting…",
  show = "Show",
  hide = "Hide",
  resume = "Continue",
  watch = "Watch this fault",
  without = "Without that fault",
  notTrial = "Your own run, not the trial run",
  watched = "Shown in the trial run",
  noneFound = "No harm was found.",
}

/** Why a run may hide harm. */
export enum Gaps {
  noAudit = "no audit checks for lost or duplicated requests",
  waiting = "requests were still waiting at the end",
  unread = "the audit could not read some requests back",
  unmeasured = "a result could not be measured",
}

/** A fault's title starts with a box's name, which keeps its case, or with an article. */
export const under = (title: string): string => `If ${title.replace(/^A(?=n? )/, "a")}, `;

const counting = (n: number, noun: string, one: string, several: string): string => `${many(n, noun)} ${n === 1 ? one : several}`;

export const overwritten = (n: number): string => counting(n, "key", "is overwritten", "are overwritten");
export const lostByPart = (part: string): string => `${part} loses acknowledged writes`;

export function harm(name: string, n: number): string | undefined {
  switch (name) {
    case "lost": return counting(n, "confirmed request", "is lost", "are lost");
    case "dropped-writes": return counting(n, "confirmed request", "is not stored", "are not stored");
    case "double-booked": return counting(n, "key", "is confirmed twice", "are confirmed twice");
    case "duplicated": return counting(n, "request", "takes effect twice", "take effect twice");
    case "partial": return counting(n, "request", "takes effect only in part", "take effect only in part");
    case "stale": return counting(n, "read", "misses a confirmed write", "miss a confirmed write");
    case "empty-reads": return counting(n, "read", "finds nothing", "find nothing");
    default: return undefined;
  }
}

const continuing = (text: string): string => text.charAt(0).toLowerCase() + text.slice(1);

/** The first sentence of a finding. */
export const otherHarm = (finding: string): string => continuing(finding.replace(/\.( .*)?$/, ""));
export const ownRun = (headline: string): string => `${Words.without}: ${closed(headline.replace(/\.$/, ""))}`;
export const harmless = (all: number, other: boolean): string => `${many(all, "other fault")} did no ${other ? "other " : ""}harm to data`;
export const noneFound = (all: number, other: boolean): string => `No ${other ? "other " : ""}harm was found under ${many(all, "other fault")}`;
export const withOutages = (lead: string, outages: number): string => (outages ? `${lead}, but ${outages} caused an outage.` : `${lead}.`);
export const unnoticed = (n: number, all: number, gaps: readonly string[]): string => (
  `Harm could go unnoticed${n < all ? ` under ${n} of them` : ""}: ${gaps.join("; ")}.`
);
export const skipped = (routes: readonly string[]): string => unaudited(routes).join("");
export const tried = (done: number, all: number): string => `${done} of ${all} tried`;
export const triedAgain = (done: number, all: number, round: number): string => `round ${round}: ${done} of ${all}`;
