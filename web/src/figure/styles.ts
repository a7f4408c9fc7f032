// The element's style sheet, shared by all figures on a page. On our own pages it is fetched again from the cache, because rules read back
// from a loaded sheet can lose their shorthand properties.

import { abroad } from "../base/dom/site";

let shared: Promise<CSSStyleSheet> | undefined;

export function styles(): Promise<CSSStyleSheet> {
  return (shared ??= load());
}

async function load(): Promise<CSSStyleSheet> {
  const sheet = new CSSStyleSheet();
  try {
    await sheet.replace(await (abroad ? (await import("./on-other-sites")).stylesText() : fetchStyles()));
  } catch {
    // The figure still works without styles. The next one retries.
    shared = undefined;
  }
  return sheet;
}

async function fetchStyles(): Promise<string> {
  const response = await fetch(__STYLES_URL__);
  return response.ok ? response.text() : "";
}
