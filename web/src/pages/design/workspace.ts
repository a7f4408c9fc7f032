// What the canvas's views share. The design's text is the only state that is saved; everything here is derived from it or is transient.

import type { ReadonlySignal, Signal } from "@preact/signals-core";
import type { Design } from "./design";
import type { Playback } from "./playback";
import type { Analysis } from "./analysis";

export type Selection =
  /** machine: "" for the box itself. */
  | { readonly kind: "box"; readonly name: string; readonly machine: string }
  | { readonly kind: "arrow"; readonly id: string }
  | { readonly kind: "incident"; readonly line: number }
  | { readonly kind: "note"; readonly name: string };

export interface Workspace {
  readonly design: Design;
  readonly playback: Playback;
  readonly analysis: Analysis;
  /** It is cleared when the design no longer has what it names. */
  readonly selection: Signal<Selection | undefined>;
  /** Whether the page has the phone's layout, with the panel as a bottom sheet. */
  readonly narrow: ReadonlySignal<boolean>;
  /** Whether an exercise sets the targets. */
  readonly graded: boolean;
  /** Applies gestures as one change. Returns the name of what they added, or "". If one is refused, it shows why and returns undefined. */
  edit(...gestures: string[]): Promise<string | undefined>;
  /** Shows a short message over the diagram, and announces it. */
  notify(text: string, action?: MessageAction): void;
}

/** The button of a message. */
export interface MessageAction {
  readonly label: string;
  go(): void;
  /** The message disappears once this is true. It may read signals. */
  expired?(): boolean;
}
