// Checks an attempt at a challenge on hidden seeds, spread over the worker pool.

import type { AttemptVerdict, SeedBatch } from "../../base/bridge/schema";

/** A progress callback and a cancellation signal. */
export interface Watching {
  readonly progress?: (passed: number, of: number) => void;
  readonly signal?: AbortSignal | undefined;
}

/** The verdict across all seeds. On failure it includes the failing run as a scenario. */
export interface OnSeeds extends AttemptVerdict {
  /** The attempt, as `at T ACTION` lines. */
  readonly actions?: string | undefined;
  readonly passed?: number;
  readonly of?: number;
  readonly scenario?: string | undefined;
}

/** The target duration of one worker request, in ms. */
const batchMs = 200;

/** own: the verdict on the scenario's own seed. of: the number of seeds. tried: the request body that describes the attempt. */
export async function checkHiddenSeeds(own: AttemptVerdict, of: number, tried: string, { progress, signal }: Watching): Promise<OnSeeds> {
  const { pool } = (await import(__POOL_URL__)) as typeof import("./pool");
  let next = 1, size = 1, passed = 0;
  const failures: SeedBatch[] = [];
  const work = async (): Promise<void> => {
    while (next <= of && !failures.length) {
      const first = next, last = Math.min(of, first + size - 1), began = performance.now();
      next = last + 1;
      const batch = await pool.ask(`seeds ${first} ${last}\n${tried}`, signal);
      passed += batch.passed;
      if (batch.verdict) failures.push(batch);
      size = Math.max(1, Math.min(2 * size, Math.round((batchMs * (last - first + 1)) / (performance.now() - began))));
      progress?.(passed, of);
    }
  };
  progress?.(0, of);
  await Promise.all(Array.from({ length: pool.size }, work));
  // Report the lowest failing seed, so that the result doesn't depend on scheduling.
  const [first] = failures.sort((a, b) => (a.seed ?? 0) - (b.seed ?? 0));
  return first?.verdict ? { ...first.verdict, passed: (first.seed ?? 1) - 1, of, scenario: first.scenario } : { ...own, passed, of };
}
