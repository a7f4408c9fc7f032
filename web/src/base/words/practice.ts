// Text for interview practice sessions.

import { plural } from "./put";

export enum Words {
  begin = "Start",
  others = "Try six new questions",
  goOn = "Continue",
  end = "Finish",
  endHere = "Finish now",
  see = "See your results",
  next = "Next",
  nextQuestion = " question",
  question = "Question ",
  hide = "Hide",
  hideTheTime = "Hide the timer",
  showTheTime = "Show the timer",
  name = "Practice",
  ended = "Your last practice session is over. Start another to get six new questions.",
  unkept = "This browser blocks storage for this site, as some private windows do, so the timer can’t run. Set your own for 45 minutes. Here are your six questions:",
  unsaid = "You didn’t write an answer.",
  earlier = "Your previous answer: ",
  nothingToRead = "Nothing to review: all six went well.",
  notEnded = "The session can’t be finished, because this browser’s storage is full or blocked.",
  yours = "Your answer",
  model = "Model answer",
  read = "Suggested reading",
}

export const outcomes = { right: "correct in the simulator", wrong: "wrong in the simulator", partly: "only partly tested", skipped: "not tested" };

export const place = (n: number, of: number): string => `${n} of ${of}`;
export const back = (n: number): string => `Question ${n}`;
export const left = (minutes: number): string => (minutes ? `${minutes} ${plural(minutes, "minute", "minutes")} left` : "Time is up");
export const goesOn = (n: number, of: number, minutes: number): string => `You are on question ${place(n, of)}. ${left(minutes)}.`;
export const result = (ran: number, right: number, said: number, of: number, minutes: number): string =>
  `${minutes > 120 ? "You" : `In ${minutes} ${plural(minutes, "minute", "minutes")} you`} tested ${ran} of ${of} questions in the simulator, got ${right} right, and answered ${said} in writing.`;
export const why = (minutes: string, question: string): string => `${minutes}, for “${question}”`;
export const lesson = (name: string, minutes: string, address: string): string => `${name} (${minutes}): ${address}`;
/** The heading of the plain-text summary of a session. */
export const heading = (date: string): string => `Interview practice, ${date}`;
