// The page's engine. All figures share one worker and one compiled module.

import { Engine } from "../../model/engine/engine";

let shared: Engine | undefined;

export function pageEngine(): Engine {
  return (shared ??= new Engine((engine) => void import("../../figure/loading-indicator").then((m) => m.waiting(engine), () => undefined)));
}
