// The verdict of a text, as the engine computes it without recording the run. See wasm/composed/verdict.go.

import type { Asks } from "../../engine/session";
import type { Results } from "../../system/requests";
import { askSystem } from "../ask";
import type { Chart } from "./analysis";

export interface Expectation {
  readonly line: number;
  /** Without the word expect. */
  readonly text: string;
  readonly met: boolean;
  /** The value, or why there is none. */
  readonly got: string;
  readonly unmeasured: boolean;
}

export interface Verdict extends Omit<Results, "parts"> {
  readonly expectations: readonly Expectation[];
  /** Why the run did not do all that its text says, or "". */
  readonly stopped: string;
  /** The parts' invariants that were violated, but that their settings don't guarantee. */
  readonly lapses: readonly string[];
  /** The failed requests that were charged, and lack another of their effects. */
  readonly charged: number;
  readonly refunded: number;
  /** Says that the consumers are too slow, or is "". */
  readonly backlog: string;
  readonly routes: readonly { readonly name: string; readonly sent: number; readonly confirmed: number }[];
  readonly chart: Omit<Chart, "noun">;
}

/** Runs a text in slices. Returns undefined once the verdict is no longer wanted. */
export async function verdictOf(engine: Asks, text: string, wanted: () => boolean): Promise<Verdict | undefined> {
  while (wanted()) {
    const response = await askSystem<Verdict & { more?: boolean }>(engine, `verdict\n${text}`);
    if (!response.more) return wanted() ? response : undefined;
  }
  return undefined;
}
