// Tells a player what the protocol has chosen for them. It is derived from the deal, so a reload or an outage can't lose it.

import type { SeatMessage } from "../../base/bridge/schema";
import * as Say from "../../base/words/roles";

/** Describes the protocol's choices since the player's own last one, or returns "". */
export function decidedNotice(messages: readonly SeatMessage[]): string {
  const since = messages.slice(messages.findLastIndex((m) => m.kind === "choice") + 1);
  // A message without a head is part of the round's setup, and took no turn from the player.
  const decided = since.filter((m) => m.kind === "protocol" && m.head !== "");
  const latest = decided.at(-1);
  if (!latest) return "";
  const earlier = decided.reduce((sum, m) => sum + m.times, 0) - 1;
  const notice = Say.decidedForYou(latest.head, latest.text);
  return earlier > 0 ? `${notice} ${Say.decidedEarlier(earlier)}` : notice;
}
