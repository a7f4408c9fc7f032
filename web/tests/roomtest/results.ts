// Prints what the results page makes of a source: its rows, aliases and CSV file, and the columns of a room.

import type { Deal, RoundView } from "../../src/base/bridge/schema";
import { numbering } from "../../src/pages/results/aliases";
import { csvOf } from "../../src/pages/results/csv";
import type { Cell, Source } from "../../src/pages/results/model";
import { challengeSection } from "../../src/pages/results/room/challenges";
import type { Occasion, Play } from "../../src/pages/results/room/history";
import { pollSection, type Poll } from "../../src/pages/results/room/polls";
import { roundSection } from "../../src/pages/results/room/rounds";
import type { Section } from "../../src/pages/results/room/columns";
import { headlineOf } from "../../src/pages/results/room/scores";
import { tableOf } from "../../src/pages/results/rows";

const stored = new Map<string, string>();
Object.defineProperty(globalThis, "localStorage", { value: { getItem: (k: string) => stored.get(k) ?? null, setItem: (k: string, v: string) => stored.set(k, v) } });

const unused = (): never => {
  throw new Error("only a page calls this");
};

function source(heading: string, work: Readonly<Record<string, string | number | undefined>>): Source {
  const cell = (name: string): Cell | string => (work[name] === undefined ? "missing" : { verdict: "none", text: "", values: [work[name]], detail: unused });
  return { names: Object.keys(work), columns: [{ id: "c", kind: "", title: "", summary: "", share: 0, headings: [heading], cell }], studentControls: unused, close: unused };
}

const file = csvOf(tableOf(source("Poll", { "Zed": undefined, "Éva": 7.5, "Jo Ann": "a", "JoAnn": "b", "Bo": -1, "Ann Lee": 0 })));

const names = Array.from({ length: 40 }, (_, i) => `Name ${i + 10}`);
function aliases(all: readonly string[]): string[] {
  const only = source("", Object.fromEntries(all.map((name) => [name, 1])));
  return tableOf(only, numbering("room")).rows.map((row) => `${row.shown}=${row.key}`);
}
const aliasesAtFirst = aliases(names), aliasesAfterReload = aliases(["Aaron", ...names.slice().reverse()]);

// Cy was never in the room.
const students = new Map([["Ana", 2], ["Ben", 3], ["Cy", 4]]), occasion: Occasion = { n: 1, branch: 0, at: [0], present: new Set([2, 3]) };

const print = ({ columns, incomplete }: Section, projected = false): string[] => [
  ...columns.map((column) => [column.summary, ...[...students.keys()].map((name) => {
    const cell = column.cell(name, projected);
    return typeof cell === "string" ? cell : `${cell.verdict} ${cell.text} ${JSON.stringify(cell.values)}`;
  })].join(" | ")),
  [headlineOf(columns.map(({ sheet }) => sheet))?.text, incomplete].join(" | "),
];

const poll = (q: number, counts: number[], who: number[], results: Omit<Poll["results"], "q">): Poll =>
  ({ question: { q, text: "?", options: ["A", "B"], free: true, is: "shown", counts, who, right: "A" }, results: { q, ...results }, occasion });
const polls = pollSection([
  poll(1, [1, 0], [2, 3], { named: true, answers: [{ p: 2, x: "A" }, { p: 3, x: "ask Ana" }] }),
  poll(2, [0, 1], [2], {}),
], students, false, unused);

const challenges = challengeSection([{ c: 1, goal: "violated", occasion }], students, {
  all: [2, 3].map((p) => ({ c: 1, p, goal: true, tries: 2 })), holds: ({ p }) => (p === 2 ? undefined : false), text: unused, link: unused,
});

/** Seat 0 answers each take with one option. "bad" is blamed, and "wait" leaves the round unfinished. */
const play = (seats: readonly number[], ...options: string[]): Play => ({
  table: 1,
  takes: options.map((option, of) => ({
    of, shift: 0, members: seats.map((p, seat) => ({ p, seat, name: "", away: false })),
    deal: { protocol: "toy", round: 0, seed: 0, players: seats.map((_, seat) => ({ seat, after: 0 })), answers: option ? [{ q: 0, option }] : [] },
  })),
});
function view({ answers }: Deal, seat: number): RoundView {
  const head = answers[0]?.option, nodes = [{ messages: [{ kind: "choice", head, times: 1 }] }, { messages: [] }];
  return (head === "wait" ? { node: nodes[seat] } : { debrief: { nodes, steps: [{ seat: 0, kind: head === "bad" ? "blamed" : "safe" }] } }) as unknown as RoundView;
}
const seats = ["n1", "n2"].map((name) => ({ node: name, name, role: "", job: "" }));
const rounds = roundSection([play([2, 3], "wait", "bad", "good"), play([3, 2], "good"), play([4], ""), play([4], "wait")], students, {
  roleplay: (protocol) => ({ protocol, title: "Toy", guarantee: "", seats, rounds: [{ title: "First", intro: "" }] }), view, link: unused,
});

console.log(JSON.stringify({ file, aliasesAtFirst, aliasesAfterReload, stored: [...stored.values()].join(), room: [polls, challenges, rounds].flatMap((s) => print(s)), projected: print(polls, true) }));
