// Text for interview questions whose cases the reader marks and the engine simulates.

import { plural } from "./put";

export enum Words {
  tryEach = "Run each case",
  again = "Try again",
  first = "Select your prediction first.",
  see = "See the run",
  mine = "your choice",
  missed = "you missed this",
  right = "Your prediction was correct.",
  another = "A different option is correct.",
}

export const trying = (n: number, of: number): string => `Run ${n} of ${of}`;
/** How many of a case's runs had the outcome. */
export const runs = (n: number, of: number): string => (n === of ? plural(of, "1 run", `${of} of ${of} runs`) : `${n} of ${of} runs`);
export const wrong = (n: number, of: number): string => `${n} of ${of} ${plural(n, "differs", "differ")} from your prediction.`;
