// The words of a lesson's first script; words-on-demand.ts has the others. Another language is another catalogue. A name in braces
// is a placeholder; a sentence that counts has a form for one and one for others, chosen by its placeholder {n}.

import { parseMoment } from "../../model/engine/time";
import { number, time } from "../../base/words/numbers";

interface Plural {
  readonly one: string;
  readonly other: string;
}

export const english = {
  glossary: "Glossary",
  steps: "Steps",
  stepOf: "Step {step} of {of}",
  stepCount: { one: "{n} step", other: "{n} steps" },
  previousStep: "Previous step",
  nextStep: "Next step",
  followText: "Follow the text",
  hideFigure: "Hide",
  showFigure: "Show figure",
  pressFirst: "To go on:",
  predictFirst: "Predict first, then see what happens",
  run: "Run it",
  runAgain: "Run it again",
  goThere: "Skip to the event",
  guessAgain: "Guess again",
  chooseFirst: "Choose an answer first. “I don’t know” counts, too.",
  decide: "The run is paused until you make a prediction.",
  toQuestion: "Go to the question",
  running: "Running to {at}.",
  arrived: "The run has reached {at}.",
  say: "Select what you saw to get the explanation.",
  toSaw: "Continue: what did you see?",
  toAnswer: "Continue to the answer",
  yourGuess: "your guess",
  yourAnswer: "your answer",
  right: "what happens",
  rightAnswer: "correct",
  isSo: "Option {letter} is correct.",
  isNotSo: "Option {letter} is incorrect. The answer is option {right}.",
  unknown: "The answer is option {right}.",
  seeIt: "See it in the figure",
  others: { one: "Explanation of the other answer", other: "Explanations of the other answers" },
  answer: "Check answer",
  answerAgain: "Try again",
  rightCounts: "Your earlier correct answer counts.",
  earlierCounts: "Your earlier answer counts until you check another.",
  explained: "The explanation is now shown.",

  startAgain: "Start over",
  backToText: "Back to the text",

  start: "Start",
  goal: "Goal",
  cant: "It can’t be done",
  proved: "Correct: no run under these rules reaches the goal.",
  notProved: "It can be done. Here is the shortest known solution.",
  showRun: "Play that run",
  best: { one: "Your best: {n} action", other: "Your best: {n} actions" },
  solvedBefore: "You have solved this.",
  claimed: "You correctly said that it can’t be done.",
  replayBest: "Replay your solution",
  figureMissing: "The challenge didn’t load. Check your connection, and reload the page.",
} as const satisfies Record<string, string | Plural>;

type Names<S> = S extends `${string}{${infer N}}${infer Rest}` ? N | Names<Rest> : never;
type NamesOf<E> = E extends Plural ? Names<E["one"] | E["other"]> | "n" : Names<E>;
type Values<E> = [NamesOf<E>] extends [never] ? [] : [values: Record<NamesOf<E>, string | number>];

const written = (value: string | number): string => (typeof value === "number" ? number(value, 1) : value);

/** Returns a function that gives a sentence of a catalogue, with its placeholders filled. */
export const sayerOf = <const C extends Record<keyof C, string | Plural>>(catalogue: C) => <W extends keyof C>(word: W, ...[values]: Values<C[W]>): string => {
  const entry: string | Plural = catalogue[word], given: Readonly<Record<string, string | number>> = values ?? {};
  const sentence = typeof entry === "string" ? entry : Number(given["n"]) === 1 ? entry.one : entry.other;
  return sentence.replace(/\{(\w+)\}/g, (_, name: string) => written(given[name] ?? ""));
};

export const say = sayerOf(english);

/** "2.18 s" for "2186.745ms#1", and "12 min 31 s" for "751032.868ms": a moment as it is told. */
export function told(at: string): string {
  const moment = parseMoment(at);
  return moment ? time(moment.t) : at;
}
