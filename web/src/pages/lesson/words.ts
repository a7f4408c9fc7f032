// Every word that the script of a lesson says, in one place, so that another language is another catalogue. A name in braces
// is a placeholder; a sentence that counts has a form for one and one for others, chosen by its placeholder {n}.

import { parseMoment } from "../../model/engine/time";
import { number, time } from "../../base/words/numbers";

interface Plural {
  readonly one: string;
  readonly other: string;
}

const english = {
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
  isSo: "{letter} is correct.",
  isNotSo: "{letter} is incorrect. The answer is {right}.",
  unknown: "The answer is {right}.",
  seeIt: "See it at {at}",
  others: { one: "Explanation of the other answer", other: "Explanations of the other answers" },
  answer: "Check answer",
  answerAgain: "Try again",
  rightCounts: "Your earlier correct answer counts.",
  earlierCounts: "Your earlier answer counts until you check another.",
  explained: "The explanation is now shown.",

  startAgain: "Start over",
  backToText: "Back to the text",

  curtained: "You see only what the client sees. Which of these happened?",
  guessedSo: "The answer: {what}, as you guessed.",
  guessedOther: "The answer: {what}. You guessed: {guess}.",
  drawn: "seed {seed}",
  again: "Try a new seed",
  same: "Replay this seed",
  counted: { one: "{right} of {n} guess correct; random guessing would average {chance}.", other: "{right} of {n} guesses correct; random guessing would average {chance}." },

  draw: "Run {n} trials",
  drawing: "Running with seed {seed}…",
  drew: "Seed {seed}. A different seed gives a different result.",

  yourRun: "Your run.",
  start: "Start",
  goal: "Goal",
  left: "{left} left",
  usedUp: "none left",
  all: "Total",
  actions: { one: "{n} action so far", other: "{n} actions so far" },
  par: { one: "the best known solution uses {n}", other: "the best known solution uses {n}" },
  locked: "{nodes}: off limits",
  paused: "Paused: {reason}.",
  pausedForHint: "Paused where the sample solution acts.",
  pausesAhead: "Play pauses whenever something new happens.",
  deadline: "Ends at {at} ({left} left).",
  wait: "Wait {time}",
  stillHere: "That is from a replay to the end; the figure is still where you left it.",
  timeUp: "The run is over.",
  judge: "Run to the end",
  judging: "Replaying your actions to the end…",
  reached: "Goal reached at {at}, confirmed by a replay.",
  missed: "Goal not reached.",
  seeNearest: "See the closest point",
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

type Catalogue = typeof english;
export type Word = keyof Catalogue;

type Names<S> = S extends `${string}{${infer N}}${infer Rest}` ? N | Names<Rest> : never;
type NamesOf<W extends Word> = Catalogue[W] extends Plural ? Names<Catalogue[W]["one"] | Catalogue[W]["other"]> | "n" : Names<Catalogue[W]>;
type Values<W extends Word> = [NamesOf<W>] extends [never] ? [] : [values: Record<NamesOf<W>, string | number>];

const written = (value: string | number): string => (typeof value === "number" ? number(value, 1) : value);

/** A sentence of the catalogue, its placeholders filled. */
export function say<W extends Word>(word: W, ...[values]: Values<W>): string {
  const entry: string | Plural = english[word], given: Readonly<Record<string, string | number>> = values ?? {};
  const sentence = typeof entry === "string" ? entry : Number(given["n"]) === 1 ? entry.one : entry.other;
  return sentence.replace(/\{(\w+)\}/g, (_, name: string) => written(given[name] ?? ""));
}

/** "2.18 s" for "2186.745ms#1", and "12 min 31 s" for "751032.868ms": a moment as it is told. */
export function told(at: string): string {
  const moment = parseMoment(at);
  return moment ? time(moment.t) : at;
}
