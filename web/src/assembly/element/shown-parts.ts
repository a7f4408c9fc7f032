// Reads which scenario an element names, and which parts of the sandbox page it shows.

import { iframeParts, sandboxParts } from "../../figure/options";

/** Each of these attributes asks for another layout. */
const otherLayouts = ["controls", "compact", "clocks", "spans", "window", "compare", "against", "tools"];

/** The name of the element's built-in scenario, or "". sandbox="kafka" is short for scenario="kafka/sandbox". */
export function scenarioName(lab: Element): string {
  const protocol = lab.querySelector('[slot="text"]') ? "" : lab.getAttribute("sandbox");
  return lab.getAttribute("scenario") ?? (protocol ? `${protocol}/sandbox` : "");
}

export const namesSandbox = (lab: Element): boolean => /^[^/]+\/sandbox$/.test(scenarioName(lab));

/** The words of the show attribute, which may be invalid, or else the default parts. Undefined if the element has another layout. */
export function shownParts(lab: Element): readonly string[] | undefined {
  if (lab.hasAttribute("controls") || lab.hasAttribute("compact")) return undefined;
  const listed = lab.getAttribute("show")?.match(/[^\s,]+/g);
  if (listed) return listed;
  if (namesSandbox(lab) && !otherLayouts.some((name) => lab.hasAttribute(name))) return sandboxParts;
  // The small layout takes the height that it needs, which an iframe can't give it.
  return lab.closest(".ql-embed") ? iframeParts : undefined;
}
