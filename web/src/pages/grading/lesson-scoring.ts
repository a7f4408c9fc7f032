// Scores a lesson's answers. It mirrors server/internal/coursework/answerkey, and web/tests/gradingtest compares the two.

import * as Say from "../../base/words/lesson-grading";
import { Words } from "../../base/words/lesson-grading";
import { chosen, dontKnow, impossible, match, parseSubmission, wordingOf, type Answer, type Item } from "./lesson-answers";
import type { Grade, GradedPart } from "./model";

export interface Outcome {
  readonly passed: boolean;
  readonly text: string;
  readonly replay?: string;
  /** The replay's worker crashed or took too long. */
  readonly cutOff?: boolean;
}

/** Replays an attempt at a challenge. */
export type Replayer = (item: Item, actions: string) => Promise<Outcome>;

/** Grades everything but an attempt at a challenge. */
function score(item: Item, a: Answer, language: string): Outcome {
  if (item.kind === "written" && a.text) return { passed: true, text: a.text };
  if (item.kind === "challenge" && a.choice === impossible) return item.impossible ? { passed: true, text: Words.impossible } : { passed: false, text: Words.possible };
  if (item.kind === "written" || item.kind === "challenge" || !a.choice) return { passed: false, text: Words.noAnswer };
  const { options = [] } = wordingOf(item, language), option = chosen(options, a), passed = item.kind === "prediction";
  if (options.length === 0) return { passed, text: Say.guess(a.text ?? "") };
  if (a.choice === dontKnow) return { passed, text: Words.dontKnow };
  if (!option) return { passed, text: Words.optionGone };
  return option.right ? { passed: true, text: Say.correct(option.text) } : { passed, text: Say.incorrect(option.text, options.find((o) => o.right)?.text ?? "") };
}

function partOf({ kind, label, wordings: [{ ask }] }: Item, { passed, text, replay }: Outcome): GradedPart {
  const of = kind === "written" ? 0 : 1;
  return { title: `${label}: ${ask}`, passed, points: passed ? of : 0, of, text, ...(replay && { replay }) };
}

export async function scoreLesson(items: readonly Item[], text: string, replay: Replayer, progress: (g: Grade) => void): Promise<Grade> {
  const submission = parseSubmission(text), answers = match(items, submission?.answers ?? []), parts: GradedPart[] = [];
  const of = items.filter((item) => item.kind !== "written").length;
  let note: string = submission ? "" : Words.malformed, cutOff = false;
  const soFar = (): Grade => ({ points: parts.reduce((sum, part) => sum + part.points, 0), of, parts: [...parts], note, ...(cutOff && { cutOff }) });
  for (const [i, item] of items.entries()) {
    const a = answers[i] ?? {}, actions = item.kind === "challenge" && a.choice !== impossible ? a.actions : undefined;
    const outcome = actions === undefined ? score(item, a, submission?.language ?? "") : await replay(item, actions);
    if (outcome.cutOff) [cutOff, note] = [true, `${item.label}: ${outcome.text}`];
    parts.push(partOf(item, outcome));
    // The first report tells the queue that a module has loaded.
    if (actions !== undefined) progress(soFar());
  }
  return soFar();
}
