// Tracks the scenario's scripted actions. A manual action discards all later ones, and a reader who is waiting for a scripted crash needs
// to be told.

import type { RunEvent } from "../base/bridge/schema";
import type { RunModel } from "../model/engine/run";

export class ScriptedActions {
  #actions: readonly (readonly [k: number, action: RunEvent])[] = [];

  update(run: RunModel): void {
    const last = run.event(run.actions.at(-1) ?? 0);
    if (run.actions.length === this.#actions.length && last === this.#actions.at(-1)?.[1]) return;
    this.#actions = run.actions.flatMap((k) => {
      const action = run.event(k);
      return action ? [[k, action]] : [];
    });
  }

  /** The scripted actions that are missing from the run after a manual action. */
  lost(run: RunModel): readonly RunEvent[] {
    return this.#actions.filter(([k, { t, x }]) => run.event(k)?.t !== t || run.event(k)?.x !== x).map(([, action]) => action);
  }
}
