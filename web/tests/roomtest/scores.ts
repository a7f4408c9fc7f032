// Takes a meeting's polls and challenges from its room to the gradebook, and checks what follows from the cells as the roster changes.

import type { SavedColumn } from "../../src/clients/class-client/model";
import type { Question } from "../../src/clients/room-client/model";
import { outcomeOf } from "../../src/clients/room-client/poll-outcome";
import type { AttemptResult } from "../../src/assembly/room/records";
import { byStudent, savedColumn, scoresOf, totalOf } from "../../src/pages/gradebook/saved-columns";
import { challengeSection } from "../../src/pages/results/room/challenges";
import type { Section } from "../../src/pages/results/room/columns";
import type { Occasion } from "../../src/pages/results/room/history";
import { pollSection } from "../../src/pages/results/room/polls";

function same(what: string, got: unknown, want: unknown): void {
  if (JSON.stringify(got) !== JSON.stringify(want)) throw new Error(`${what}: got ${JSON.stringify(got)}, want ${JSON.stringify(want)}`);
}

const unused = (): never => {
  throw new Error("only a page calls this");
};

const numbers = [2, 3, 4, 5], devices = new Map(numbers.map((p) => [String(p), p])), options = ["A", "B"];
const occasion: Occasion = { n: 1, branch: 0, at: [0], present: new Set(numbers) };
const saved = ({ columns }: Section): SavedColumn[] => columns.map((column) => savedColumn(column, [...devices.keys()]));

/** Each poll is a letter for each device: an option, w for a written answer, or - for none. "=A" marks A as correct. */
const polls = (...all: string[]): SavedColumn[] => saved(pollSection(all.map((poll, i) => {
  const [votes = "", right] = poll.split("="), answers = numbers.map((p) => ({ p, x: votes[p - 2] ?? "-" })).filter(({ x }) => x !== "-");
  const question: Question = { q: i + 1, text: "?", options, free: true, is: "shown", who: answers.map(({ p }) => p), ...(right && { right }) };
  return { question, results: { q: i + 1, named: true, answers }, occasion };
}), devices, true, unused));

/** roster has a letter for the student of each device, or - if they were removed. */
function gradebook(columns: readonly SavedColumn[], roster = "abcd"): ReturnType<typeof scoresOf> {
  const students = Object.fromEntries(numbers.map((p) => [p, roster.charAt(p - 2)] as const).filter(([, student]) => student !== "-"));
  return scoresOf(columns.map((column) => byStudent(column, students)), { present: [...new Set(Object.values(students))], headline: "As saved." });
}

function said(columns: readonly SavedColumn[], roster?: string): unknown[] {
  const scores = gradebook(columns, roster);
  return [...scores.columns.map(({ summary, share }) => `${summary}, ${Math.round(share * 100)}%`), scores.headline?.text];
}

same("a missing second vote", said(polls("BBBB", "AAA-=A")), ["4 of 4 answered, 100%", "3 of 4 correct, 75%", "Poll 2: 3 of 4 correct."]);
same("wrong first votes", said(polls("BBBB", "AAAA=A")).at(-1), "Poll 2: 4 of 4 correct.");
same("a written answer", said(polls("AAAw=A")).at(-1), "Poll 1: 3 of 4 correct.");
same("only correct answers", said(polls("AAAA=A", "BBBB=B")).at(-1), "Every answer to the polls was correct.");

const asked = polls("AAB-", "ABBA=A"), mistake = (n: string): string => `Poll 2’s most common mistake: ${n} chose “B”.`;
same("before a merge", said(asked), ["3 of 4 answered, 75%", "2 of 4 correct, 50%", mistake("2 students")]);
same("after a merge", said(asked, "abbd"), ["2 of 3 answered, 67%", "2 of 3 correct, 67%", mistake("1 student")]);
same("a second vote gives no better chance", totalOf(gradebook(asked, "abcc").columns, "c"), { right: 0, of: 1, unchecked: false });
same("after removals", said(asked, "a--d"), ["1 of 2 answered, 50%", "2 of 2 correct, 100%", "Poll 2: 2 of 2 correct."]);

const stored = asked.map((column) => JSON.parse(JSON.stringify({ ...column, scoring: undefined })) as SavedColumn);
same("a meeting that was saved without scoring", said(stored, "abbd"), ["3 of 4 answered, 75%", "2 of 4 correct, 50%", "As saved."]);

// A claim is true if its digest says so. Device 3 solved the challenge and started over, and device 5 later made a shorter, false claim.
const attempts: AttemptResult[] = [
  { c: 1, p: 2, acts: 1, tries: 1, digest: "miss" },
  { c: 1, p: 3, tries: 2, digest: "empty", solutions: [{ acts: 3, try: 1, digest: "true" }] },
  { c: 1, p: 4, acts: 2, goal: true, tries: 3, digest: "true" },
  { c: 1, p: 5, acts: 1, goal: true, tries: 5, digest: "false", solutions: [{ acts: 2, try: 4, digest: "true" }] },
];
const challenge = saved(challengeSection([{ c: 1, goal: "violated", occasion }], devices, { all: attempts, holds: ({ digest }) => digest === "true", text: unused, link: unused }));
const values = (roster: string): unknown[] => Object.values(gradebook(challenge, roster).columns[0]?.cells ?? {}).map((cell) => cell.values);
same("solutions and their tries", values("abcd"), [[0, 1], [1, 1], [1, 3], [1, 4]]);
same("a solution from the second device", values("aacd"), [[1, 1], [1, 3], [1, 4]]);
same("the shorter of two solutions", values("abbd"), [[0, 1], [1, 3], [1, 4]]);
same("a challenge after a merge", said(challenge, "aacd"), ["3 of 3 solved, 100%", "3 of 3 students solved challenge 1."]);

const withShownAnswer = { options: [...options, "Both"], offered: options, right: "A" };
same("what a student's page says", ["A", "a", "B", "Both", "Neither"].map((x) => outcomeOf(withShownAnswer, x)), ["right", "right", "wrong", "none", "none"]);
same("a written answer that is marked", ["both", "A"].map((x) => outcomeOf({ ...withShownAnswer, right: "Both" }, x)), ["right", "wrong"]);
