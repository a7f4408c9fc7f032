// Runs a design under each of the grader's faults, at several moments. See protocols/compose/exercise/breaks.go. It uses the pool and not the page's worker,
// since aiming a fault is one long request, which an edit would have to wait for.

import type { DesignBreaks, DesignVerdict, TextResponse } from "../../../base/bridge/schema";
import type { Pool, ReservedWorker } from "../../../model/engine/pool";
import { Gaps } from "../../../base/words/design-sweep";
import { Words } from "../../../base/words/design-verdict";
import { afterTry, nextFault, outcomeOf, type Fault, type Outcome } from "./sweep";
import { sentence } from "./text";

export interface Break extends Fault {
  readonly box: string;
  /** The design that was tried, and the same with this fault at its worst moment. */
  readonly texts?: readonly [design: string, broken: string] | undefined;
}

async function poolOf(design: string): Promise<Pool> {
  const { systemPoolOf } = (await import(__POOL_URL__)) as typeof import("../../../model/engine/pool");
  return systemPoolOf(design);
}

/** The design, with fault i at one of its moments in place of its incidents. */
export async function brokenText(design: string, i: number, moment: number): Promise<string> {
  const pool = await poolOf(design);
  return ((await pool.ask(`breaks ${i} ${moment}\n${design}`)) as TextResponse).text;
}

async function verdictIn(worker: ReservedWorker, text: string): Promise<DesignVerdict> {
  for (;;) {
    const response = await worker.ask(`verdict\n${text}`);
    if (!("more" in response)) return response;
  }
}

/** Runs a fault at its next moment. */
async function runOf(worker: ReservedWorker, design: string, fault: Break, i: number): Promise<[Outcome, Break["texts"]]> {
  try {
    const { text } = (await worker.ask(`breaks ${i} ${fault.tries}\n${design}`)) as TextResponse;
    return [outcomeOf(await verdictIn(worker, text)), [design, text]];
  } catch (e) {
    const text = sentence((e as Error).message || Words.unmeasured);
    return [{ finding: { state: "unmeasured", text }, gap: Gaps.unmeasured }, undefined];
  }
}

/** Tries the faults that are not settled yet, and reports all after each run. Aborting terminates the worker, and rejects. */
export async function sweep(design: string, known: readonly Break[] | undefined, signal: AbortSignal, report: (all: readonly Break[]) => void): Promise<void> {
  const pool = await poolOf(design);
  signal.throwIfAborted();
  const worker = pool.keep();
  signal.addEventListener("abort", () => worker.end());
  try {
    let all: readonly Break[] = known ?? ((await worker.ask(`breaks\n${design}`)) as DesignBreaks).breaks.map((b) => ({ moments: 1, ...b, tries: 0 }));
    report(all);
    for (let fault; (fault = nextFault(all)); ) {
      const i = all.indexOf(fault), [outcome, texts] = await runOf(worker, design, fault, i);
      signal.throwIfAborted();
      const result = afterTry(fault, outcome), isWorst = result.outcome?.moment === fault.tries;
      all = all.map((other, j) => (j !== i ? other : isWorst ? { ...result, texts } : result));
      report(all);
    }
  } finally {
    worker.end();
  }
}
