// Fetches built-in scenarios from the site by name.

import { crossOrigin, site } from "../../base/dom/site";
import * as Say from "../../base/words/guest";

/** A scenario as the site serves it. */
export interface Start {
  text: string;
  module?: string;
  /** A smaller module that also runs it, and all the protocols of that module. */
  starter?: { module: string; protocols: string[] };
  /** The prerendered figure, shown until the live one is ready. */
  first?: { class: string; label: string; parts: string[] };
}

/** Fetches a scenario; undefined if there is none with that name. */
export async function scenario(name: string): Promise<Start | undefined> {
  if (!name) return undefined;
  const text = crossOrigin ? await (await import("./other-site")).read(name) : await fetchScenario(name);
  return text === undefined ? undefined : (JSON.parse(text) as Start);
}

async function fetchScenario(name: string): Promise<string | undefined> {
  const response = await fetch(`/scenarios/${name}.json`);
  if (response.status === 404) return undefined;
  if (!response.ok) throw new Error(Say.answered(site, response.status));
  return response.text();
}
