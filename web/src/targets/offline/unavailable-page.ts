// The page for a URL that was never visited, when the host can't be reached. It needs no other file.

import { Words } from "../../base/words/offline";
import type { SavedPage } from "./saved-pages";
import { urlOf } from "./scope";
import styles from "./unavailable-page.css";

const escape = (text: string): string => text.replace(/[&<>"]/g, (c) => `&#${c.charCodeAt(0)};`);

/** Marks a template as markup. The caller escapes its values. */
const html = (parts: TemplateStringsArray, ...values: string[]): string => String.raw(parts, ...values);

export function unavailablePage(saved: ReadonlyMap<string, SavedPage>): Response {
  const items = [...saved].sort(([, a], [, b]) => a.title.localeCompare(b.title)).map(([file, { title, complete }]) =>
    html`<li><a href="${escape(urlOf(file.replace(/index\.html$/, "")))}">${escape(title)}</a> ${complete ? "" : Words.partial}</li>`);
  const page = html`<!DOCTYPE html>
<html lang="${Words.language}">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width,initial-scale=1">
<title>${Words.unavailable}</title>
<link rel="icon" href="data:,">
<style>${styles}</style>
<main>
<h1>${Words.unavailable}</h1>
<p>${Words.why}</p>
<button type="button" onclick="location.reload()">${Words.tryAgain}</button>
<h2>${Words.available}</h2>
${items.length ? html`<ul>${items.join("")}</ul>` : html`<p>${Words.nothingSaved}</p>`}
</main>
</html>`;
  return new Response(page, { status: 503, headers: { "content-type": "text/html;charset=utf-8" } });
}
