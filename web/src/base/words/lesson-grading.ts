// Text for a lesson's grade. server/internal/coursework/answerkey has the same sentences.

export enum Words {
  malformed = "The submission is not in the format that a lesson’s page hands in.",
  noAnswer = "No answer.",
  dontKnow = "“I don’t know.”",
  optionGone = "The chosen option is no longer in the lesson.",
  impossible = "Correct: it can’t be done.",
  possible = "Incorrect: the student said that it can’t be done.",
  reached = "The replay reaches the goal.",
  eventLimit = "The replay was stopped at the event limit.",
  cutOff = "The replay crashed or took too long.",
}

export const guess = (text: string): string => `Guess: ${text}`;
export const correct = (text: string): string => `Correct: “${text}”`;
export const incorrect = (text: string, right: string): string => `Incorrect: “${text}”. The answer is “${right}”`;
export const unreadable = (why: string): string => `The attempt can’t be replayed: ${why}`;
/** seed is 0 for the scenario's own. */
export const missed = (seed: number, why: string): string => `The replay misses the goal${seed ? ` on hidden seed ${seed}` : ""}: ${why}`;
