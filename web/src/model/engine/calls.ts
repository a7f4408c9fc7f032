// The client operations up to an event, each with the interval in which it can have taken effect.

import type { OpTurn } from "../../base/bridge/schema";
import type { RunModel } from "./run";

export interface Call {
  readonly op: number;
  readonly client: string;
  readonly says: string;
  readonly answer?: string | undefined;
  /** The response was a failure, or the outcome is unknown. */
  readonly sort?: OpTurn["sort"];
  /** The times of invocation and response; to is Infinity if there has been no response. */
  readonly from: number;
  readonly to: number;
  /**
   * The bounds on its linearization point. Unlike from and to, they break ties between events at the same time. last is Infinity if the
   * operation may never take effect.
   */
  readonly first: number;
  readonly last: number;
}

/** The offset per event that breaks ties in time, in µs. */
const tieBreak = 1e-6;

/** The operations invoked in the first k events, in invocation order. */
export function callsBy(run: RunModel, k: number): Call[] {
  const calls = new Map<number, Call>();
  for (let i = 1; i <= k; i++) {
    const e = run.event(i);
    // Invocations first, since a rejected call gets its response in the same event.
    for (const { op, says } of e?.calls ?? []) {
      calls.set(op, { op, client: e?.n ?? "", says, from: run.timeOf(i), to: Infinity, first: run.timeOf(i) + (i + 0.5) * tieBreak, last: Infinity });
    }
    for (const { op, says, sort } of e?.answers ?? []) {
      const call = calls.get(op), t = run.timeOf(i);
      if (call) calls.set(op, { ...call, answer: says, sort, to: t, last: sort === "unsure" ? Infinity : Math.max(call.first, t + i * tieBreak) });
    }
  }
  return [...calls.values()];
}
