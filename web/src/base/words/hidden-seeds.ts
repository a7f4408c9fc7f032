// Text for checking an attempt on hidden seeds.

import { plural, type Put } from "./put";

export enum Words {
  stop = "Stop",
  stopped = "Stopped.",
  see = "See that run",
}

export const progress = (n: number, of: number): string => `${n} of ${of} other seeds passed.`;
export const holds = (of: number): string => `It also passes with ${of} hidden ${plural(of, "seed", "seeds")}.`;
export const missed = (n: Put, of: Put): string => `Failed on hidden seed ${n} of ${of}.`;
