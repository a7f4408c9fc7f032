// Describes a violation at the current event: of an invariant, or of the consistency that clients observe.

import type { View } from "../model/view/view";
import * as Say from "../base/words/player";

/** A sentence with the offending values; undefined if the event violates nothing. */
export function violationText({ run, k, frame, decl }: View): string | undefined {
  const bad = run.event(k)?.bad, seen = frame.invariants?.find((i) => !i.ok && i.event === k);
  if (!bad && !seen) return undefined;
  if (bad?.line && bad.name === "engine") return Say.programError(bad.text);
  const title = seen?.title ?? decl.invariants?.find((i) => i.name === bad?.name)?.title;
  const sentence = Say.isBroken(title ? `“${title}”` : (bad?.name ?? ""), bad?.text ?? seen?.says ?? "");
  return !bad && seen?.because ? `${sentence}. ${Say.notGuaranteed(seen.because)}` : sentence;
}
