// How much of a recording the diagram shows at first.

import type { View } from "../view/view";

/** The width that one message needs for its label, in px. Labels in different rows share it. */
const pxPerMessage = 40;
/** The window has at least this many messages, if there are that many. */
const leastMessages = 4;
/** The shares of the window before its first event, and after its last. A phone needs twice the latter for its labels. */
const marginBefore = 0.1, marginAfter = 0.18;

/**
 * A window that ends just after event k. It reaches back to as many of that event's causes, and of the verdict's steps, as a diagram
 * of this width can label.
 */
export function windowAt({ run, story }: View, k: number, width: number): { from: number; length: number } {
  const steps = (story?.outcome?.steps ?? []).map((step) => step.event).filter((event) => run.event(event)?.k !== "action");
  const causes = new Set([...run.causes(k), ...steps]), end = run.timeOf(k);
  let start = end, messages = 0;
  for (let i = k; i > 0 && messages <= width / pxPerMessage; i--) {
    if (causes.has(i) || messages < leastMessages) start = run.timeOf(i);
    messages += run.event(i)?.sends?.filter((send) => send.intent !== "beat").length ?? 0;
  }
  const after = width < 520 ? 2 * marginAfter : marginAfter;
  const length = Math.max(end - start, 8 * run.usualFlight) / (1 - marginBefore - after);
  return { from: end - (1 - after) * length, length };
}
