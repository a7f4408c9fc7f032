// Finds the incidents and the chart of a previewed run.

import type { Asks } from "../../../base/bridge/ask";
import { askSystem } from "../ask";
import { nounOf } from "../verdict/summary";
import { verdictOf } from "../verdict/verdict";
import type { Trial } from "../playback";

/** Calls found as each becomes known. */
export async function examine(engine: Asks, text: string, wanted: () => boolean, found: (trial: Trial) => void): Promise<void> {
  try {
    const description = await askSystem(engine, `describe\n${text}`);
    if (wanted()) found({ description });
    const verdict = await verdictOf(engine, `${description.run.trimEnd()}\n`, wanted);
    if (verdict) found({ description, chart: { ...verdict.chart, noun: nounOf(verdict) } });
  } catch {
    // The player runs the same text, and reports its error.
  }
}
