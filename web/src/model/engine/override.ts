// Asks the engine for a scenario with other settings.

import type { Asks, ModuleName } from "../../base/bridge/ask";
import { words } from "../../base/syntax/scenario-lines";
import { Refused } from "./failures";
import { clusterLine, clusterLineOf, editScenario } from "./program";

/** Returns the scenario with settings such as "acks=all nodes=5" in its cluster line. Throws Refused. */
export async function withSettings(engine: Asks, module: ModuleName, text: string, settings: string): Promise<string> {
  if (!settings.trim() || !clusterLineOf(text)) return text;
  try {
    return (await engine.ask(module, `override\n${settings}\n${text}`)).text;
  } catch (e) {
    // A module takes a verb that it doesn't know for a session's, and says so after the verb.
    const tooOld = engine.build && e instanceof Refused && e.message.startsWith("override:");
    if (tooOld) return editClusterLine(text, settings);
    throw e;
  }
}

/** For the stored modules of an old room. It replaces only the settings that are spelled as in the text. */
function editClusterLine(text: string, settings: string): string {
  const byName = new Map([...words(clusterLineOf(text)), ...words(settings)].map((word) => [word.replace(/=.*/, "="), word]));
  const line = [...byName.values()].filter((word) => !word.endsWith("=")).join(" ");
  return editScenario(text, (scenario) => scenario.replace(clusterLine, () => line));
}
