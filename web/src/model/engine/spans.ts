// Builds spans from a run's events. A span is a period during which a node believes something about itself, such as holding a lease.

import type { RunEvent } from "../../base/bridge/schema";
import type { SpanBar } from "./run-items";

interface SpanChange {
  event: number;
  t: number;
  node: string;
  name: string;
  epoch: number;
  on: boolean;
  /** When the node expects the span to end; 0 if it doesn't know. */
  until: number;
}

export class Spans {
  readonly #changes: SpanChange[] = [];
  /** Crashes and removals, which end all of a node's spans. */
  readonly #crashes: { event: number; t: number; node: string }[] = [];

  append(event: number, e: RunEvent, epoch: number): void {
    if (e.f?.split(" ").some((f) => f === "crashed" || f === "removed")) this.#crashes.push({ event, t: e.t, node: e.n });
    for (const { name, on = false, until = 0 } of e.spans ?? []) this.#changes.push({ event, t: e.t, node: e.n, name, epoch, on, until });
  }

  /** Discards everything after event k. */
  drop(k: number): void {
    for (const list of [this.#changes, this.#crashes]) while ((list.at(-1)?.event ?? 0) > k) list.pop();
  }

  /** All spans of the run, grouped by node and name, in time order within each group. */
  bars(): SpanBar[] {
    const lines = new Map<string, SpanChange[]>();
    for (const change of this.#changes) {
      const key = `${change.node} ${change.name}`, line = lines.get(key);
      if (line) line.push(change);
      else lines.set(key, [change]);
    }
    return [...lines.values()].flatMap((line) => this.#barsOf(line));
  }

  #barsOf(changes: readonly SpanChange[]): SpanBar[] {
    const bars: SpanBar[] = [];
    changes.forEach((change, i) => {
      if (!change.on) return;
      const next = changes[i + 1], crash = this.#crashes.find((f) => f.node === change.node && f.event > change.event && f.event <= (next?.event ?? Infinity));
      const to = crash?.t ?? next?.t ?? Infinity, last = bars.at(-1), { node, name, epoch, t: from, until } = change;
      // Mark the part of the span that lasts beyond the end that the node expected.
      const late: [number, number][] = until && until < to ? [[Math.max(until, from), to]] : [];
      if (last?.to === from && changes[i - 1]?.on) bars[bars.length - 1] = { ...last, to, until, late: [...last.late, ...late] };
      else bars.push({ node, name, epoch, from, to, until, late });
    });
    return bars.filter((b) => b.to > b.from);
  }
}

/** The names of the spans to draw: the requested ones, or by default those that don't just repeat the status changes on a node's line. */
export function spansToDraw(bars: readonly SpanBar[], requested: readonly string[] | undefined, sameAsLine: (bar: SpanBar) => boolean): Set<string> {
  if (requested) return new Set(requested);
  return new Set(bars.filter((b) => !sameAsLine(b)).map((b) => b.name));
}
