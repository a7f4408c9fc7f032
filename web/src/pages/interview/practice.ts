// A practice session: six interview questions, one per topic, in 45 minutes. It is stored in the browser under ql-practice and never sent
// anywhere.

import { begunAnew, kept, progress, read, write } from "../page/kept";

const storageKey = "ql-practice";
export const minutesMax = 45;
const minuteMs = 60_000;

/** The storage name of a question's notes. */
export const notesName = (question: string): string => `interview/${question}`;

export interface Practice {
  /** The question IDs, in the order in which they are asked. */
  readonly questions: readonly string[];
  /** How many questions the reader has moved past. */
  readonly at: number;
  /** When the session started and ended, in Unix ms. */
  readonly began: number;
  readonly ended?: number | undefined;
  /** The reader has hidden the timer. */
  readonly timeless?: boolean | undefined;
}

/** The current session, or the most recent one. */
export function practice(): Practice | undefined {
  const p = read<Practice>(storageKey);
  const valid = Array.isArray(p.questions) && p.questions.every((q) => typeof q === "string") && typeof p.began === "number" && typeof p.at === "number";
  return valid ? p as Practice : undefined;
}

/** Saves the session, and returns whether the browser stored it. */
export const save = (p: Practice): boolean => write(storageKey, p);

export const end = (p: Practice): boolean => save({ ...p, ended: Date.now() });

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

/** Starts a session with new questions, and sets aside any earlier answers to them. */
export function begin(topics: readonly (readonly string[])[]): { readonly practice: Practice; readonly kept: boolean } {
  const last = practice(), questions = draw(topics, (q) => progress(notesName(q)).done !== undefined, last?.questions ?? [], secureRandom);
  const p = { questions, at: 0, began: Date.now(), timeless: last?.timeless };
  const saved = save(p);
  if (saved) for (const q of questions) begunAnew(notesName(q));
  return { practice: p, kept: saved };
}

/** The reader's result for a question. */
export interface QuestionResult {
  /** The reader ran the simulation. */
  readonly ran: boolean;
  /** The reader's first prediction was wrong. */
  readonly missed: boolean;
  /** The written answer. */
  readonly said: string;
  /** The written answer from the previous time. */
  readonly before: string;
}

export function resultOf(question: string): QuestionResult {
  const notes = kept(notesName(question)), text = (name: string): string => String(notes[name] ?? "").trim();
  return { ran: notes["answered"] !== undefined, missed: notes["missed"] !== undefined, said: text("sentence"), before: text("earlier") };
}

/** How much the question needs review; 0 if not at all. */
export const weakness = ({ ran, missed, said }: QuestionResult): number => (ran ? (missed ? 2 : 0) : 4) + (said ? 0 : 1);

/** One lesson for each weak question, weakest first, without duplicates. */
export function toRead<Q extends { readonly weakness: number; readonly lessons: readonly string[] }>(asked: readonly Q[]): { readonly lesson: string; readonly for: Q }[] {
  const found = new Map<string, Q>();
  for (const q of [...asked].filter((a) => a.weakness > 0).sort((a, b) => b.weakness - a.weakness)) {
    const lesson = q.lessons.find((l) => !found.has(l));
    if (lesson !== undefined) found.set(lesson, q);
  }
  return [...found].map(([lesson, of]) => ({ lesson, for: of }));
}
