// What the reader has chosen to look at. The figure's commands change it, and the painter puts it in each view.

import type { Session } from "../model/engine/session";
import type { Ref } from "../model/view/scene";
import { Causes } from "./causes";
import { TimeWindow } from "./time-window";

export class ViewState {
  /** The selected node, message or link. */
  chosen: Ref | undefined;
  /** The one that the reader points at. */
  focus: Ref | undefined;
  /** The most recently chosen goal. */
  goal = "";
  readonly causes = new Causes();
  readonly window: TimeWindow;

  /** length: the length of the time window that the author set, in µs. */
  constructor(length: number | undefined) {
    this.window = new TimeWindow(length);
  }

  /** Resets the window and the selection, for a new run. */
  reset(): void {
    this.window.reset();
    this.chosen = this.focus = undefined;
  }

  /** Falls back to a default if the session's protocol doesn't have the last chosen goal. */
  goalOf({ decl: { goals = [] } }: Session): string {
    const name = this.goal.split(" ", 1)[0];
    return name === "violated" || goals.some((g) => g.name === name) ? this.goal : (goals[0]?.name ?? "violated");
  }
}
