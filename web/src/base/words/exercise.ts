// Text for the design exercises. Each exercise's own text comes from protocols/compose/exercise, or from a teacher's exercise.md.

export enum Words {
  loading = "Loading the exercise…",
  tryAgain = "Try again",
  all = "All exercises",
  brief = "The brief",
  target = "Target",
  limit = "Limit",
  worst = "Worst run",
  notApplicable = "n/a",
  met = "passed",
  missed = "failed",
  pending = "no result",
  grade = "Grade",
  cancel = "Cancel",
  ready = "Runs your design under faults that you haven’t seen.",
  passedBefore = "You have passed this exercise before.",
  starting = "Checking the design…",
  canceled = "Grading was canceled.",
  changed = "The design has changed. Grade it again.",
  referencePassed = "The reference design passes. Now try one of your own.",
  otherPassed = "This design passes. It counts once you make it your design.",
  runs = "Runs",
  open = "Open this run",
  hints = "Hints",
  nextHint = "Next hint",
  reference = "A design that passes",
  discussion = "Discussion",
  loadReference = "Open a copy of this design",
  method = "How grading works",
  methodFixed = "Only your parts and services are graded. The exercise supplies the visitors, the load, the faults and the audit.",
  methodFaults = "Faults name roles, such as the queue’s leader, so the runs depend on your design. They are unseen, not secret: grading happens in this browser, and you can open every run. A pass is evidence, not proof.",
  methodKept = "Your design and your progress are saved in this browser’s local storage, and never uploaded.",
  startOver = "Start over",
}

/** What Hand in says, by the origin of the open design. */
export const handsIn = {
  own: "You will hand in your design, as the canvas shows it.",
  link: "You will hand in the open design, which came from a link. To hand in your own, choose “Open my design” first.",
  file: "You will hand in the open design, which came from a file. To hand in your own, choose “Open my design” first.",
  room: "You will hand in the room’s design, as the canvas shows it.",
  reference: "You will hand in your own design, not the reference design that the canvas shows.",
} as const;

export const progress = (done: number, all: number): string => `${done} of ${all} runs finished…`;
export const passed = (runs: number): string => `Passed: all ${runs} runs met their targets.`;
export const failed = (failures: number, runs: number): string => `${failures} of ${runs} runs failed.`;
export const ungradable = (line: number, why: string): string => `This design can’t be graded yet${line ? ` (line ${line})` : ""}: ${why}.`;
export const broken = (why: string): string => `Grading stopped: ${why}`;
export const unavailable = (why: string): string => `The exercise could not be loaded: ${why}`;
export const stopped = (why: string): string => `The run stopped early: ${why}`;
export const figure = (target: string, got: string): string => `${target}: ${got}`;
export const openRun = (title: string): string => `${Words.open}: ${title}`;
export const previewing = (title: string): string => `Graded run: ${title}`;
