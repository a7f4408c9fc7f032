// Loads the code for regions and hash rings on demand, since few runs have them.

import type { Frame } from "../../base/bridge/schema";

type Mapping = typeof import("./map-marks");

let mapping: Mapping | undefined;

/** Loads it if the frame needs it. Frames with regions or a hash ring have a regions list, which may be empty. */
export async function bringMap({ regions }: Pick<Frame, "regions">): Promise<void> {
  if (regions) mapping ??= await import("./map-marks");
}

/** The module, once it has loaded. */
export const mapped = (): Mapping | undefined => mapping;
