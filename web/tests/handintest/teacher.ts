// Checks the teacher's side: stored keys, deadlines, the roster's polling and the grid's column. Prints a line for each mismatch.

import type { Receipt, Roster, Student } from "../../src/pages/assignments/api";
import { columnOf, handedIn } from "../../src/pages/assignments/teacher/column";
import { deadlineOf, defaultDeadline, inputValue } from "../../src/pages/assignments/teacher/deadline";
import { assignmentsOfClass, remember, teacherKey } from "../../src/pages/assignments/teacher/keys";
import { firstRoster, LiveRoster } from "../../src/pages/assignments/teacher/roster";
import type { Status } from "../../src/pages/grading/queue";
import type { Source } from "../../src/pages/results/model";
import { tableOf } from "../../src/pages/results/rows";

let checked = 0;
function check(what: string, got: unknown, want: unknown): void {
  checked++;
  if (JSON.stringify(got) !== JSON.stringify(want)) console.log(`${what}: got ${JSON.stringify(got)}, want ${JSON.stringify(want)}`);
}

const items: Record<string, string> = {}, page = { hidden: false, documentElement: { lang: "en" }, addEventListener: () => undefined };
const address = { pathname: "", search: "", hash: "" };
let full = false, respond: () => Promise<unknown>;
Object.setPrototypeOf(items, {
  getItem: (name: string) => items[name] ?? null,
  setItem(name: string, value: string) {
    if (full) throw new Error("quota");
    items[name] = value;
  },
});
const fetch = async (): Promise<Response> => new Response(JSON.stringify(await respond()));
for (const [name, value] of Object.entries({ localStorage: items, location: address, document: page, history: { replaceState: () => (address.hash = "") }, fetch })) {
  Object.defineProperty(globalThis, name, { value });
}

const rosterOf = (students: Student[]): Roster =>
  ({ id: "a", work: "lab/echo", title: "Echo", page: "", created: 0, due: 1, deletes: 2, deletesMax: 2, locked: false, now: 0, secret: "s", class: "room", students });

function opened(id: string, hash: string): [string | undefined, string] {
  Object.assign(address, { pathname: `/assignments/${id}/results`, hash });
  return [teacherKey(id)?.key, address.hash];
}

check("a key moves out of the address", opened("a", "#teacher=CUT"), ["CUT", ""]);
check("the whole link replaces a key that hasn't worked", opened("a", "#teacher=KEY"), ["KEY", ""]);
remember({ id: "a", key: "KEY" }, rosterOf([]));
check("a damaged link doesn't replace a key that has worked", opened("a", "#teacher=CUT"), ["KEY", ""]);
check("a room's assignments", [assignmentsOfClass("room"), assignmentsOfClass("other")], [["a"], []]);
full = true;
check("a key that can't be stored stays in the address", opened("b", "#teacher=B"), ["B", "#teacher=B"]);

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
const inRoom = tableOf([{ names: ["both", "absent"], columns: [] }, { names: roster.students.map((s) => s.name), columns: [column] }] as unknown as Source[]);
check("a room's students count too", `${column.summary}; ${inRoom.columns[0]?.column.summary}`, "4 of 5 handed in; 4 of 6 handed in");
check("the headings", column.headings.join("|").replaceAll(" (Echo)", ""), "points|out of|handed in|late points|handed in late|Works|notes");
check("the on-time version is the grade", row("both"), "0 of 2 (late: 2) 0|2|AT|2|AT|0|Line 1");
check("a late version alone is no grade", row("late"), "late only, 2 of 2 () |2||2|AT||Nothing was handed in before the deadline.");
check("work that waits has no points", row("waits"), "not graded yet () ||AT||||Not graded yet.");
check("a failure of the grader is not a zero", row("failed"), "can’t be graded () ||AT||||No material.");
check("missing work", [row("none"), row("")], ["not handed in", "not handed in"]);

const live = new LiveRoster({ id: "a", key: "KEY" }, roster, () => undefined);
async function polled(answer: () => Promise<unknown>, meanwhile?: () => void): Promise<[string, number]> {
  respond = answer;
  const polling = live.poll();
  meanwhile?.();
  await polling;
  return [live.state, live.now.students.length];
}
check("the server stops", await polled(() => Promise.reject(new Error("down"))), ["offline", 5]);
check("it restarts", await polled(async () => roster), ["live", 5]);
check("a slow poll doesn't bring back a deleted student", await polled(async () => roster, () => live.set(rosterOf([]))), ["live", 0]);
page.hidden = true;
check("a hidden tab doesn't poll", await polled(async () => roster), ["live", 0]);
page.hidden = false;
check("the administrator replaces the key", await polled(async () => ({ error: { code: "pass" } })), ["revoked", 0]);
check("the assignment is deleted", await polled(async () => ({ error: { code: "gone" } })), ["deleted", 0]);

async function keyAfter(linked: string, ...answers: unknown[]): Promise<string> {
  respond = async () => answers.shift();
  return (await firstRoster({ id: "a", key: "KEY" }, linked))[0].key;
}
check("a new teacher link replaces a stored key", await keyAfter("NEW", roster), "NEW");
check("a wrong one doesn't", await keyAfter("CUT", { error: { code: "pass" } }, roster), "KEY");

const lost = rosterOf(["failed", "right"].map((name) => ({ ...student(name, ""), onTime: { ...receipt(name), damaged: true } })));
const lostColumn = columnOf(lost, handedIn(lost, (sha256) => statuses[sha256] ?? { state: "waiting" }), () => document.body);
const lostCells = lost.students.map((s) => lostColumn.cell(s.name)).map((c) => typeof c !== "string" && [c.text, c.aside, c.values[0]].join());
check("damaged work is not a zero, and keeps an earlier grade", lostCells, ["damaged,,", "2 of 2,damaged,2"]);

console.log(`${checked} checks`);
