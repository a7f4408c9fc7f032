// Grades a submission against a lab's checks. Each grading has a worker of its own, so it never blocks a figure.

import type { LabGrades } from "../../base/bridge/schema";

/** The line between the submission and the checks in a request. */
const checksBreak = "==== lab";
/** The time between two progress reports, in ms. */
const sliceMs = 100;
/** The ID of the only grading in a worker. */
const id = 1;

/**
 * Runs the checks, and reports progress several times a second. The seeds are derived from secret. The promise rejects with the signal's
 * reason after an abort, and otherwise with an error whose message is meant for the reader. A submission to an assignment has a limit on its work.
 */
export async function grade(submission: string, checks: string, secret: string, progress: (g: LabGrades) => void, signal: AbortSignal,
  assigned?: { readonly hangSeconds: number }): Promise<LabGrades> {
  const { poolOf } = (await import(__POOL_URL__)) as typeof import("./pool");
  signal.throwIfAborted();
  const worker = poolOf("script").keep(assigned?.hangSeconds), abort = (): void => worker.end();
  signal.addEventListener("abort", abort);
  try {
    let grades = await worker.ask(`grade ${id} ${assigned ? "assigned" : "secret"}=${encodeURIComponent(secret)}\n${submission}\n${checksBreak}\n${checks}`);
    while (!grades.done) {
      progress(grades);
      grades = await worker.ask(`grade ${id} ms=${sliceMs}`);
    }
    progress(grades);
    return grades;
  } catch (e) {
    signal.throwIfAborted();
    throw e;
  } finally {
    signal.removeEventListener("abort", abort);
    worker.end();
  }
}
