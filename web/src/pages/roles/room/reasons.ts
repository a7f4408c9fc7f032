// Why a player's questions were left to the protocol. A deal says only that they were; the log's choice entries say why.

import type { Deal, RoundView, SeatMessage } from "../../../base/bridge/schema";
import type { Entry } from "../../../clients/room-client/frames";
import { reasons, Words } from "../../../base/words/tables";

/** The text of a choice entry that has no option. */
export type Reason = keyof typeof reasons;

const isReason = (text: unknown): text is Reason => typeof text === "string" && Object.hasOwn(reasons, text);

/** The reasons for a seat's unanswered questions, oldest first. of: the entry that began the deal. */
export function reasonsFor(log: readonly Entry[], table: number, of: number, deal: Deal, seat: number): string[] {
  // A rewound deal keeps answers that were given in an earlier one.
  const skips = log.flatMap((e) => (e.is === "choice" && e.table === table && !e.do && (e.of ?? 0) <= of ? [e] : []));
  return deal.answers.filter((a) => !a.option).flatMap(({ q }) => {
    const entry = skips.findLast((e) => (e.q ?? 0) === q);
    if (!entry || (entry.seat ?? 0) !== seat) return [];
    return [isReason(entry.text) ? reasons[entry.text] : Words.notAnswered];
  });
}

/** Adds the reasons to those of the player's own messages for which the engine has none. */
export function withReasons(view: RoundView, why: readonly string[]): RoundView {
  if (!view.node || why.length === 0) return view;
  let count = 0;
  const explain = (m: SeatMessage): SeatMessage => {
    if (m.kind !== "protocol" || m.text) return m;
    count += m.times;
    return { ...m, text: why[count - 1] ?? Words.notAnswered };
  };
  const node = { ...view.node, messages: view.node.messages.map(explain) };
  if (!view.debrief) return { ...view, node };
  return { ...view, node, debrief: { ...view.debrief, nodes: view.debrief.nodes.map((n) => (n.seat === node.seat ? node : n)) } };
}
