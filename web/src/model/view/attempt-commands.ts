// What the controls of a challenge can do to the attempt that the figure shows.

import type { Hands } from "./view";

export interface AttemptCommands extends Pick<Hands, "act" | "point" | "step"> {
  /** Replaces the attempt with these lines. */
  restart(text: string): void;
  /** Opens the menu for an action or command beside a button. */
  offer(verb: string, button: HTMLElement): void;
  /** Moves the playhead to a time, in µs. */
  seek(t: number): void;
}
