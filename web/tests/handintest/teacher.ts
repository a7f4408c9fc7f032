// Checks the teacher's side: keys from earlier releases, deadlines and the grid's column. Prints a line for each mismatch.

import { adoptAssignmentKeys } from "../../src/clients/class-client/assignment-keys";
import { memberships } from "../../src/clients/class-client/keys";
import type { Receipt, Roster, Student } from "../../src/pages/assignments/api";
import { columnOf, handedIn } from "../../src/pages/assignments/teacher/column";
import { deadlineOf, defaultDeadline, inputValue } from "../../src/pages/assignments/teacher/deadline";
import type { Status } from "../../src/pages/grading/queue";

let checked = 0;
function check(what: string, got: unknown, want: unknown): void {
  checked++;
  if (JSON.stringify(got) !== JSON.stringify(want)) console.log(`${what}: got ${JSON.stringify(got)}, want ${JSON.stringify(want)}`);
}

const items: Record<string, string> = {}, page = { documentElement: { lang: "en" } };
let full = false, answers: unknown[] = [];
Object.setPrototypeOf(items, {
  getItem: (name: string) => items[name] ?? null,
  removeItem: (name: string) => delete items[name],
  setItem(name: string, value: string) {
    if (full) throw new Error("quota");
    items[name] = value;
  },
});
const fetch = async (): Promise<Response> => new Response(JSON.stringify(answers.shift()));
for (const [name, value] of Object.entries({ localStorage: items, document: page, fetch })) Object.defineProperty(globalThis, name, { value });

const rosterOf = (students: Student[]): Roster =>
  ({ id: "a", work: "lab/echo", title: "Echo", page: "", created: 0, due: 1, deletes: 2, deletesMax: 2, locked: false, now: 0, secret: "s", students });

/** Returns whether an assignment's stored key is still there after these responses, and the keys of this browser's classes. */
async function adopted(deletes: number, ...responses: unknown[]): Promise<unknown[]> {
  items["ql-teacher-a"] = JSON.stringify({ id: "a", key: "KEY", known: { deletes } });
  answers = responses;
  await adoptAssignmentKeys();
  return ["ql-teacher-a" in items, ...memberships("teacher").map(({ id, key }) => `${id} ${key}`)];
}

const refused = (code: string): unknown => ({ error: { code } }), accepted = [{ course: "c" }, { name: "Echo", code: "KHD472M" }];
check("a key outlasts an outage", await adopted(0, refused("down")), [true]);
check("a refused key waits for a backup", await adopted(Date.now(), { course: "c" }, refused("pass")), [true]);
check("the key of an assignment that expired long ago is dropped", await adopted(0, refused("gone")), [false]);
full = true;
check("a key stays if its class can't be stored", await adopted(0, ...accepted), [true]);
full = false;
check("a key becomes its class's", await adopted(0, ...accepted), [false, "c KEY"]);

// The test runs in New York, where the clocks change on 8 March 2026.
check("the default deadline", inputValue(defaultDeadline(Date.parse("2026-03-06T03:00Z"))), "2026-03-12T23:59");
check("a deadline includes its minute", new Date(deadlineOf("2026-03-12T23:59")), "2026-03-13T03:59:59.999Z");

const receipt = (sha256: string): Receipt => ({ at: 0, attempt: 1, late: false, sha256, bytes: 1 });
const student = (name: string, onTime: string, late = ""): Student =>
  ({ student: name, name, joined: 0, ...(onTime && { onTime: receipt(onTime) }), ...(late && { late: receipt(late) }) });
const graded = (points: number): Status => ({ state: "graded", grade: { points, of: 2, note: "", parts: [{ title: "Works", passed: points > 0, points, of: 2, text: "Line 1" }] } });
const statuses: Record<string, Status> = { right: graded(2), wrong: graded(0), failed: { state: "failed", reason: "No material." } };
const roster = rosterOf([student("both", "wrong", "right"), student("late", "", "right"), student("waits", "new"), student("failed", "failed"), student("none", "")]);
const column = columnOf(roster, handedIn(roster, (sha256) => statuses[sha256] ?? { state: "waiting" }), () => document.body);
const row = (name: string): string => {
  const cell = column.cell(name);
  return typeof cell === "string" ? cell : `${cell.text} (${cell.aside ?? ""}) ${cell.values.join("|").replaceAll("1969-12-31 19:00:00 EST", "AT")}`;
};
check("the headings", column.headings.join("|").replaceAll(" (Echo)", ""), "points|out of|handed in|late points|handed in late|Works|notes");
check("the on-time version is the grade", row("both"), "0 of 2 (late: 2) 0|2|AT|2|AT|0|Line 1");
check("a late version alone is no grade", row("late"), "late only, 2 of 2 () |2||2|AT||Nothing was handed in before the deadline.");
check("work that waits has no points", row("waits"), "not graded yet () ||AT||||Not graded yet.");
check("a failure of the grader is not a zero", row("failed"), "can’t be graded () ||AT||||No material.");
check("missing work", [row("none"), row("")], ["not handed in", "not handed in"]);

const lost = rosterOf(["failed", "right"].map((name) => ({ ...student(name, ""), onTime: { ...receipt(name), damaged: true } })));
const lostColumn = columnOf(lost, handedIn(lost, (sha256) => statuses[sha256] ?? { state: "waiting" }), () => document.body);
const lostCells = lost.students.map((s) => lostColumn.cell(s.name)).map((c) => typeof c !== "string" && [c.text, c.aside, c.values[0]].join());
check("damaged work is not a zero, and keeps an earlier grade", lostCells, ["damaged,,", "2 of 2,damaged,2"]);

console.log(`${checked} checks`);
