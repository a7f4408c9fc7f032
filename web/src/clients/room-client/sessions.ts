// All that was done in a room, as texts that the playground plays: one for each scenario that it has had. It is computed here, also of
// a room that one is not in.

import type { Asks } from "../../base/bridge/ask";
import { Engine } from "../../model/engine/engine";
import { fold, foldIn, moduleFor, runBuild, type Folded } from "./engines";
import type { Entry } from "./frames";
import { Mirror } from "./mirror";
import { buildOf, nowhere } from "./state";

/** room: the number under which the log has been folded. */
export async function sessionsOf(engine: Asks, room: number, log: readonly Entry[], folded: Omit<Folded, "outcomes">): Promise<string[]> {
  const texts: string[] = [];
  for (const [b, { of, replaced }] of folded.state.branches.entries()) {
    if (of >= 0 || replaced) continue;
    const module = await moduleFor(engine, log, folded, b), mirror = new Mirror(engine, module, () => undefined, () => undefined);
    if (module !== folded.module) await foldIn(engine, module, room, log, 0);
    try {
      await mirror.join(room, b, b);
      texts.push(await mirror.script(true));
    } finally {
      mirror.close();
    }
  }
  return texts;
}

/** What an engine of its own calls the only room that it has. */
const only = 1;

/** The same from a log alone. */
export async function sessionsIn(log: readonly Entry[]): Promise<string[]> {
  const engine = new Engine();
  try {
    await runBuild(engine, buildOf(log));
    return await sessionsOf(engine, only, log, await fold(engine, only, log, 0, { module: "", state: nowhere }));
  } finally {
    engine.restart();
  }
}
