// Replaces share/one-file-parts.ts in a saved file, which takes the parts from itself to save another moment.

import { original, saved, textOf } from "./saved";

export function template(): Promise<string> {
  const page = original.cloneNode(true) as HTMLElement;
  page.removeAttribute("data-theme");
  for (const place of page.querySelectorAll("#title, #run, #engine")) place.textContent = `{{${place.id}}}`;
  return Promise.resolve((document.doctype ? new XMLSerializer().serializeToString(document.doctype) : "") + page.outerHTML);
}

export const engine = (): Promise<string> => Promise.resolve(textOf("engine"));

export const playerUrl = (): string => saved.player;
