// Asks the grader, protocols/compose/exercise. It runs in the pool's workers, so the player never waits for it and a grade can be canceled.

export interface Target {
  readonly title: string;
  /** As on an expect line: ">= 95%". */
  readonly bound: string;
}

/** In its prose, `backticks` mark scenario text. */
export interface Exercise {
  readonly title: string;
  readonly brief: readonly string[];
  readonly targets: readonly Target[];
  readonly hints: readonly string[];
  readonly discussion: readonly string[];
  readonly start: string;
  readonly reference: string;
}

export interface Figure {
  /** An index into the exercise's targets. */
  readonly target: number;
  readonly got: string;
  readonly met: boolean;
  /** A target's worst figure has the lowest. */
  readonly margin: number;
}

export interface Result {
  readonly passed: boolean;
  /** Why the run ended early, or "". */
  readonly stopped: string;
  /** Sentences about why figures are missed. */
  readonly causes: readonly string[];
  /** A scenario that reproduces the run. */
  readonly text: string;
  readonly figures: readonly Figure[];
}

export interface Grade {
  readonly runs: readonly { readonly title: string; result?: Result }[];
  /** What the grader changed in the design. */
  readonly notes: readonly string[];
}

export interface Options {
  /** A teacher's exercise, as in Material.spec. A built-in one has none. */
  readonly spec?: string;
  /** Gives the seed of `quorumlab grade --secret`. Without one, the seed is 1. */
  readonly secret?: string;
}

const bytes = (text: string): number => new TextEncoder().encode(text).length;

/** The request for the module `system`. The question "" asks for the `Exercise`, "runs" for titles and notes, and "run I" for a `Result`. */
export const request = (name: string, question: "" | "runs" | `run ${number}`, design: string, { spec = "", secret = "" }: Options): string =>
  `exercise ${encodeURIComponent(name)} ${question} secret-bytes=${bytes(secret)} spec-bytes=${bytes(spec)}\n${secret}${spec}${design}`;

async function ask<T>(text: string, design = "", signal?: AbortSignal): Promise<T> {
  const { systemPoolOf } = (await import(__POOL_URL__)) as typeof import("../engine/pool");
  return systemPoolOf(design).ask<T>(text, signal);
}

/** With a spec, only the targets are the teacher's. The rest comes from the built-in exercise that the spec names. */
export const describe = (name: string, spec = ""): Promise<Exercise> => ask(request(name, "", "", { spec }));

/** Grades a design, and reports before the first run and after each. Rejects if the design can't be graded, or after an abort. */
export async function grade(name: string, design: string, progress: (g: Grade) => void, signal: AbortSignal, options: Options = {}): Promise<Grade> {
  const { runs, notes } = await ask<{ runs: string[]; notes: string[] }>(request(name, "runs", design, options), design, signal);
  const g: Grade = { runs: runs.map((title) => ({ title })), notes };
  progress(g);
  await Promise.all(g.runs.map(async (run, i) => {
    run.result = await ask<Result>(request(name, `run ${i}`, design, options), design, signal);
    progress(g);
  }));
  return g;
}
