// Shows how far a run has been simulated while a figure waits for its opening moment. This module loads on demand.

import type { Session } from "../model/engine/session";
import { hms } from "../base/words/numbers";
import * as Say from "../base/words/loading-indicator";
import { Words } from "../base/words/loading-indicator";
import { ProgressToast } from "./progress-toast";

const pollMs = 250;

/** showProgress reports the session's progress over the figure until opening settles. */
export function showProgress(figure: HTMLElement, session: Session, opening: Promise<unknown>): void {
  const toast = new ProgressToast(figure, Words.simulated);
  toast.element.classList.add("simulating");
  const timer = setInterval(() => {
    const { now, awaited } = session, known = awaited > now;
    // Until the first events arrive, the wait is for the engine, which has its own indicator.
    if (now) toast.show(Say.simulatedTo(hms(now), known ? hms(awaited) : ""), Words.simulating, known ? now / awaited : undefined);
  }, pollMs);
  const end = (): void => {
    clearInterval(timer);
    toast.element.remove();
  };
  opening.then(end, end);
}
