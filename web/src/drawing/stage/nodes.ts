// Which node a card shows, and the state of that node.

import { Words } from "../../base/words/stage";

/** The node that a card or an end belongs to; "" for a group or a card without one. */
export const nodeOf = (id: string): string => (id.startsWith("@") ? "" : (id.split(/[/#]/, 1)[0] ?? ""));

export const isDown = (flags: readonly string[]): boolean => flags.includes("crashed") || flags.includes("ended");

/** The flags that a card shows. Others, such as "unsynced", change often and must not redraw it. */
export const shownFlags = (flags: readonly string[] = []): string[] => flags.filter((f) => f in Words.flags);

/** The words for a node's flags, or "". */
export function flagsText(flags: readonly string[]): string {
  return (isDown(flags) ? flags.filter((f) => f === "crashed" || f === "ended") : flags).map((f) => Words.flags[f]).filter(Boolean).join(", ");
}
