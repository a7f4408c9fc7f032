// Opens a random term against a scripted server, and compares the gradebook with the facts that the term was made from.

import { candidatesFor, search, type Candidate } from "../../src/assembly/class-ui/likely";
import type { Receipt, Roster } from "../../src/pages/assignments/api";
import type { Overview, Review, SavedColumn, Score } from "../../src/clients/class-client/model";
import { countedSubject, subjectsOf, textOn, withText, type Subject } from "../../src/pages/gradebook/comments";
import { HomeworkColumn } from "../../src/pages/gradebook/homework-column";
import { totalColumn } from "../../src/pages/gradebook/meeting-columns";
import { afterRelease } from "../../src/pages/gradebook/preview";
import { batchesOf, type Standing } from "../../src/pages/gradebook/release";
import { byStudent, savedColumn, totalOf } from "../../src/pages/gradebook/saved-columns";
import { Term } from "../../src/pages/gradebook/term";
import { changedParts, graderVersion } from "../../src/pages/grading/changes";
import { sha256 } from "../../src/pages/grading/sha256";
import { Turns } from "../../src/pages/grading/turns";
import { csvOf } from "../../src/pages/results/csv";
import { pollSection, type Poll } from "../../src/pages/results/room/polls";
import { tableOf } from "../../src/pages/results/rows";
import { feedbackOf } from "../../src/pages/student/feedback";

function same(what: string, got: unknown, want: unknown): void {
  if (JSON.stringify(got) !== JSON.stringify(want)) throw new Error(`${what}: got ${JSON.stringify(got)}, want ${JSON.stringify(want)}`);
}

function fail(what: string): never {
  throw new Error(`${what} is missing`);
}

let seed = 84;
function random(n: number): number {
  seed = (seed * 48271) % 2147483647;
  return seed % n;
}

const times = <T>(n: number, make: (i: number) => T): T[] => Array.from({ length: n }, (_, i) => make(i));

// The facts. Pairs of students share a name, and their IDs differ only in case. An answer is A (right), B (wrong), w (written) or "".
const students = times(300, (i) => ({ student: `${i % 2 ? "S" : "s"}${i >> 1}`, name: `Lee ${i >> 1}`, joined: i }));
const answers = times(28, () => students.map(() => (random(6) ? times(3, () => ["A", "B", "w", ""][random(4)] ?? "") : undefined)));
const work = times(12, () => students.map(() => (random(8) ? { points: random(11), late: random(9) === 0 } : undefined)));

/** The third poll is anonymous. Student i is participant i + 2. */
function columnsOf(given: readonly (string[] | undefined)[]): SavedColumn[] {
  const numbers = given.flatMap((own, i) => (own ? [i + 2] : [])), options = ["A", "B"];
  const polls = times(3, (q): Poll => {
    const votes = numbers.map((p) => ({ p, x: given[p - 2]?.[q] ?? "" })).filter(({ x }) => x);
    const counts = options.map((option) => votes.filter(({ x }) => x === option).length);
    return {
      question: { q, text: "?", options, free: true, is: "shown", counts, who: votes.map(({ p }) => p), right: "A" },
      results: q < 2 ? { q, named: true, answers: votes } : { q, written: [{ text: "ask Lee", count: 1 }] },
      occasion: { n: q, branch: 0, at: [0], present: new Set(numbers) },
    };
  });
  const { columns } = pollSection(polls, new Map(numbers.map((p) => [String(p), p])), true, () => Promise.resolve(""));
  const ids = Object.fromEntries(students.map(({ student }, i) => [i + 2, student]));
  return columns.map((column) => byStudent(savedColumn(column, numbers.map(String)), ids));
}

Object.assign(globalThis, { __BUILD__: "", __POOL_URL__: "data:text/javascript,export const poolOf = () => ({ keep })" });
/** The checks. The stricter ones take 2 points from a submission that had 10. */
let spec = "";

// The server. A submission's text, which is also its hash, is the points that it earns. All but the last homework is released.
const reviews = work.map((all, w): Record<string, Review> => Object.fromEntries(students.flatMap(({ student }, i) => {
  const points = all[i]?.points;
  const gradedWith = graderVersion(sha256(spec));
  return points !== undefined && w < 11 ? [[student, { released: { sha256: String(points), points, of: 10, at: 1, gradedWith } }]] : [];
})));
const about = { id: "c", created: 0, deletes: 9, now: 5 };
const overview = (): Overview => ({
  ...about, name: "", code: "", termEnds: 9, deletesMax: 9, open: false, students, requests: [],
  meetings: answers.map((given, m) => ({
    id: String(m), topics: [], started: 1, ended: 2, saved: true, present: students.filter((_, i) => given[i]).map((s) => s.student),
  })),
  homework: work.map((all, w) => ({
    id: String(w), work: "lab/x", title: "Lab", created: 0, due: 1, handedIn: 0, toReview: 0, revision: JSON.stringify([all, reviews[w]]),
  })),
});
const rosterOf = (w: number): Roster => ({
  ...about, id: String(w), course: "c", work: "lab/x", title: "Lab", page: "", due: 1, deletesMax: 9, locked: false, secret: "", specHash: sha256(spec),
  students: students.map((student, i) => {
    const own = work[w]?.[i], receipt: Receipt = { at: 1, attempt: 1, late: own?.late ?? false, sha256: String(own?.points), bytes: 1 };
    return own ? { ...student, [own.late ? "late" : "onTime"]: receipt } : student;
  }),
});

type Body = Record<"id" | "meeting" | "homework" | "student" | "sha256" | "comment", string> & { scores: Record<string, Score> };
const requests: string[] = [], sent: [string, number | null, string][] = [];
let refusesComments = false;

function serve(verb: string, { id, meeting, homework, student, sha256: hash, comment, scores }: Body): unknown {
  const stored = reviews[Number(homework)] ?? {};
  requests.push(verb);
  switch (verb) {
    case "overview": return overview();
    case "results": return { columns: columnsOf(answers[Number(meeting)] ?? []), participants: {} };
    case "roster": return rosterOf(Number(id));
    case "reviews": return stored;
    case "read": {
      const text = String(work[Number(id)]?.[students.findIndex((s) => s.student === student)]?.points);
      return { sha256: text, text };
    }
    case "comment":
      if (refusesComments) return { error: { code: "down", say: "Down." } };
      stored[student] = { ...stored[student], comments: withText(stored[student]?.comments ?? [], { sha256: hash }, comment) };
      return {};
    case "release":
      same("a release has at most 50 grades", Object.keys(scores).length <= 50, true);
      for (const [to, score] of Object.entries(scores)) {
        const comments = (stored[to]?.comments ?? []).map((c) => ({ ...c, released: c.text, at: 2 }));
        stored[to] = { comments, ...(score.sha256 && { released: { ...score, at: 2 } }) };
        sent.push([to, score.sha256 ? score.points : null, textOn(comments, score.sha256)]);
      }
      return {};
    default: return { spec };
  }
}

const keep = (): object => ({
  ask(request: string): Promise<object> {
    const points = Number(request.split("\n")[1]), caught = points === 10 && request.endsWith("stricter");
    const verdict = caught ? { status: "failed", added: "Added.", summary: "It must.", text: "It didn't." } : { status: "passed", text: "" };
    const results = [{ title: "check", worth: 10, line: 0, suggestions: [], replay: "", ...verdict }];
    return Promise.resolve({ done: true, points: caught ? 8 : points, stopped: "", results });
  },
  end: () => undefined,
});

Object.defineProperty(globalThis, "navigator", { value: { hardwareConcurrency: 4 } });
Object.assign(globalThis, {
  keep,
  document: { documentElement: { lang: "en" } },
  matchMedia: () => ({ matches: false }),
  fetch: (path: string, { body = "{}" }: { body?: string }) =>
    Promise.resolve(new Response(JSON.stringify(serve(path.split("/").at(-1) ?? "", JSON.parse(body) as Body)))),
});

let changed = (): void => undefined;
let term = new Term({ id: "c", key: "k" }, overview(), () => changed());

const graded = (): Promise<void> => new Promise((resolve) => {
  changed = () => {
    if (term.homework.flatMap((r) => r.standings()).every(({ student, grade }) => grade ?? !(student.onTime ?? student.late))) resolve();
  };
  changed();
});

async function releaseAll(): Promise<typeof sent> {
  await term.refresh();
  await graded();
  for (const record of term.homework) await record.release();
  return sent.splice(0);
}

function csv(hidden: boolean): string {
  const columns = [...term.meetings.map(totalColumn), ...term.homework.map((record) => new HomeworkColumn(record).summary(true).column)];
  const labels = new Map(students.map(({ student, name }) => [student, name]));
  const source = { names: [...labels.keys()], labels, columns, studentControls: () => undefined, close: () => undefined };
  return csvOf(tableOf(source, hidden ? (keys) => keys.map((_, i) => i) : undefined));
}

function checkCSV(): void {
  const [headings = [], ...rows] = csv(false).trim().split("\r\n").map((line) => line.split(","));
  same("rows", rows.map(([name]) => name), students.map(({ name }) => name));
  rows.forEach((row, i) => {
    const under = (name: string): string[] => row.filter((_, x) => headings[x]?.startsWith(`${name} (`));
    const named = answers.map((given) => given[i]?.slice(0, 2).filter((x) => x !== "w"));
    const own = work.map((all) => all[i]);
    same(`attendance of ${i}`, under("came"), named.map((xs) => (xs ? "1" : "")));
    same(`right answers of ${i}`, under("right"), named.map((xs) => (xs?.length ? String(xs.filter((x) => x === "A").length) : "")));
    same(`maximums of ${i}`, under("out of"), [...named.map((xs) => (xs?.length ? String(xs.length) : "")), ...own.map((w) => (w ? "10" : ""))]);
    same(`points of ${i}`, under("points"), own.map((w) => (w && !w.late ? String(w.points) : "")));
    same(`late points of ${i}`, under("late points"), own.map((w) => (w?.late ? String(w.points) : "")));
  });
}

await term.open();
await graded();
checkCSV();
same("the first release", await releaseAll(), students.flatMap(({ student }, i) => {
  const own = work[11]?.[i];
  return own ? [[student, own.points, ""]] : [];
}));
same("a repeated release", await releaseAll(), []);

// On another computer, a released term costs one request per meeting and two per assignment, and no grading.
requests.length = 0;
term = new Term(term.teacher, overview(), () => changed());
await term.open();
checkCSV();
same("requests to open", requests.splice(0).length, 28 + 2 * 12);
await term.refresh();
same("requests of a quiet poll", requests, ["overview"]);

// One student hands in again while the teacher comments on their work, one gets a comment, and one who handed in nothing gets a comment too.
const [first = []] = work, [record] = term.homework, idOf = (i: number): string => students[i]?.student ?? "";
const [redone = 0, praised = 0] = first.flatMap((own, i) => (own && own.points < 10 ? [i] : [])), missing = first.lastIndexOf(undefined);
const standingOf = (id: string): Standing => record?.standings().find(({ student }) => student.student === id) ?? fail(id);
const counted = (id: string): Subject => countedSubject(standingOf(id).student), wasReading = counted(idOf(redone));
first[redone] = { points: 10, late: false };
refusesComments = true;
record?.drafts.type(idOf(redone), wasReading, "You never retry");
record?.drafts.type(idOf(praised), counted(idOf(praised)), "=Good work Lee");
record?.drafts.type(idOf(missing), counted(idOf(missing)), "See me");
same("a release without its comments", await releaseAll(), []);
same("its problem", record?.problem, "A comment isn’t saved yet. Down.");
refusesComments = false;

/** The points, the comment beside them, and the other comments. */
function previewOf(id: string): unknown[] {
  const { grade, comment, otherComments } = feedbackOf(afterRelease(record?.homework ?? fail("the homework"), standingOf(id), 5));
  return [grade?.points, comment, otherComments.map(({ text }) => text)];
}
same("the previews", [redone, praised, missing].map((i) => previewOf(idOf(i))),
  [[10, null, ["You never retry"]], [first[praised]?.points, "=Good work Lee", []], [null, null, ["See me"]]]);
const { student: resubmitter, comments: earlier } = standingOf(idOf(redone));
same("what the teacher can comment on", subjectsOf(resubmitter, earlier, wasReading).map((s) => s.sha256), ["10", wasReading.sha256]);
same("a release of changes", await releaseAll(),
  [[idOf(redone), 10, ""], [idOf(praised), first[praised]?.points, "=Good work Lee"], [idOf(missing), null, "See me"]]);
same("a release after that", await releaseAll(), []);
checkCSV();
same("a comment stays text", csv(false).includes(",'=Good work Lee,"), true);
same("comments in the file", ["See me", "You never retry"].map((text) => csv(false).includes(text)), [true, false]);
const storedZero = { sha256: "", points: 0, of: 8, at: 1 };
same("a zero that only delivered a comment", feedbackOf({ id: "", work: "", title: "", created: 0, due: 1, grade: storedZero }).grade, undefined);
same("a name while names are hidden", csv(true).includes("Lee"), false);

// After an upgrade, released grades stay, and the teacher is offered those that differ. Older releases stored no gradedWith.
spec = "stricter";
const perfect = first.flatMap((own, i) => (own?.points === 10 ? [idOf(i)] : [])), [accepted = "", kept = ""] = perfect;
const passing = { title: "check", passed: true, points: 10, of: 10, text: "" };
Object.assign(reviews[0] ?? {}, { [accepted]: { released: { sha256: "10", points: 10, of: 10, at: 1, parts: [passing] } } });
term = new Term(term.teacher, overview(), () => changed());
await term.open();
await new Promise<void>((resolve) => {
  changed = () => {
    if (term.homework.every((r) => r.regrades().pending === 0)) resolve();
  };
  changed();
});
const [upgraded] = term.homework, offered = (): string[] => upgraded?.regrades().changed.map(({ student }) => student.student) ?? [];
const [regrade] = upgraded?.regrades().changed ?? [];
if (!upgraded || !regrade) throw new Error("no regrade is offered");
same("the regrades", offered(), perfect);
same("a reason", changedParts(regrade.released, regrade.grade), [{ heading: "check: 10 → 0.", reason: "Added. It must. It didn't." }]);
same("the notice", new HomeworkColumn(upgraded).summary(true).problem?.startsWith(`${perfect.length} released grades would`), true);
checkCSV();
upgraded.drafts.type(kept, { sha256: "10" }, "Fine");
same("a release after an upgrade", await releaseAll(), [[kept, 10, "Fine"]]);
await term.refresh();
same("the regrades after a comment", offered(), perfect);
await upgraded.release([regrade]);
same("a released regrade", sent.splice(0), [[accepted, 8, ""]]);
await term.refresh();
same("the other regrades", offered(), perfect.slice(1));

const turns = new Turns(() => 1), order: string[] = [];
await Promise.all(["running", "background", "new"].map((name) =>
  turns.take(false, () => Promise.resolve(order.push(name)), () => name === "background")));
same("new work goes before regrades", order, ["running", "new", "background"]);

const [written, , anonymous] = columnsOf([["w", "", "A"], ["", "", "B"], ["", "", "B"]]);
same("an anonymous poll", [anonymous?.cells, anonymous?.summary], [{}, "1 of 4 answers correct · A: 1 · B: 2"]);
same("an unshown answer", written?.cells, { s0: { verdict: "none", text: "Written, not shown", values: ["w", null] } });
same("an unchecked claim", written && totalOf([{ ...written, cells: { s0: { verdict: "unknown", text: "", values: [] } } }], "s0"),
  { right: 0, of: 1, unchecked: true });

// Large grades are split into requests, and cut down only if one is too large by itself.
const large = batchesOf(rosterOf(0).students.filter((s) => s.onTime).slice(0, 20).map((student, i) => {
  const part = { title: "", passed: false, points: 0, of: 1, text: "é".repeat(i ? 1 : 200_000), replay: "r".repeat(90_000) };
  return { student, grade: { points: 0, of: 1, note: "", parts: [part] }, comments: [], review: undefined };
}));
const bytes = (value: unknown): number => new Blob([JSON.stringify(value)]).size, scores = large.flatMap((batch) => Object.values(batch));
same("within the limits", [large.every((batch) => bytes(batch) < 500_000), scores.every((score) => bytes(score) < 120 << 10)], [true, true]);
same("replays", scores.map(({ replay }) => replay !== undefined), times(20, (i) => i > 0));

// The picker has the whole roster, with the likely matches first.
const roster = ["Ana Lima", "Ana Lima", "Ana Souza", "Chloé O’Brien", "Łukasz Søren", "Benjamin Okafor", "李雷", ...times(492, (i) => `Pupil ${i}`)]
  .map((name, i) => ({ student: String(i), name, joined: i, devices: [String(7000 + i)] }));
const offeredFor = (name: string, student = ""): Candidate[] => candidatesFor({ student, name, joined: 0 }, roster);
const ids = (found: readonly Candidate[]): number[] => found.map(({ student }) => Number(student.student));
for (const [typed, want] of Object.entries({
  "Lima, Ana": [0, 1, 2], "souza ANA": [2, 0, 1], "Ana S.": [2, 0, 1], "AnaLima": [0, 1, 2], "Chloe": [3], "obrien": [3], "Soren Lukasz": [4],
  "Ben Okafur": [5], "李 雷": [6], "Zed": [], "?": [],
})) {
  const all = offeredFor(typed);
  same(`the students offered for ${typed}`, [all.length, all.filter(({ likely }) => likely).length, ids(all.slice(0, want.length))], [499, want.length, want]);
}
same("those offered for a student", ids(offeredFor("Ana Lima", "0").slice(0, 2)), [1, 2]);
same("searches", ["chloe", "lima an", "7001", "雷", "nobody"].map((query) => ids(search(offeredFor("Zed"), query))), [[3], [0, 1], [1], [6], []]);
console.log("checked");
