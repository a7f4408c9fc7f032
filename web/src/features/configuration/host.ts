// What a sandbox's dialogs need from the figure and from the sandbox.

import type { Figure } from "../../figure/figure";

export type DialogHost = Pick<Figure, "element" | "engine" | "player" | "refuses" | "redraw"> & {
  readonly opener: Pick<Figure["opener"], "rehearse">;
};

/** The ways to change a sandbox's run. They take turns with its own controls. */
export interface Controls {
  /** Reruns with other settings, and returns the reason if that is refused. */
  change(settings: string): Promise<string | undefined>;
  /** Replaces the run with another of the same sandbox, and plays it. */
  watch(text: string): void;
}
