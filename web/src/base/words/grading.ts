// Text for grading an assignment's submissions in the teacher's browser.

export enum Words {
  noMaterial = "The assigned material could not be loaded. Check your connection.",
  materialGone = "This site no longer has the assigned material.",
  unknownKind = "This page can’t grade this kind of work. Reload it.",
  replaced = "The student has handed in a newer version.",
  notPlainText = "Not graded: the file is not plain text.",
  skippedAfterFirst = "Skipped, because the first check failed.",
  skippedLast = "Skipped, because it runs only if all other checks pass.",
  passes = "It passes.",
  unfinished = "Not finished.",
  design = "The design passes every run",
  hung = "one step took too long",
}

export const unreadable = (why: string): string => `The submission could not be loaded. ${why}`;
export const graderFailed = (why: string): string => `The grader could not run (${why.replace(/\.$/, "")}). If this keeps happening, reload the page.`;
export const crashed = (why: string): string => `its worker ended unexpectedly (${why.replace(/\.$/, "")})`;
export const stopped = (check: string, why: string): string => `Stopped during “${check}”: ${why}.`;
export const onLine = (line: number, text: string): string => (line ? `Line ${line}: ${text}` : text);
export const runsPassed = (passed: number, runs: number): string => `${passed} of ${runs} runs passed.`;
export const missed = (target: string, got: string, bound: string): string => `${target}: ${got} (target ${bound}).`;
export const badDesign = (why: string): string => `The design can’t be run. ${why}`;
export const change = (title: string, before: number, after: number): string => `${title}: ${before} → ${after}.`;
export const newPart = (title: string, points: number, of: number): string => `${title}: new, ${points} of ${of}.`;
export const removed = (points: number): string => `This check has been removed. It earned ${points}.`;
