// Reads the scenario that a page puts inside the element.

import { scenarioName } from "./shown-parts";

/**
 * The text of the element's <pre slot="text">, or "". An element that names no scenario may hold a code block from Markdown instead.
 * Renderers add wrappers, labels and line numbers to that, and the code comes last.
 */
export function ownText(lab: Element): string {
  const block = lab.querySelector('[slot="text"]') ?? (scenarioName(lab) ? undefined : [...lab.querySelectorAll("pre")].at(-1));
  return dedent(block?.textContent ?? "");
}

/** A program may be indented with the markup around it, so the indentation of its line "====" is removed from every line. */
export function dedent(text: string): string {
  const indent = /^([ \t]*)====\s*$/m.exec(text)?.[1];
  return indent ? text.replace(new RegExp(`^${indent}`, "gm"), "") : text;
}

/** The element's <pre slot="text">, if a Markdown renderer has turned part of its text into markup. */
export const renderedText = (lab: Element): Element | null => lab.querySelector('[slot="text"]:has(> :is(p, pre, h1, h2, h3, ul, div))');
