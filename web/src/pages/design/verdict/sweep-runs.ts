// Runs a design under each of the grader's faults. See protocols/compose/exercise/breaks.go. It uses the pool and not the page's worker,
// since aiming a fault is one long request, which an edit would have to wait for.

import type { DesignBreaks, DesignVerdict, TextResponse } from "../../../base/bridge/schema";
import type { Pool, ReservedWorker } from "../../../model/engine/pool";
import { Words } from "../../../base/words/design-verdict";
import { outcomeOf, type Fault } from "./sweep";
import { sentence } from "./text";

export interface Break extends Fault {
  readonly box: string;
  /** The design that was tried, and the same with this fault. */
  readonly texts?: readonly [design: string, broken: string];
}

async function poolOf(design: string): Promise<Pool> {
  const { systemPoolOf } = (await import(__POOL_URL__)) as typeof import("../../../model/engine/pool");
  return systemPoolOf(design);
}

/** The design, with fault i in place of its incidents. */
export async function brokenText(design: string, i: number): Promise<string> {
  const pool = await poolOf(design);
  return ((await pool.ask(`breaks ${i}\n${design}`)) as TextResponse).text;
}

async function verdictIn(worker: ReservedWorker, text: string): Promise<DesignVerdict> {
  for (;;) {
    const response = await worker.ask(`verdict\n${text}`);
    if (!("more" in response)) return response;
  }
}

async function tried(worker: ReservedWorker, design: string, fault: Break, i: number): Promise<Break> {
  try {
    const { text } = (await worker.ask(`breaks ${i}\n${design}`)) as TextResponse;
    return { ...fault, texts: [design, text], outcome: outcomeOf(await verdictIn(worker, text)) };
  } catch (e) {
    const text = sentence((e as Error).message || Words.unmeasured);
    return { ...fault, outcome: { finding: { state: "unmeasured", text }, audited: false } };
  }
}

/** Tries the faults that have no outcome yet, and reports all after each. Aborting terminates the worker, and rejects. */
export async function sweep(design: string, known: readonly Break[] | undefined, signal: AbortSignal, report: (all: readonly Break[]) => void): Promise<void> {
  const pool = await poolOf(design);
  signal.throwIfAborted();
  const worker = pool.keep();
  signal.addEventListener("abort", () => worker.end());
  try {
    let all: readonly Break[] = known ?? ((await worker.ask(`breaks\n${design}`)) as DesignBreaks).breaks;
    report(all);
    for (const [i, fault] of all.entries()) {
      if (fault.outcome) continue;
      const result = await tried(worker, design, fault, i);
      signal.throwIfAborted();
      all = all.map((other) => (other === fault ? result : other));
      report(all);
    }
  } finally {
    worker.end();
  }
}
