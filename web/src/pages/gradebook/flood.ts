// Finds the joins that look like a flood: many names from one person who has the code.

import type { Overview, Row } from "../../clients/class-client/model";

/** A burst has this many joins, each within gapMs of the last. */
const burstMin = 40, gapMs = 2000;
const sameNameMin = 10;
/** The queue is full with this many. */
const waitingMax = 50;

function startOfBurst(rows: readonly Row[]): number {
  let first = 0;
  for (const [i, { joined }] of rows.entries()) {
    if (joined - (rows[i - 1]?.joined ?? joined) > gapMs) first = i;
    if (i - first + 1 >= burstMin) return rows[first]?.joined ?? Infinity;
  }
  return Infinity;
}

function startOfRepeats(rows: readonly Row[]): number {
  const times = new Map<string, number[]>();
  for (const { name, joined } of rows) times.set(name, [...(times.get(name) ?? []), joined]);
  return Math.min(...[...times.values()].flatMap((all) => (all.length >= sameNameMin ? all : [])));
}

/** The students and those who wait, in the order in which they joined. */
export const joinsOf = ({ students, requests }: Pick<Overview, "students" | "requests">): Row[] =>
  [...students, ...requests.filter(({ admitted }) => !admitted)].sort((a, b) => a.joined - b.joined);

/**
 * Returns when the first flood after a time began, if there is one. A lecture hall joins in a burst too, but then enters the meeting, so
 * those who have attended one don't count.
 */
export function floodStart(overview: Pick<Overview, "students" | "requests" | "meetings">, after: number): number | undefined {
  const attended = new Set(overview.meetings.flatMap(({ present }) => present));
  const rows = joinsOf(overview).filter(({ student, joined }) => joined > after && !attended.has(student));
  const waiting = overview.requests.filter(({ admitted, joined }) => !admitted && joined > after).map(({ joined }) => joined);
  const start = Math.min(startOfBurst(rows), startOfRepeats(rows), ...(waiting.length >= waitingMax ? waiting : []));
  return Number.isFinite(start) ? start : undefined;
}
