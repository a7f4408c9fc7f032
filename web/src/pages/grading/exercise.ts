// Asks the grader, protocols/compose/exercise. It runs in the pool's workers, so the player never waits for it and a grade can be canceled.

import type { Exercise, ExerciseResponse, ExerciseResult, ExerciseRuns } from "../../base/bridge/schema";

export interface Grade {
  readonly runs: readonly { readonly title: string; result?: ExerciseResult }[];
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

/** Which member of ExerciseResponse answers each question. */
interface Answers {
  "": Exercise;
  runs: ExerciseRuns;
  [question: `run ${number}`]: ExerciseResult;
}

type Send = (request: `exercise ${string}`) => Promise<ExerciseResponse>;

/** Returns a function that asks the module `system` about an exercise. */
export const askerOf = (send: Send, name: string, { spec = "", secret = "" }: Options) => <Q extends keyof Answers>(question: Q, design: string) =>
  send(`exercise ${encodeURIComponent(name)} ${question} secret-bytes=${bytes(secret)} spec-bytes=${bytes(spec)}\n${secret}${spec}${design}`) as Promise<Answers[Q]>;

const inPool = (design = "", signal?: AbortSignal): Send => async (request) => {
  const { systemPoolOf } = (await import(__POOL_URL__)) as typeof import("../../model/engine/pool");
  return systemPoolOf(design).ask(request, signal);
};

/** With a spec, only the targets are the teacher's. The rest comes from the built-in exercise that the spec names. */
export const describe = (name: string, spec = ""): Promise<Exercise> => askerOf(inPool(), name, { spec })("", "");

/** Grades a design, and reports before the first run and after each. Rejects if the design can't be graded, or after an abort. */
export async function grade(name: string, design: string, progress: (g: Grade) => void, signal: AbortSignal, options: Options = {}): Promise<Grade> {
  const ask = askerOf(inPool(design, signal), name, options), { runs, notes } = await ask("runs", design);
  const g: Grade = { runs: runs.map((title) => ({ title })), notes };
  progress(g);
  await Promise.all(g.runs.map(async (run, i) => {
    run.result = await ask(`run ${i}`, design);
    progress(g);
  }));
  return g;
}
