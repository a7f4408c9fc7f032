// Checks when a student's page fetches its homework again.

import type { Home } from "../../src/clients/class-client/model";
import { currentForMs } from "../../src/pages/student/freshness";

const now = 1_000_000;
const cases: [string, number[], number][] = [
  ["without homework", [], 60_000],
  ["long before a deadline", [now + 3_600_000], 60_000],
  ["before the nearer of two deadlines", [now + 9000, now + 4000], 4000],
  ["at the deadline, when the details are still withheld", [now], 0],
  ["after a deadline", [now - 1], 60_000],
];
for (const [what, deadlines, want] of cases) {
  const got = currentForMs({ about: { now }, homework: deadlines.map((due) => ({ due })) } as unknown as Home);
  if (got !== want) throw new Error(`${what}: got ${got}, want ${want}`);
}
