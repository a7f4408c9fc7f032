// Grades a submission against a lab's checks. Each grading has a worker of its own, so it never blocks a figure.

export interface CheckResult {
  readonly name: string;
  readonly title: string;
  /** The points that passing earns. */
  readonly worth: number;
  readonly status: "pending" | "running" | "passed" | "failed" | "skipped";
  /** The seeds tried, or the states and steps that the search has explored. */
  readonly seeds: number;
  readonly states: number;
  readonly depth: number;
  /** What went wrong, and the teacher's advice. If the check has passed, text may say that a search stopped early. */
  readonly text: string;
  readonly advice: string;
  /** The submission's line with an error, or else the first suggestion's, or 0. */
  readonly line: number;
  /** Guesses at where the bug is, the likeliest first. An error has none. */
  readonly suggestions: readonly { readonly line: number; readonly reason: string }[];
  /** The scenario of the shortest failing run, without the program. It is empty if no single run shows the failure. */
  readonly replay: string;
  /** The event of that run to look at first, and its description. */
  readonly event: number;
  readonly step: string;
}

export interface Grades {
  readonly done: boolean;
  readonly points: number;
  readonly results: CheckResult[];
  /** Why it is done although checks are pending, or "". */
  readonly stopped: string;
  /** Only in the first report: the text that goes before a replay, with the submission and the teacher's code. */
  readonly program?: string;
}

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
export async function grade(submission: string, checks: string, secret: string, progress: (g: Grades) => void, signal: AbortSignal,
  assigned?: { readonly hangSeconds: number }): Promise<Grades> {
  const { poolOf } = (await import(__POOL_URL__)) as typeof import("./pool");
  signal.throwIfAborted();
  const worker = poolOf("script").keep(assigned?.hangSeconds), abort = (): void => worker.end();
  signal.addEventListener("abort", abort);
  try {
    let grades = await worker.ask<Grades>(`grade ${id} ${assigned ? "assigned" : "secret"}=${encodeURIComponent(secret)}\n${submission}\n${checksBreak}\n${checks}`);
    while (!grades.done) {
      progress(grades);
      grades = await worker.ask<Grades>(`grade ${id} ms=${sliceMs}`);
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
