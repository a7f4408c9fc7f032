// Text for experiments and their charts.

import { number } from "./numbers";
import { plural, type Put } from "./put";

export enum Words {
  stop = "Stop",
  goOn = "Continue",
  again = "Rerun with new seeds",
  csv = "CSV",
  picture = "SVG",
  showOne = "Show an example",
  looking = "Looking for an example…",
  noneFound = "No example found.",
  oneRun = "Example run.",
  value = "value",
  trials = "trials",
  cut = "cut",
  low = "low",
  high = "high",
  published = "published",
}

const count = (n: number): string => number(n);

export const run = (n: number, runs: Put): string => `Run ${count(n)} ${runs}`;
export const progress = (n: number, of: number, rate: number): string => `${count(n)} of ${count(of)}${rate ? ` · ${count(rate)} per second` : ""}`;
export const fetching = (percent: number): string => `Loading the simulator: ${percent}%`;
export const failed = (why: Put): string => `The experiment failed: ${why}. The rest of the page still works.`;
export const guessAt = (value: Put): string => `Your guess for “${value}”`;
export const runOf = (value: Put, seed: Put): string => `${value}, seed ${seed}`;
export const yourGuess = "your guess";

export const inMeasure = (name: Put, unit: Put): string => `${name} in ${unit}`;
export const chart = (measure: Put, varied: Put): string => `${measure} by ${varied}`;

/** The result at one point. */
export const share = (at: Put, measure: Put, yes: number, of: number, runs: Put, is: Put, off: Put): string =>
  `At ${at}, ${count(yes)} of ${count(of)} ${runs} had the outcome “${measure}”: ${is} ± ${off}.`;
export const median = (at: Put, measure: Put, of: number, runs: Put, is: Put, off: Put): string =>
  `At ${at}, the median ${measure} of ${count(of)} ${runs} is ${is} ± ${off}.`;
export const publishedOnly = (at: Put, is: Put): string => `At ${at}, the published result is ${is}.`;

/** Comparisons with the published results. */
export const met = (at: Put, published: Put, own: Put, off: Put): string => `At ${at}, the published result is ${published} and you measured ${own} (± ${off}).`;
export const allMet = (n: number): string => plural(n, "", `Your results match all ${n} published values. `);
export const missed = (at: Put, published: Put, own: Put, off: Put): string => `At ${at}, the published result is ${published} and you measured ${own} (± ${off}). These don’t match.`;
export const guessed = (guess: Put, at: Put, is: Put): string => `You guessed ${guess} at ${at}; the result is ${is}.`;
export const cut = (n: number): string => plural(n, "1 run hit the time limit and is excluded.", `${count(n)} runs hit the time limit and are excluded.`);
