// Pins mark the linearization point of each operation, and so define an order. The reader can move a pin within its operation; by default
// it is at the response. An operation without a response may never have taken effect, in which case its pin is outside the order.

import type { Call } from "../model/engine/calls";

export interface Pinned {
  readonly call: Call;
  /** The linearization point in µs; Infinity if the operation has not taken effect. */
  readonly at: number;
  /** The 1-based position in the order among the operations shown; 0 if it is outside the order. */
  readonly rank: number;
}

export class Pins {
  readonly #moved = new Map<number, number>();

  /** The operations in pin order, followed by those that have not taken effect. */
  of(calls: readonly Call[]): Pinned[] {
    const all = calls.map((call) => ({ call, at: Math.min(Math.max(this.#moved.get(call.op) ?? call.last, call.first), call.last) }));
    return all.sort((a, b) => (a.at === b.at ? 0 : a.at - b.at)).map((p, i) => ({ ...p, rank: p.at === Infinity ? 0 : i + 1 }));
  }

  clear(): void {
    this.#moved.clear();
  }

  put(op: number, at: number): void {
    this.#moved.set(op, at);
  }

  /** Moves an operation to a position in the order, halfway between its new neighbors. */
  rank(among: readonly Pinned[], call: Call, rank: number): void {
    const others = othersInOrder(among, call), after = others[rank - 1];
    if (!after && call.last === Infinity) this.put(call.op, Infinity);
    else this.put(call.op, (Math.max(call.first, others[rank - 2]?.at ?? 0) + Math.min(call.last, after?.at ?? Infinity)) / 2);
  }

  /** Spreads the pins out in the given order, which must respect real time. Other operations return to their default positions. */
  arrange(order: readonly Call[], now: number): void {
    this.clear();
    const earliest: number[] = [], latest: number[] = [];
    for (const { first } of order) earliest.push(Math.max(first, earliest.at(-1) ?? 0));
    for (const { last } of [...order].reverse()) latest.unshift(Math.min(last, latest[0] ?? now));
    for (let from = 0, to = 0; from < order.length; from = to) {
      // Operations with overlapping ranges divide the available time between them.
      for (to = from + 1; to < order.length && (earliest[to] ?? 0) <= (latest[to - 1] ?? 0); ) to++;
      for (let i = from; i < to; i++) {
        const a = earliest[i] ?? 0, b = Math.max(a, latest[i] ?? a);
        this.put(order[i]?.op ?? 0, a + ((b - a) * (i - from + 1)) / (to - from + 1));
      }
    }
  }
}

const othersInOrder = (among: readonly Pinned[], { op }: Call): Pinned[] => among.filter((p) => p.rank && p.call.op !== op);

/**
 * The range of positions that an operation can take. For an operation without a response, the last position means that it has not taken
 * effect.
 */
export function rankRange(among: readonly Pinned[], call: Call): [least: number, most: number] {
  const others = othersInOrder(among, call);
  return [1 + others.filter((p) => p.at < call.first).length, 1 + others.filter((p) => p.at <= call.last).length];
}
