// What is known about the whole run of the design, as the canvas's views see it. Times are in µs.

import type { RequestChart } from "../../base/bridge/schema";
import type { ReadonlySignal } from "@preact/signals-core";

export interface Chart extends RequestChart {
  /** What a request is called: "ride request". */
  readonly noun: string;
}

/** A numbered step of the request that the reader follows. */
export interface Pin {
  /** From 1, as in the panel. */
  readonly number: number;
  readonly box: string;
  readonly machine: string;
  /** If the step is a call, the box that it goes to; the pin is then on that arrow. Otherwise "". */
  readonly to: string;
  readonly tone: "" | "fault" | "harm";
  readonly text: string;
  readonly event: number;
  readonly t: number;
}

/** A warning is for a design that is degraded, or that may be wrong. */
export type Tone = "" | "passed" | "warning" | "failed";

export interface Analysis {
  /** Whether the verdict is being computed. The other signals keep the previous run's values meanwhile, except for blame and pins. */
  readonly running: ReadonlySignal<boolean>;
  /** The verdict in one line, for a phone. */
  readonly headline: ReadonlySignal<{ readonly text: string; readonly tone: Tone; readonly isAboutOwnRun?: boolean }>;
  readonly chart: ReadonlySignal<Chart | undefined>;
  /** What went wrong in a box, by its name: "30 lost here". */
  readonly blame: ReadonlySignal<ReadonlyMap<string, string>>;
  readonly pins: ReadonlySignal<readonly Pin[]>;
  /** Resolves when the current text has its verdict, or can't have one. The run is recorded after that, so as not to delay the verdict. */
  settled(): Promise<void>;
  follow(id: string): void;
}
