// Text of a room's columns on the results page.

import { plural } from "./put";

export enum Words {
  teachersOnly = "Only this room's teacher can see its results. If that is you, open this page in the browser that you teach from.",
  otherBuild = "This room was opened with an older version of Quorumlab, whose engines are no longer on this server. Its challenges and rounds can't be replayed.",
  reconnecting = "The connection to the room is lost, so these results may be out of date. Reconnecting…",
  engineFailed = "The room's log could not be read to its end. Reload the page to try again.",
  absent = "absent",
  deleteData = "Delete from this room",
  thisRoom = "This room",
  deleteRemoved = "Delete their data",
  deleteRemovedQuestion = "Delete the named answers and attempts of everyone you have removed from this room? This can't be undone.",
  deleteAbout = "Removes the student from the room, and deletes their named answers and attempts.",

  noAnswer = "no answer",
  stillOpen = "poll is open",
  notCounted = "never counted",
  answered = "Answered",
  withheld = "Written, not shown",
  anonymous = "This poll is anonymous, so only its totals are known.",
  canChange = "The poll is open, so this answer can still change.",
  answer = "Answer",
  totals = "The class's answers",
  openRun = "Open the run at this poll",
  allCorrect = "Every answer to the polls was correct.",

  noAttempt = "no attempt",
  solved = "Solved",
  notYet = "Not yet",
  notSolved = "Not solved",
  unchecked = "Unchecked",
  solvedAbout = "This is the student's shortest solution. This browser replayed it, and it reaches the goal.",
  notYetAbout = "No attempt has reached the goal. This is the latest.",
  notSolvedAbout = "The student's browser reported a solution, but the replay in this browser doesn't reach the goal.",
  uncheckedAbout = "The student's browser reported a solution. It counts once this browser has replayed it.",
  actions = "Actions",
  noActions = "No actions.",
  replayAttempt = "Replay the attempt",
  noReplay = "This run can't be replayed.",

  didNotPlay = "didn't play",
  replaying = "Replaying…",
  unfinished = "not finished",
  noChoice = "no choice",
  choices = "Choices",
  noChoices = "The student made no choice in this round.",
  rewound = "rewound",
  rewoundAbout = "The table rewound this round. The first time that it finished is the one that counts.",
  afterRewinding = "Other tries",
  replayRound = "Replay the round",
}

/** How a player's choices turned out: in a cell, and in the panel and the CSV file. */
export const blameAsides = { blamed: "harm", lucky: "unsafe", safe: "" } as const;
export const blames = { blamed: "Caused harm", lucky: "Unsafe, but caused no harm", safe: "Safe" } as const;

export const heading = (name: string, result: string): string => `${name}: ${result}`;
export const removedStudents = (n: number): string => `${n === 1 ? "1 removed student has" : `${n} removed students have`} no row, but their answers are still stored.`;
export const deleteQuestion = (name: string): string => `Delete ${name} from this room? This can't be undone.`;

export const poll = (q: number, named: boolean): string => (named ? `Poll ${q}` : `Poll ${q} · anonymous`);
export const pollHeading = (q: number, text: string): string => `Poll ${q}: ${text}`;
export const pollCorrectHeading = (q: number): string => `Poll ${q} correct`;
export const correct = (n: number, of: number): string => `${n} of ${of} correct`;
export const answeredBy = (n: number, of: number): string => `${n} of ${of} answered`;
export const answers = (n: number): string => `${n} ${plural(n, "answer", "answers")}`;
export const correctAnswers = (n: number, of: number): string => `${n} of ${answers(of)} correct`;
export const correctAnswer = (text: string): string => `The correct answer is “${text}”.`;
export const pollsOpen = (n: number): string => `${plural(n, "A poll is", `${n} polls are`)} still open.`;
export const chose = (n: number, option: string): string => `${n} ${plural(n, "student", "students")} chose “${option}”.`;
export const votesFor = (n: number, option: string): string => `“${option}” got ${n} ${plural(n, "vote", "votes")}.`;
export const hardest = (q: number, mistake: string): string => `Poll ${q} was the hardest: ${mistake}`;
export const commonMistake = (q: number, mistake: string): string => `Poll ${q}’s most common mistake: ${mistake}`;
export const pollResult = (q: number, summary: string): string => `Poll ${q}: ${summary}.`;

export const challenge = (c: number): string => `Challenge ${c}`;
export const challengeHeadings = (c: number, goal: string): string[] => [`Challenge ${c} solved: ${goal}`, `Challenge ${c} tries`];
export const goal = (text: string): string => `Goal: ${text}`;
export const solvedBy = (n: number, of: number): string => `${n} of ${of} solved`;
export const solvedHeadline = (c: number, n: number, of: number): string => `${n} of ${of} ${plural(of, "student", "students")} solved challenge ${c}.`;
export const onTry = (n: number): string => `try ${n}`;
export const tries = (n: number): string => `${n} ${plural(n, "try", "tries")}`;
export const attemptsUnchecked = (n: number): string => `${plural(n, "1 solution is", `${n} solutions are`)} not checked yet.`;

export const round = (game: string, n: number, play: number): string => `Round ${n}${play > 1 ? `, play ${play}` : ""} · ${game}`;
export const roundHeadings = (name: string): string[] => [`${name}: role`, `${name}: choices`, `${name}: result`];
export const roleAndChoices = (role: string, choices: string): string => `${role}: ${choices}`;
export const playedAs = (role: string, table: number): string => `Played ${role} at table ${table}.`;
export const repeated = (choice: string, times: number): string => (times > 1 ? `${choice} (${times} times)` : choice);
export const playedSafely = (n: number, of: number): string => `${n} of ${of} played safely`;
export const harmHeadline = (title: string, n: number): string => `In “${title}”, ${n} ${plural(n, "student's", "students'")} choices caused harm.`;
export const roundsPending = (n: number): string => `${plural(n, "1 played round is", `${n} played rounds are`)} not replayed yet.`;
