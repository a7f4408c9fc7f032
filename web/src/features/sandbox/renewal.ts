// Restarts a sandbox that has had no incident before it reaches a limit, so that it can be left running.

import type { Session } from "../../model/engine/session";
import type { Hands, View } from "../../model/view/view";

/** Whether a run has an action that does more than put load on the cluster. */
const hasFault = ({ run }: Pick<View, "run">): boolean => run.actions.some((k) => !/^(load|run|seed)\b/.test(run.event(k)?.x ?? ""));

const renewed = new WeakSet<Session>();

/** The engine computes ahead of playback, so the limit is known before the playhead gets there. */
export function renewAtLimit(view: View, hands: Pick<Hands, "startOver">): void {
  const { session, playing, own, decl } = view;
  if (!playing || own || !session.ahead || renewed.has(session) || !/^(events|bytes|time)$/.test(session.ended?.reason ?? "")) return;
  // A run that ends during its warm-up would restart forever.
  if (session.branches.length > 1 || hasFault(view) || session.now <= 2 * (decl.sandbox?.warmup ?? Infinity)) return;
  renewed.add(session);
  void hands.startOver();
}
