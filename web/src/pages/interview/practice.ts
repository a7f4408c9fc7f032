// A practice session: six interview questions, one per topic, in 45 minutes. It is stored in the browser under ql-practice and never sent
// anywhere.

import { thisBrowser, type Browser } from "../../base/drafts/browser";
import { LessonAnswers, previousSentence, sentence } from "../lesson/answers";
import { AttemptRecord } from "../lesson/record";
import { Notes, progress, read, write } from "../page/kept";
import { isAnswered, resultOf, type QuestionResult } from "./result";

const storageKey = "ql-practice";
export const minutesMax = 45;
const minuteMs = 60_000;

/** The storage name of a question's notes. */
export const notesName = (question: string): string => `interview/${question}`;

const answersTo = (question: string, browser: Browser): LessonAnswers => new LessonAnswers(new AttemptRecord(new Notes(notesName(question), browser)));

export interface Practice {
  /** The question IDs, in the order in which they are asked. */
  readonly questions: readonly string[];
  /** How many questions the reader has moved past. */
  readonly at: number;
  /** When the session started and ended, in Unix ms. */
  readonly began: number;
  readonly ended?: number | undefined;
  /** By question, as they stood when the session ended. */
  readonly results?: Readonly<Record<string, QuestionResult>> | undefined;
  /** The reader has hidden the timer. */
  readonly timeless?: boolean | undefined;
}

/** The current session, or the most recent one. */
export function practice(browser = thisBrowser): Practice | undefined {
  const p = read<Practice>(storageKey, browser);
  const valid = Array.isArray(p.questions) && p.questions.every((q) => typeof q === "string") && typeof p.began === "number" && typeof p.at === "number";
  if (!valid) return undefined;
  if (!p.ended || p.results) return p as Practice;
  // Earlier releases stored no results, and reviewed a question as tested only if all of it was answered.
  return finish(p as Practice, p.ended, browser, (answers) => ({ ...resultOf(answers), ...(!isAnswered(answers.record) && { outcome: "skipped" }) }));
}

/** Saves the session, and returns whether the browser stored it. */
export const save = (p: Practice, browser = thisBrowser): boolean => write(storageKey, p, browser);

function finish(p: Practice, ended: number, browser: Browser, result = resultOf): Practice {
  const finished = { ...p, ended, results: Object.fromEntries(p.questions.map((q) => [q, result(answersTo(q, browser))])) };
  save(finished, browser);
  return finished;
}

/** Ends the session, unless another tab has. Its results never change afterward. Returns whether the browser stored them. */
export function end(browser = thisBrowser): boolean {
  const p = practice(browser);
  if (p && !p.ended) finish(p, browser.now(), browser);
  return !p || !!practice(browser)?.ended;
}

export const minutesLeft = ({ began }: Practice): number => Math.max(0, minutesMax - Math.floor(Math.max(0, Date.now() - began) / minuteMs));

/** The time until the next full minute of the session, in ms. */
export const nextMinute = ({ began }: Practice): number => minuteMs - (Math.max(0, Date.now() - began) % minuteMs);

/** Returns a random integer in [0, below). */
export type Random = (below: number) => number;

const secureRandom: Random = (below) => {
  const [n = 0] = crypto.getRandomValues(new Uint32Array(1));
  return Math.floor((n / 2 ** 32) * below);
};

/** Picks one question per topic, in random order. It avoids the last session's questions and prefers unanswered ones. */
export function draw(topics: readonly (readonly string[])[], answered: (question: string) => boolean, last: readonly string[], below: Random): string[] {
  const drawn: string[] = [];
  for (const topic of topics) {
    const others = preferring(topic, (q) => !last.includes(q)), left = preferring(others, (q) => !answered(q)), one = left[below(left.length)];
    // Inserting at a random index gives a uniform shuffle.
    if (one !== undefined) drawn.splice(below(drawn.length + 1), 0, one);
  }
  return drawn;
}

/** The questions that match, or all of them if none does. */
function preferring(questions: readonly string[], matches: (question: string) => boolean): readonly string[] {
  const found = questions.filter(matches);
  return found.length ? found : questions;
}

/** Makes a question start blank, and returns whether the browser stored that. Its answers become an earlier version. */
function setAside(answers: LessonAnswers): boolean {
  const { notes } = answers.record, previous = answers.written(sentence).trim() || notes.get(previousSentence);
  if (answers.clear()) notes.set(previousSentence, previous);
  return answers.saved;
}

/** Starts a session with new questions, and sets aside any earlier answers to them. */
export function begin(topics: readonly (readonly string[])[], browser = thisBrowser, random = secureRandom): { readonly practice: Practice; readonly kept: boolean } {
  const last = practice(browser), questions = draw(topics, (q) => progress(notesName(q), browser).done !== undefined, last?.questions ?? [], random);
  const p = { questions, at: 0, began: browser.now(), timeless: last?.timeless };
  return { practice: p, kept: questions.every((q) => setAside(answersTo(q, browser))) && save(p, browser) };
}

/** One lesson for each weak question, weakest first, without duplicates. */
export function toRead<Q extends { readonly weakness: number; readonly lessons: readonly string[] }>(asked: readonly Q[]): { readonly lesson: string; readonly for: Q }[] {
  const found = new Map<string, Q>();
  for (const q of [...asked].filter((a) => a.weakness > 0).sort((a, b) => b.weakness - a.weakness)) {
    const lesson = q.lessons.find((l) => !found.has(l));
    if (lesson !== undefined) found.set(lesson, q);
  }
  return [...found].map(([lesson, of]) => ({ lesson, for: of }));
}
