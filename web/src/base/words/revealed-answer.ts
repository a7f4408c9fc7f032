// Text for the panel that reveals a poll's answer.

import type { Put } from "./put";

export enum Words {
  heading = "What happened",
  correct = "Correct answer:",
  youWereRight = "You were right:",
  whyNot = "Your answer was incorrect:",
  notScored = "Your written answer is not scored:",
}

export const score = (n: Put, all: Put): string => `the class got ${n} of ${all} right`;
export const seeAt = (time: Put): string => `Jump to ${time}`;
