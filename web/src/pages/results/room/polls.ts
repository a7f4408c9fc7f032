// A column for each poll. An anonymous poll shows only who answered, and its totals.

import { h } from "../../../base/dom/dom";
import type { Question } from "../../../clients/room-client/model";
import type { PollResults } from "../../../assembly/room/records";
import * as Say from "../../../base/words/room-results";
import { Words } from "../../../base/words/room-results";
import { buttons, checks, detail, later, part, replayLink } from "../detail";
import type { Cell } from "../model";
import { missing, type RoomColumn, type Section, type Students } from "./columns";
import type { Occasion } from "./history";

export interface Poll {
  readonly question: Question;
  /** The options that the teacher offered. Once a poll is counted, the question's options may include written answers. */
  readonly offered: readonly string[];
  readonly results: PollResults;
  readonly occasion: Occasion;
}

/** How many gave each answer. It is empty for an anonymous poll that isn't counted yet. */
function totalsOf({ question: { options, counts }, offered, results }: Poll, students: Students): Map<string, number> {
  if (!results.named) {
    const written = (results.written ?? []).map(({ text, count }) => [text, count] as const);
    return new Map([...(counts ?? []).map((n, i) => [options[i] ?? "", n] as const), ...written]);
  }
  const totals = new Map(offered.map((option) => [option, 0])), listed = new Set(students.values());
  for (const { p, x } of results.answers ?? []) if (listed.has(p)) totals.set(x, (totals.get(x) ?? 0) + 1);
  return totals;
}

/** The correct answer, if the teacher has revealed one. */
const rightOf = ({ question: { right, options }, offered }: Poll): string | undefined => [...offered, ...options].find((option) => option === right);

/** Whether the class can see an answer: it is an option, or a written answer that the teacher has shown. */
const isPublic = ({ question, offered }: Poll, answer: string): boolean => [...offered, ...question.options].some((option) => option.toLowerCase() === answer.toLowerCase());

function verdictOf(poll: Poll, answer: string): Cell["verdict"] {
  const right = rightOf(poll);
  // Only the teacher can tell whether a written answer is correct.
  return answer === right ? "right" : right !== undefined && poll.offered.includes(answer) ? "wrong" : "none";
}

function pollColumn(poll: Poll, students: Students, ended: boolean, link: (poll: Occasion) => Promise<string>): RoomColumn {
  const { question: { q, text, is, who, why }, results: { named = false, answers = [] }, occasion } = poll;
  const right = rightOf(poll), totals = totalsOf(poll, students), kind = Say.poll(q, named);
  const byStudent = new Map<number, string>(named ? answers.map(({ p, x }) => [p, x]) : who.map((p) => [p, Words.answered]));
  const answered = [...students.values()].filter((p) => byStudent.has(p)).length, uncounted = ended ? Words.notCounted : Words.stillOpen;
  const unknown = !named && is !== "shown";
  const count = right === undefined ? answered : (totals.get(right) ?? 0);
  // An anonymous poll's totals still have the votes of students who were removed since.
  const of = Math.max(students.size, named || right === undefined ? 0 : who.length);
  const revision = JSON.stringify([is, right, poll.question.options, ...totals]);

  const panel = (name: string, answer: string, verdict: Cell["verdict"], projected: boolean): HTMLElement =>
    detail(kind, name, [text, !named && Words.anonymous, is === "open" && !ended && Words.canChange],
      named && part(Words.answer, "", checks([{ verdict, text: answer }]),
        verdict !== "right" && right !== undefined && h("p", {}, Say.correctAnswer(right)), why && h("p", { class: "dim" }, why)),
      part(Words.totals, "",
        checks([...totals].filter(([option]) => !projected || isPublic(poll, option)).map(([option, n]) => ({ verdict: option === right ? "right" : "none", text: option, aside: String(n) }))),
        later(link(occasion).then((href) => buttons(replayLink(Words.openRun, href))))));

  return {
    id: `poll ${q}`, n: occasion.n, kind, title: text, share: count / of,
    counts: named && right !== undefined, blank: Words.noAnswer,
    ...(!named && { tally: [...totals].filter(([option]) => poll.offered.includes(option)) }),
    summary: unknown ? uncounted : (right === undefined ? Say.answeredBy : Say.correct)(count, of),
    headings: [Say.pollHeading(q, text), ...(named && right !== undefined ? [Say.pollCorrectHeading(q)] : [])],
    cell(name, projected = false) {
      const p = students.get(name), answer = byStudent.get(p ?? 0);
      if (answer === undefined) return missing(occasion, p, unknown ? uncounted : Words.noAnswer);
      const verdict = named ? verdictOf(poll, answer) : "none", visible = named && projected && !isPublic(poll, answer) ? Words.withheld : answer;
      return { verdict, text: visible, revision, values: [answer, verdict === "none" ? undefined : Number(verdict === "right")], detail: (shown) => panel(shown, visible, verdict, projected) };
    },
  };
}

/** Names the poll with the smallest share of correct answers, and its most popular wrong option. A written answer is never quoted. */
function headlineOf(polls: readonly Poll[], students: Students): Pick<Section, "headline" | "about"> {
  const graded = polls.flatMap((poll) => {
    const totals = totalsOf(poll, students), right = rightOf(poll), all = [...totals.values()].reduce((a, b) => a + b, 0);
    const [mistake] = [...totals].filter(([option, n]) => n > 0 && verdictOf(poll, option) === "wrong").sort((a, b) => b[1] - a[1]);
    return right !== undefined && all > 0 ? [{ poll, mistake, share: (totals.get(right) ?? 0) / all }] : [];
  });
  const [worst] = graded.filter(({ mistake }) => mistake).sort((a, b) => a.share - b.share);
  if (!worst?.mistake) return { headline: graded.length > 0 && graded.every(({ share }) => share === 1) ? Words.allCorrect : undefined };
  const [option, n] = worst.mistake;
  return { headline: (graded.length > 1 ? Say.hardest : Say.commonMistake)(worst.poll.question.q, n, option), about: worst.poll.occasion };
}

export function pollSection(polls: readonly Poll[], students: Students, ended: boolean, link: (poll: Occasion) => Promise<string>): Section {
  const open = ended ? 0 : polls.filter(({ question }) => question.is !== "shown").length;
  return { columns: polls.map((poll) => pollColumn(poll, students, ended, link)), ...headlineOf(polls, students), incomplete: open ? Say.pollsOpen(open) : undefined };
}
