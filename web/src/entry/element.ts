// The entry point for other sites. It loads the element, or shows a notice if the browser is too old.

import { tell } from "../pages/page/old-browser";

// Our own pages never load this script, so it marks the page for dom/site.ts.
globalThis.quorumlabEmbedded = true;
tell("quorum-lab");
// Fetch the element and its imports in parallel.
__ELEMENT_URLS__.forEach((url) => import(url));
