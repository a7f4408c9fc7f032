// What the browser keeps of the lesson can be forgotten: then the page is as on the first visit.

import type { Notes } from "../page/kept";

export function serveAnew(article: HTMLElement, notes: Notes): void {
  article.querySelector("[data-anew]")?.addEventListener("click", () => {
    notes.forget();
    // Without the place in the address, so that it begins at its beginning.
    location.replace(location.pathname + location.search);
  });
}
