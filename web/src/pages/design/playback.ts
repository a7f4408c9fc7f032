// The recorded run and its playhead, as the canvas's views see them. Times are in µs.

import type { Cell, DesignDescription } from "../../base/bridge/schema";
import type { ReadonlySignal } from "@preact/signals-core";
import type { Session } from "../../model/engine/session";
import type { Chart } from "./analysis";

export interface MachineState {
  readonly health: "up" | "down" | "paused" | "slow" | "cut";
  /** The engine's own word, such as "follower", or "". */
  readonly status: string;
  readonly leads: boolean;
}

export interface BoxState {
  /** Its live number: "618 handled". */
  readonly note: string;
  readonly tone: "" | "warning" | "fault";
  /** The last entries of one of its replicated logs, by machine. Only one box has them: the selected one, or while paused a queue. */
  readonly log?: { readonly title: string; readonly rows: ReadonlyMap<string, readonly Cell[]> };
}

/** The system at the playhead. It changes a few times a second at most. */
export interface Live {
  readonly machines: ReadonlyMap<string, MachineState>;
  readonly boxes: ReadonlyMap<string, BoxState>;
  /** Requests a second from one box to another, by "FROM TO". */
  readonly traffic: ReadonlyMap<string, number>;
  /** The pairs of regions that a partition separates, in one direction or both. */
  readonly cuts: readonly (readonly [string, string])[];
}

/** What is known about a previewed run. */
export interface Trial {
  readonly description: DesignDescription;
  /** Undefined while the verdict is computed. */
  readonly chart?: Chart;
}

export interface Playback {
  /** It changes with each animation frame during playback, and survives edits. */
  readonly t: ReadonlySignal<number>;
  readonly playing: ReadonlySignal<boolean>;
  /** Undefined until the first run has a frame. After an edit it stays as it was until the new run has reached the playhead. */
  readonly live: ReadonlySignal<Live | undefined>;
  /** What the player shows instead of the design's own run, such as a graded one, or undefined. */
  readonly previewed: ReadonlySignal<string | undefined>;
  /** Undefined without a preview, and until the engine has described it. */
  readonly trial: ReadonlySignal<Trial | undefined>;
  /** How long the previewed run is, as far as it has been recorded. */
  readonly previewLength: ReadonlySignal<number>;
  /** Simulated seconds per second. */
  readonly speed: ReadonlySignal<number>;
  setSpeed(speed: number): void;
  toggle(): void;
  seek(t: number): void;
  /** Pauses at an event of the recorded run. */
  show(event: number, t: number): void;
  /** Opens the full player over the diagram, on a part's own stage, or with "" on the whole system. */
  lookInside(part: string): void;
  /** The run of the current design, or the previewed one, recorded to its end. Undefined if a change comes first. */
  recorded(): Promise<Session | undefined>;
  /** Shows another scenario, until the reader returns to the design or changes it. */
  preview(text: string, label: string): void;
}
