// Text about whose run a lesson's challenge shows.

import { plural } from "./put";

export enum Words {
  sampleRun = "Sample solution.",
  watched = "This run began as the sample solution, so it doesn’t count as yours.",
  solveIt = "Start over and solve it yourself",
}

export const used = (n: number): string => `You used ${n} ${plural(n, "action", "actions")}.`;
