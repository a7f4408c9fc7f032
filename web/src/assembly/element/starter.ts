// Decides whether a figure whose page names no module can start with a starter.

import type { ModuleName } from "../../base/bridge/ask";
import type { Start } from "../../model/engine/site-scenario";
import { scenarioName } from "./shown-parts";

/** The scenario's starter if that runs every figure of the page. Otherwise its full module, so that the page doesn't download both. */
export function moduleToStartWith(lab: Element, { module, starter }: Start): ModuleName | undefined {
  if (!starter) return module;
  const labs = [...new Set([lab, ...document.querySelectorAll("quorum-lab")])];
  // The name of a lesson's scenario doesn't say its protocol, but the starter is known to have this figure's.
  const shown = labs.length > 1 ? labs.map(scenarioName) : [];
  const compared = labs.flatMap((each) => each.getAttribute("against") ?? []);
  const runs = (name: string): boolean => starter.protocols.includes(name.replace(/\/.*/, ""));
  return [...shown, ...compared].every(runs) ? starter.module : module;
}
