// Text about a lesson's saved answers as a whole.

import { plural } from "./put";

export enum Words {
  erase = "Delete everything",
  eraseQuestion = "Delete your answers and progress on this page, and all their earlier versions, from this browser? This can’t be undone. Anything that you sent to an assignment stays there.",
}

type Answer = Partial<Record<"id" | "choice" | "text" | "actions", string | undefined>>;

const labels: readonly [id: RegExp, label: string][] = [
  [/^predict-(\d+)-saw$/, "Follow-up to prediction $1"],
  [/^predict-(\d+)$/, "Prediction $1"],
  [/^question-(\d+)$/, "Question $1"],
  [/^incidents-\d+-(\d+)$/, "Incident $1"],
  [/^draws-(\d+)$/, "Guess before trials $1"],
  [/^experiment-(\d+)$/, "Guess in experiment $1"],
  [/^exercise-(\d+)$/, "Written answer $1"],
  [/^sentence$/, "Written answer"],
  [/^challenge-(.*)$/, "Challenge “$1”"],
  [/^cases-(.*)$/, "Cases “$1”"],
];

function line({ id = "", choice = "", text, actions }: Answer): string {
  const rule = labels.find(([pattern]) => pattern.test(id)), label = rule ? id.replace(...rule) : id;
  if (actions !== undefined) return `${label}: solved${actions.trimEnd().replace(/^(?=.)/gm, "  ").replace(/^(?=.)/, "\n")}`;
  // A revised option's value has a number after its letter.
  return `${label}: ${text ?? (choice === "impossible" ? "it can’t be done" : choice === "?" ? "I don’t know" : choice.replace(/^([A-Z])\d+$/, "$1"))}`;
}

/** A submission's answers, a line or more for each. */
export const readable = (answers: readonly Answer[]): string => [`${answers.length} ${plural(answers.length, "answer", "answers")}`, ...answers.map(line)].join("\n");
