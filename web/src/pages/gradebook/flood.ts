// Finds the joins that look like a flood: many names from one person who has the code.

import type { Overview, Row } from "../../clients/class-client/model";

/** A burst has this many joins, each within gapMs of the last. */
const burstMin = 40, gapMs = 2000;
const sameNameMin = 10;
/** The queue is full with this many. */
const waitingMax = 50;

/** The times of a flood's first and last joins. */
export interface Flood {
  readonly since: number;
  readonly until: number;
}

function bursts(rows: readonly Row[]): number[][] {
  const runs: number[][] = [];
  for (const [i, { joined }] of rows.entries()) {
    if (joined - (rows[i - 1]?.joined ?? -Infinity) > gapMs) runs.push([]);
    runs.at(-1)?.push(joined);
  }
  return runs.filter((run) => run.length >= burstMin);
}

function repeats(rows: readonly Row[]): number[][] {
  const times = new Map<string, number[]>();
  for (const { name, joined } of rows) times.set(name, [...(times.get(name) ?? []), joined]);
  return [...times.values()].filter((all) => all.length >= sameNameMin);
}

/** The students and those who wait, in the order in which they joined. */
export const joinsOf = ({ students, requests }: Pick<Overview, "students" | "requests">): Row[] =>
  [...students, ...requests.filter(({ admitted }) => !admitted)].sort((a, b) => a.joined - b.joined);

/**
 * Returns the floods after a time. Bursts come first, because they are the least likely to include a real student. A lecture hall joins
 * in a burst too, but then enters the meeting, so those who have attended one don't count.
 */
export function floods(overview: Pick<Overview, "students" | "requests" | "meetings">, after: number): Flood[] {
  const attended = new Set(overview.meetings.flatMap(({ present }) => present));
  const rows = joinsOf(overview).filter(({ student, joined }) => joined > after && !attended.has(student));
  const waiting = overview.requests.filter(({ admitted, joined }) => !admitted && joined > after).map(({ joined }) => joined);
  return [...bursts(rows), ...repeats(rows), ...(waiting.length >= waitingMax ? [waiting] : [])]
    .map((times) => ({ since: Math.min(...times), until: Math.max(...times) }));
}
