// What the canvas says of the faults that it tries besides a design's own incidents.

import { closed, many } from "./design-verdict";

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
export const harmless = (all: number): string => `${many(all, "other fault")} did no harm to data.`;
export const nothingElse = (all: number): string => `${many(all, "other fault")} did no other harm to data.`;
export const unaudited = (n: number, all: number): string => (
  n === all ? `${many(all, "other fault")} could not be fully checked.` : `No harm was found under ${all} other faults; ${n} could not be fully checked.`
);
export const tried = (done: number, all: number): string => `${done} of ${all} tried`;
export const triedAgain = (done: number, all: number, round: number): string => `round ${round}: ${done} of ${all}`;
