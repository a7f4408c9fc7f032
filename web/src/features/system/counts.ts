// A system's results: availability, latency and cost, and the IDs behind each count.

import type { OutcomeCount, SystemResults } from "../../base/bridge/schema";
import { h } from "../../base/dom/dom";
import { span } from "../../model/engine/time";
import { number } from "../../base/words/numbers";
import * as Say from "../../base/words/system";
import { Words } from "../../base/words/system";
import { idsOf } from "./requests";

/** The IDs of a count that are listed until the reader asks for all. */
const firstIds = 24;


export const idButton = (id: string, follow: (id: string) => void): HTMLElement => h("button", { type: "button", class: "ql-b quiet tiny id", "aria-label": Say.followId(id), click: () => follow(id) }, id);

function row(title: string, value: string, note?: string): HTMLElement[] {
  return [h("span", {}, title), h("small", {}, note), h("b", {}, value)];
}

function countRow(count: OutcomeCount, open: ReadonlySet<string>, follow: (id: string) => void): HTMLElement | null {
  const ids = idsOf(count), title = Say.countTitle(count.name);
  if (!ids.length) return count.harm ? h("div", { class: "line", "data-count": count.name }, ...row(title, count.unmeasured ? Words.none : "0", count.unmeasured)) : null;
  const showAll = h("button", { type: "button", class: "ql-b quiet tiny", click: () => {
    const rest = ids.slice(firstIds).map((id) => idButton(id, follow));
    showAll.replaceWith(...rest);
    rest[0]?.focus();
  } }, Say.showAll(number(ids.length)));
  return h("details", { class: count.harm ? "harmed" : undefined, "data-count": count.name, open: open.has(count.name) },
    h("summary", { class: "line" }, ...row(title, number(ids.length))),
    h("div", { class: "ids" }, ...ids.slice(0, firstIds).map((id) => idButton(id, follow)), ids.length > firstIds && showAll));
}

/** Records which counts are expanded, before their rows are replaced. A toggle event could come too late for that. */
export function rememberOpen(rows: HTMLElement, open: Set<string>): void {
  for (const details of rows.querySelectorAll<HTMLDetailsElement>("details[data-count]")) {
    const name = details.dataset["count"] ?? "";
    if (details.open) open.add(name);
    else open.delete(name);
  }
}

const line = (title: string, value: string, note?: string): HTMLElement => h("div", { class: "line" }, ...row(title, value, note));

function availabilityRows({ availability, confirmed, counts, outages = [] }: SystemResults): HTMLElement[] {
  const sizeOf = (name: string): number => counts.flatMap((c) => (c.name === name ? idsOf(c) : [])).length;
  // A room's older module has only the totals.
  const routes = availability ?? [{ route: "", served: confirmed, failed: sizeOf("failed") }].filter((r) => r.served + r.failed > 0);
  if (!routes.length) return [line(Words.availability, Words.none)];
  const note = sizeOf("refused") ? Say.served : Say.confirmed;
  return [
    // Rounded down, so that 100% means that nothing failed.
    ...routes.map(({ route, served, failed }) => line(routes.length > 1 ? Say.availabilityOf(route) : Words.availability,
      `${number(Math.floor((1000 * served) / (served + failed)) / 10, 1)}%`, note(number(served), number(served + failed)))),
    ...outages.map((o) => line(Say.outageOf(o.route), span(o.end - o.start), Say.outageNote(number(o.failed), number(o.sent), span(o.start)))),
  ];
}

/** open: the names of the counts whose IDs are shown. */
export function countRows(results: SystemResults, open: ReadonlySet<string>, follow: (id: string) => void): (HTMLElement | null)[] {
  const { confirmed, p50, p99, cost, counts } = results;
  return [
    ...counts.map((c) => countRow(c, open, follow)),
    results.open ? line(Words.inFlight, number(results.open), Words.noResponse) : null,
    ...availabilityRows(results),
    line(Words.latency, confirmed ? Say.latency(span(p50), span(p99)) : Words.none),
    line(Words.cost, number(cost), Words.costUnit),
  ];
}
