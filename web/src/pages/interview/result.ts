// How an interview question went, according to its record of attempts. A question has one or more parts, which its page notes.

import { best } from "../../base/attempts";
import { previousSentence, sentence, type LessonAnswers } from "../lesson/answers";
import type { AttemptRecord } from "../lesson/record";
import { isChallenge, isChecked, unaided, upgraded } from "../lesson/stored-attempts";

/** "partly": some parts were right, and the others were skipped. */
export type QuestionOutcome = "right" | "wrong" | "partly" | "skipped";

export interface QuestionResult {
  readonly outcome: QuestionOutcome;
  /** The written answer. */
  readonly said: string;
  /** The written answer from the previous time. */
  readonly before: string;
}

const partsOf = ({ notes }: AttemptRecord): string[] | undefined => {
  const { parts } = upgraded(notes.all);
  return typeof parts === "string" && parts ? parts.split(" ") : undefined;
};

/** Notes the IDs of a question's parts, since a session can end on a page that doesn't have them. */
export function noteParts(record: AttemptRecord, parts: readonly string[]): void {
  if (partsOf(record)?.join() !== parts.join()) record.notes.update((kept) => ({ ...upgraded(kept), parts: parts.join(" ") }));
}

/** Whether every part is answered, rightly or not. A challenge is answered once it is won. */
export const isAnswered = (record: AttemptRecord): boolean =>
  partsOf(record)?.every((id) => (isChallenge(id) ? record.best(id)?.outcome === "right" : record.of(id).some((a) => !a.pending))) ?? false;

/** Only what the reader did before seeing the answer can be right. Checking a choice shows it at once, and a missed challenge doesn't. */
function outcomeOfPart(record: AttemptRecord, id: string): QuestionOutcome {
  const attempts = record.of(id), first = attempts.find(isChecked);
  if (!first) return "skipped";
  return best(isChallenge(id) ? [...unaided(attempts), first] : [first])?.outcome === "right" ? "right" : "wrong";
}

function outcomeOf(record: AttemptRecord): QuestionOutcome {
  const parts = partsOf(record), outcomes = (parts ?? Object.keys(record.all)).map((id) => outcomeOfPart(record, id));
  if (outcomes.includes("wrong")) return "wrong";
  if (!outcomes.includes("right")) return "skipped";
  return parts && !outcomes.includes("skipped") ? "right" : "partly";
}

export const resultOf = (answers: LessonAnswers): QuestionResult =>
  ({ outcome: outcomeOf(answers.record), said: answers.written(sentence).trim(), before: answers.record.notes.get(previousSentence)?.trim() ?? "" });

const weights: Readonly<Record<QuestionOutcome, number>> = { right: 0, wrong: 2, partly: 2, skipped: 4 };

/** How much the question needs review; 0 if not at all. */
export const weakness = ({ outcome, said }: QuestionResult): number => weights[outcome] + (said ? 0 : 1);
