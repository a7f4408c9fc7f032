// Text for saying that two rows of a roster are one student.

import { format } from "./assign";
import { plural } from "./put";

export enum Words {
  sameAs = "Same student as…",
  search = "Search by name or digits",
  students = "Students",
  likely = "Likely matches",
  others = "Everyone else",
  noMatch = "No student matches.",
  loading = "Loading their work…",
  lost = "Lost phone: sign out the chosen student’s earlier devices",
  merge = "Merge",
  undo = "Undo",
  done = "Done",
}

const time = (ms: number): string => format(ms, { month: "short", day: "numeric", hour: "numeric", minute: "2-digit" });

export const joined = (ms: number, digits: readonly string[]): string =>
  `Joined ${time(ms)} · ${plural(digits.length, "device", "devices")} ${digits.join(", ")}`;

export function handedIn(work: readonly { readonly title: string; readonly at: number }[]): string {
  const [last, ...earlier] = work.toSorted((a, b) => b.at - a.at);
  if (!last) return "Nothing handed in";
  return `Handed in “${last.title}”, ${time(last.at)}${earlier.length > 0 ? `, and ${earlier.length} more before that` : ""}`;
}

/** A row's label, if another student has the same name. */
export const namesake = (name: string, digits: string): string => `${name} (${digits})`;

export const merged = (name: string, into: string): string => `Merged ${name} into ${into}`;
export const mergedAbout = (ms: number, digits: readonly string[], lost: boolean): string =>
  `${joined(ms, digits)}. ${lost ? "Their earlier devices are signed out." : "All their devices show the same work and grades."}`;
