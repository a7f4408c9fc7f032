// The history of client operations, built from a run's events.

import type { RunEvent } from "../../base/bridge/schema";

interface Operation {
  readonly op: number;
  readonly node: string;
  /** The event number and text of the invocation, followed by those of the response. */
  readonly called: number;
  readonly call: string;
  answered?: number | undefined;
  answer?: string | undefined;
}

export class History {
  /** In invocation order. */
  readonly asked: Operation[] = [];
  /** The events that produced a response. */
  readonly answered: number[] = [];
  readonly #byOp = new Map<number, Operation>();

  append(k: number, e: RunEvent): void {
    // Invocations first, since a rejected call gets its response in the same event.
    for (const { op, says } of e.calls ?? []) {
      const operation: Operation = { op, node: e.n, called: k, call: says };
      this.asked.push(operation);
      this.#byOp.set(op, operation);
    }
    if (e.answers) this.answered.push(k);
    for (const { op, says } of e.answers ?? []) Object.assign(this.#byOp.get(op) ?? {}, { answered: k, answer: says });
  }

  /** Discards everything after event k. */
  drop(k: number): void {
    while ((this.answered.at(-1) ?? 0) > k) this.answered.pop();
    while ((this.asked.at(-1)?.called ?? 0) > k) this.#byOp.delete((this.asked.pop() as Operation).op);
    for (const a of this.asked) if ((a.answered ?? 0) > k) a.answered = a.answer = undefined;
  }
}
