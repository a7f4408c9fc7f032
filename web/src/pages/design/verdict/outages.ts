// Puts the outages of a verdict into words.

import type { DesignVerdict, RouteOutage } from "../../../base/bridge/schema";
import * as Say from "../../../base/words/design-verdict";
import type { Sentence } from "../../../base/words/design-verdict";

/** Outages of several routes that begin and end within this many µs are told as one. */
const together = 1e6;

const lengthOf = (o: RouteOutage): number => o.end - o.start;
const isTotal = (o: RouteOutage): boolean => o.failed === o.sent;

function coincide(a: RouteOutage, b: RouteOutage): boolean {
  if (a.always || b.always) return a.always === b.always;
  return isTotal(a) && isTotal(b) && Math.abs(a.start - b.start) < together && Math.abs(a.end - b.end) < together;
}

function sentenceOf(first: RouteOutage, group: readonly RouteOutage[]): Sentence {
  const routes = group.map((o) => o.route);
  if (first.always) return Say.neverServed(routes);
  const start = Math.min(...group.map((o) => o.start)), end = Math.max(...group.map((o) => o.end));
  return Say.outage(routes, Math.floor((100 * first.failed) / first.sent), start, end - start);
}

/** Names each route's longest outage, the worst first, and then counts the others. */
export function outageSentences({ outages = [] }: DesignVerdict): Sentence[] {
  const failedTime = (o: RouteOutage): number => (lengthOf(o) * o.failed) / o.sent;
  const sorted = [...outages].sort((a, b) => Number(b.always) - Number(a.always) || failedTime(b) - failedTime(a));
  const worst = sorted.filter((o, i) => sorted.findIndex((other) => other.route === o.route) === i);
  const groups = new Map<RouteOutage, RouteOutage[]>();
  for (const o of worst) {
    const first = [...groups.keys()].find((other) => coincide(other, o)) ?? o;
    groups.set(first, [...(groups.get(first) ?? []), o]);
  }
  const sentences = [...groups].map(([first, group]) => sentenceOf(first, group)), others = sorted.length - worst.length;
  return others ? [...sentences, Say.otherOutages(others)] : sentences;
}
