// What a figure says on a page that has only its name, or is of another site.

import type { Put } from "./put";

export enum Words {
  frameTitle = "Quorumlab simulation engine",
  seeWhatThereIs = "Browse scenarios",
  namesNothing = "Nothing to run: this figure has no scenario attribute and no scenario text.",
  changedByMarkdown = "Markdown has changed this figure’s text. Put the text in a fenced code block inside the element, with a blank line before and after the block.",
  tryAgain = "Try again",
  sandboxed = "this page is in a sandboxed iframe, which needs both allow-scripts and allow-same-origin",
}

export const noScenario = (name: Put): string => `There is no scenario called “${name}”. It may have been renamed; each system’s Scenarios tab lists them.`;
export const noSandbox = (name: Put): string => `There is no sandbox called “${name}”. Use the name in a system’s URL, such as “kafka” for /play/kafka.`;
export const unknownPart = (word: Put, valid: Put): string => `The show attribute has an unknown part, “${word}”. The valid parts are: ${valid}.`;
export const notATime = (text: Put): string => `The at attribute, “${text}”, is not a time. Write a number and its unit, such as “513ms” or “1.5s”.`;
export const notLoaded = (why: Put): string => `The scenario could not be loaded: ${why}.`;
export const policyForgets = (site: Put): string => `this page’s Content-Security-Policy must allow frame-src ${site}`;
export const silent = (site: Put): string => `${site} is not responding`;
export const answered = (site: Put, status: Put): string => `${site} returned HTTP ${status}`;
