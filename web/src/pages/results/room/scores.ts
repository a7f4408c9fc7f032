// The record of a poll, challenge or round, and the summaries and the headline that follow from it. A room's results and a class's saved
// meetings both come through here, so neither can disagree with its cells.

import { best, type Attempt, type Attempts } from "../../../base/attempts";
import type { SavedCell, Scoring } from "../../../clients/class-client/model";
import * as Say from "../../../base/words/room-results";
import { Words } from "../../../base/words/room-results";

/** What scoring needs of a cell. Its text must be fit for a projector. */
export type Mark = Pick<SavedCell, "verdict" | "text" | "actions" | "round">;

export interface Sheet<M extends Mark = Mark> {
  readonly scoring: Scoring;
  readonly title: string;
  /** How many students it is out of. */
  readonly students: number;
  readonly attempts: Attempts<Attempt & { readonly cell: M }>;
}

/**
 * cells has each student's cell from each of their devices, in the order in which those entered. Anyone may retry a challenge, but a
 * second device must not give a second vote, or a second first play of a round.
 */
export function sheetOf<M extends Mark>(scoring: Scoring, title: string, students: number, cells: Iterable<readonly [string, readonly M[]]>): Sheet<M> {
  const attemptOf = (cell: M) => ({ own: true, outcome: cell.verdict, actions: cell.actions, cell });
  const attempts = new Map([...cells].map(([student, own]) => [student, (scoring.of === "challenge" ? own : own.slice(0, 1)).map(attemptOf)]));
  return { scoring, title, students, attempts };
}

/** The cell that counts, by student. */
export const countedCells = <M extends Mark>({ attempts }: Sheet<M>): Map<string, M> =>
  new Map([...attempts].flatMap(([student, own]) => {
    const cell = best(own)?.cell;
    return cell ? [[student, cell] as const] : [];
  }));

/** An anonymous poll has a mark for each vote, because its votes can't be matched to students. */
function marksOf(sheet: Sheet): Mark[] {
  const { anonymous, votes = [] } = sheet.scoring;
  return anonymous ? votes.flatMap(({ verdict, option, count }) => Array<Mark>(count).fill({ verdict, text: option })) : [...countedCells(sheet).values()];
}

const count = (marks: readonly Mark[], verdict: Mark["verdict"]): number => marks.filter((mark) => mark.verdict === verdict).length;

export interface Summary {
  readonly summary: string;
  readonly share: number;
}

export function summaryOf(sheet: Sheet): Summary {
  const { scoring: { of, marked, anonymous }, students } = sheet, marks = marksOf(sheet), right = count(marks, "right");
  const fraction = (say: (n: number, of: number) => string, n: number, all: number): Summary => ({ summary: say(n, all), share: Math.min(n / Math.max(all, 1), 1) });
  if (of === "challenge") return fraction(Say.solvedBy, right, students);
  if (of === "round") {
    // A round that is unfinished, perhaps because the teacher cut it short, counts neither for nor against anyone.
    const finished = marks.filter(({ round }) => round !== "unfinished").length;
    return finished > 0 ? fraction(Say.playedSafely, right, finished) : { summary: Words.unfinished, share: 0 };
  }
  if (!marked) return fraction(anonymous ? Say.answers : Say.answeredBy, marks.length, students);
  return anonymous ? fraction(Say.correctAnswers, right, marks.length) : fraction(Say.correct, right, students);
}

/** A sentence that names no student, and quotes no written answer. */
export interface Headline {
  readonly text: string;
  /** The number of the poll whose mistake it is about. */
  readonly poll?: number;
}

/** Names the poll with the smallest share of correct answers, and its most popular wrong option. */
function mistakeHeadline(polls: readonly Sheet[]): Headline | undefined {
  const graded = polls.filter((poll) => poll.scoring.marked && marksOf(poll).length > 0);
  const [worst] = graded.filter((poll) => count(marksOf(poll), "wrong") > 0).sort((a, b) => summaryOf(a).share - summaryOf(b).share);
  if (!worst) return undefined;
  const totals = new Map<string, number>(), { number, anonymous } = worst.scoring;
  for (const { verdict, text } of marksOf(worst)) if (verdict === "wrong") totals.set(text, (totals.get(text) ?? 0) + 1);
  const [option = "", n = 0] = [...totals].sort(([a, m], [b, k]) => k - m || a.localeCompare(b))[0] ?? [];
  const mistake = (anonymous ? Say.votesFor : Say.chose)(n, option);
  return { text: (graded.length > 1 ? Say.hardest : Say.commonMistake)(number, mistake), poll: number };
}

function harmHeadline(rounds: readonly Sheet[]): Headline | undefined {
  const harm = (sheet: Sheet): number => marksOf(sheet).filter(({ round }) => round === "harmful").length;
  const [worst] = rounds.filter((sheet) => harm(sheet) > 0).sort((a, b) => harm(b) - harm(a));
  return worst && { text: Say.harmHeadline(worst.title, harm(worst)) };
}

function solvedHeadline(challenges: readonly Sheet[]): Headline | undefined {
  const last = challenges.at(-1);
  return last?.students ? { text: Say.solvedHeadline(last.scoring.number, count(marksOf(last), "right"), last.students) } : undefined;
}

/** For polls without a wrong option. An answer that is missing, written or to an unmarked poll is not a correct one. */
function correctHeadline(polls: readonly Sheet[]): Headline | undefined {
  const answered = polls.filter((poll) => marksOf(poll).length > 0);
  const [worst] = polls.filter(({ scoring }) => scoring.marked).sort((a, b) => summaryOf(a).share - summaryOf(b).share);
  if (!worst || answered.length === 0) return undefined;
  const { summary, share } = summaryOf(worst), flawless = share === 1 && answered.every(({ scoring }) => scoring.marked);
  return { text: flawless ? Words.allCorrect : Say.pollResult(worst.scoring.number, summary) };
}

/** The most notable result. */
export function headlineOf(sheets: readonly Sheet[]): Headline | undefined {
  const all = (of: Scoring["of"]): Sheet[] => sheets.filter(({ scoring }) => scoring.of === of);
  return mistakeHeadline(all("poll")) ?? harmHeadline(all("round")) ?? solvedHeadline(all("challenge")) ?? correctHeadline(all("poll"));
}
