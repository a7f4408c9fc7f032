// What a sandbox's controls and dialogs need from the figure, and from each other.

import type { Asks, Session } from "../engine/session";
import type { FigureOptions } from "../figure/options";
import type { Hands } from "../figure/view";
import type { IncidentHost } from "./incident";

export interface SandboxHost extends IncidentHost, Pick<Hands, "vary" | "startOver"> {
  readonly element: HTMLElement;
  readonly engine: Asks;
  readonly options: FigureOptions;
  /** Why this user can't change the run; undefined if they can. */
  readonly refuses: string | undefined;
  /** False if another user's page restarts a shared run at its limit. */
  readonly leads: boolean;
  redraw(): void;
  rehearse<T>(text: string, use: (session: Session) => Promise<T>): Promise<T>;
  watch(text: string): Promise<void>;
}

/** The ways to change a sandbox's run. They take turns with its own controls. */
export interface Controls {
  /** Reruns with other settings, and returns the reason if that is refused. */
  change(settings: string): Promise<string | undefined>;
  /** Replaces the run with another of the same sandbox, and plays it. */
  watch(text: string): void;
}
