// What a figure says on a page that has only its name, or is of another site.

import type { Put } from "./put";

export enum Words {
  frameTitle = "Quorumlab simulation engine",
  seeWhatThereIs = "Browse scenarios",
  namesNothing = "Nothing to run: this figure has no scenario attribute and no scenario text.",
  tryAgain = "Try again",
  sandboxed = "this page is in a sandboxed iframe, which needs both allow-scripts and allow-same-origin",
}

export const noScenario = (name: Put): string => `There is no scenario called “${name}”. It may have been renamed; each system’s Scenarios tab lists them.`;
export const notLoaded = (why: Put): string => `The scenario could not be loaded: ${why}.`;
export const policyForgets = (site: Put): string => `this page’s Content-Security-Policy must allow frame-src ${site}`;
export const silent = (site: Put): string => `${site} is not responding`;
export const answered = (site: Put, status: Put): string => `${site} returned HTTP ${status}`;
