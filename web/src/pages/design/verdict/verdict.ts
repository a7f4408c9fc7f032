// The verdict of a text, as the engine computes it without recording the run. See wasm/bridge/composed/verdict.go.

import type { DesignVerdict } from "../../../base/bridge/schema";
import type { Asks } from "../../../base/bridge/ask";
import { askSystem } from "../ask";

/** Runs a text in slices. Returns undefined once the verdict is no longer wanted. */
export async function verdictOf(engine: Asks, text: string, wanted: () => boolean): Promise<DesignVerdict | undefined> {
  while (wanted()) {
    const response = await askSystem(engine, `verdict\n${text}`);
    if (!("more" in response)) return wanted() ? response : undefined;
  }
  return undefined;
}
