// The inbox of a paused or manually driven node: queued messages with their actions, and timers that the user can fire.

import type { NodeFrame } from "../../base/bridge/schema";
import { later, may } from "./toolbar-actions";
import { h } from "../../base/dom/dom";
import { hasFlag, type View } from "../../model/view/view";
import { Words } from "../../base/words/player";
import * as Say from "../../base/words/player";

/** One row, with buttons, for each queued message and timer. */
export function inboxRows(n: NodeFrame | undefined, view: View, act: (line: string) => void): HTMLElement[] {
  if (!n) return [];
  const button = (label: string, line: string, of: string): HTMLElement | null =>
    may(view, line) ? h("button", { type: "button", class: "ql-b", "aria-label": `${label} ${of}`, click: () => act(line) }, label) : null;
  const messages = (n.inbox ?? []).map((m) => {
    const of = Say.kindFrom(m.kind, m.from);
    return h("li", {}, h("span", {}, h("b", {}, m.kind), Say.fromWaits(m.from)), button(Words.deliver, `deliver ${m.m}`, of), button(Words.delay, `delay ${m.m} by=${later}`, of), button(Words.drop, `drop ${m.m}`, of));
  });
  const timers = hasFlag(n, "manual") ? (n.timers ?? []).filter((t) => t.fire) : [];
  return [
    ...messages,
    ...timers.map((t) => h("li", {}, h("span", {}, h("b", {}, t.name), t.waits ? Words.isDueAndWaits : Words.isArmed), button(Words.fire, `fire ${n.id} ${t.fire}`, t.name))),
  ];
}

/** A cache key that changes whenever the rows do. */
export const inboxKey = (n: NodeFrame): string => JSON.stringify([n.id, n.inbox, hasFlag(n, "manual") && n.timers?.map((t) => [t.name, t.fire, t.waits])]);
