// Checks what the desk says about a class's place in its term and in the syllabus.

import { nextPlan, taughtAt, weeks } from "../../src/pages/desk/progress";

function expect(what: string, got: unknown, want: unknown): void {
  if (String(got) !== String(want)) throw new Error(`${what}: got ${String(got)}, want ${String(want)}`);
}

const plans = ["a", "b", "empty", "c", "d"].map((id) => ({ id, name: id, minutes: id === "empty" ? 0 : 27 }));
const meeting = (topics: string, started: number) => ({ started, topics: topics.split(" ").map((plan) => ({ plan, title: plan })) });
const after = (...held: string[]): string | undefined => nextPlan(plans, held.map(meeting))?.id;

expect("a new class", after(), "a");
expect("past a plan without steps", after("b"), "c");
expect("two topics in one meeting", after("a c"), "d");
expect("after going back", after("c", "a"), "b");
expect("past a taught topic", after("c", "b"), "d");
expect("after meetings outside the syllabus", after("c", "", "removed"), "d");
expect("at the end, what was skipped", after("a", "d"), "b");
expect("when all is taught", after("a b", "c d"), undefined);
expect("a repeated topic's date", taughtAt(["a", "a", "b"].map(meeting)).get("a"), 1);

// Daylight saving time starts on March 14.
const first = [meeting("a", Date.parse("2027-03-08T10:05"))], termEnds = Date.parse("2027-06-13T23:59");
for (const [now, week] of [["03-08T10:05", 1], ["03-14T23:59", 1], ["03-15T00:00", 2], ["06-13T23:00", 14]] as const) {
  expect(now, weeks({ now: Date.parse(`2027-${now}`), termEnds }, first), [week, 14]);
}
