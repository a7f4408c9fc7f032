// How far a class has come in its term and in the syllabus.

import type { About, Meeting } from "../../clients/class-client/model";
import { Words } from "../../base/words/desk";

export interface Plan {
  readonly id: string;
  readonly name: string;
  /** 0 if it has no step, and so can't be started. */
  readonly minutes: number;
}

type Held = Pick<Meeting, "topics" | "started">;

/** When each plan was last taught, by its ID. */
export const taughtAt = (meetings: readonly Held[]): Map<string, number> =>
  new Map(meetings.flatMap((m) => m.topics.map((t) => [t.plan, m.started] as const)));

/** The first untaught plan after the one that was taught last. At the end of the syllabus, the first that was skipped. */
export function nextPlan(plans: readonly Plan[], meetings: readonly Held[]): Plan | undefined {
  const taught = meetings.flatMap((m) => m.topics).map((t) => plans.findIndex((p) => p.id === t.plan)).filter((i) => i >= 0);
  const last = taught.at(-1) ?? -1;
  const remains = (plan: Plan, i: number): boolean => plan.minutes > 0 && !taught.includes(i);
  return plans.find((plan, i) => i > last && remains(plan, i)) ?? plans.find(remains);
}

/** Counts local calendar days, so that neither the time of day nor daylight saving time moves a week's start. */
function dayNumber(ms: number): number {
  const d = new Date(ms);
  return Date.UTC(d.getFullYear(), d.getMonth(), d.getDate()) / 86_400_000;
}

/** The current week and the term's last, from 1. The term starts with the first meeting: a class may be created well ahead. */
export function weeks({ now, termEnds }: Pick<About, "now" | "termEnds">, meetings: readonly Held[]): [number, number] {
  const start = dayNumber(meetings[0]?.started ?? now);
  const weekOf = (ms: number): number => Math.floor((dayNumber(ms) - start) / 7) + 1;
  return [weekOf(now), weekOf(termEnds)];
}

export function dayName(ms: number, now: number): string {
  if (dayNumber(ms) === dayNumber(now)) return Words.today;
  return new Intl.DateTimeFormat(document.documentElement.lang, { day: "numeric", month: "long" }).format(ms);
}
