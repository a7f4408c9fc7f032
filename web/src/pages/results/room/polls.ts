// A column for each poll. An anonymous poll shows only who answered, and its totals.

import { h } from "../../../base/dom/dom";
import type { Scoring } from "../../../clients/class-client/model";
import type { Question } from "../../../clients/room-client/model";
import { asOption, offeredBy, outcomeOf, rightOf } from "../../../clients/room-client/poll-outcome";
import type { PollResults } from "../../../assembly/room/records";
import * as Say from "../../../base/words/room-results";
import { Words } from "../../../base/words/room-results";
import { buttons, checks, detail, later, part, replayLink } from "../detail";
import type { Cell } from "../model";
import { missing, scored, type RoomColumn, type Section, type Students } from "./columns";
import type { Occasion } from "./history";

export interface Poll {
  readonly question: Question;
  readonly results: PollResults;
  readonly occasion: Occasion;
}

/** How many gave each answer. It is empty for an anonymous poll that isn't counted yet. */
function totalsOf({ question, results }: Poll, voters: ReadonlySet<number | undefined>): Map<string, number> {
  if (!results.named) {
    const written = (results.written ?? []).map(({ text, count }) => [text, count] as const);
    return new Map([...(question.counts ?? []).map((n, i) => [question.options[i] ?? "", n] as const), ...written]);
  }
  const totals = new Map(offeredBy(question).map((option) => [option, 0]));
  for (const { p, x } of results.answers ?? []) if (voters.has(p)) totals.set(x, (totals.get(x) ?? 0) + 1);
  return totals;
}

/** Whether the class can see an answer: it is an option, or a written answer that the teacher has shown. */
const isPublic = (question: Question, answer: string): boolean => [...offeredBy(question), ...question.options].includes(asOption(question, answer));

function scoringOf({ question, results: { named } }: Poll, totals: ReadonlyMap<string, number>): Scoring {
  const scoring: Scoring = { of: "poll", number: question.q, marked: rightOf(question) !== undefined };
  if (named) return scoring;
  const votes = [...totals].map(([answer, count]) => ({ verdict: outcomeOf(question, answer), option: offeredBy(question).includes(answer) ? answer : "", count }));
  return { ...scoring, anonymous: true, votes };
}

function pollColumn(poll: Poll, students: Students, ended: boolean, link: (poll: Occasion) => Promise<string>): RoomColumn {
  const { question, results: { named = false, answers = [] }, occasion } = poll, { q, text, is, who, why } = question;
  const right = rightOf(question), totals = totalsOf(poll, new Set(students.values())), kind = Say.poll(q, named);
  const byStudent = new Map<number, string>(named ? answers.map(({ p, x }) => [p, x]) : who.map((p) => [p, Words.answered]));
  const uncounted = ended ? Words.notCounted : Words.stillOpen, unknown = !named && is !== "shown";
  const revision = JSON.stringify([is, right, question.options, ...totals]);

  const panel = (name: string, answer: string, verdict: Cell["verdict"], projected: boolean, among: readonly string[] | undefined): HTMLElement => {
    const listed = [...(among ? totalsOf(poll, new Set(among.map((voter) => students.get(voter)))) : totals)].filter(([option]) => !projected || isPublic(question, option));
    return detail(kind, name, [text, !named && Words.anonymous, is === "open" && !ended && Words.canChange],
      named && part(Words.answer, "", checks([{ verdict, text: answer }]),
        verdict !== "right" && right !== undefined && h("p", {}, Say.correctAnswer(right)), why && h("p", { class: "dim" }, why)),
      part(Words.totals, "",
        checks(listed.map(([option, n]) => ({ verdict: option === right ? "right" : "none", text: option, aside: String(n) }))),
        later(link(occasion).then((href) => buttons(replayLink(Words.openRun, href))))));
  };

  const column = scored({
    id: `poll ${q}`, n: occasion.n, kind, title: text, counts: named && right !== undefined, blank: Words.noAnswer,
    headings: [Say.pollHeading(q, text), ...(named && right !== undefined ? [Say.pollCorrectHeading(q)] : [])],
    cell(name, projected = false, among) {
      const p = students.get(name), answer = byStudent.get(p ?? 0);
      if (answer === undefined) return missing(occasion, p, unknown ? uncounted : Words.noAnswer);
      const verdict = named ? outcomeOf(question, answer) : "none", visible = named && projected && !isPublic(question, answer) ? Words.withheld : answer;
      return { verdict, text: visible, revision, values: [answer, verdict === "none" ? undefined : Number(verdict === "right")], detail: (shown) => panel(shown, visible, verdict, projected, among) };
    },
  }, scoringOf(poll, totals), students);
  return unknown ? { ...column, summary: uncounted } : column;
}

export function pollSection(polls: readonly Poll[], students: Students, ended: boolean, link: (poll: Occasion) => Promise<string>): Section {
  const open = ended ? 0 : polls.filter(({ question }) => question.is !== "shown").length;
  return { columns: polls.map((poll) => pollColumn(poll, students, ended, link)), incomplete: open ? Say.pollsOpen(open) : undefined };
}
