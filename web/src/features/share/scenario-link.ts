// Makes a link to a scenario that no figure shows.

import type { Asks, ModuleName } from "../../base/bridge/ask";
import { Session } from "../../model/engine/session";
import { buildDigits, encode } from "./link";

/** Returns the link's fragment. A link names its moment by a hash, so this runs the scenario up to time, in µs. */
export async function scenarioFragment(engine: Asks, module: ModuleName, text: string, time = 0): Promise<string> {
  const session = new Session(engine, module, () => undefined, () => undefined);
  try {
    await session.open(text);
    if (time) await session.reach(time);
    const event = Math.max(session.first, time && session.run.countAt(time)), { hash } = await session.frame(event);
    return await encode({ build: (engine.build ?? __BUILD__).slice(0, buildDigits), scenario: "", branch: session.branch, event, time, hash, text });
  } finally {
    session.close();
  }
}
