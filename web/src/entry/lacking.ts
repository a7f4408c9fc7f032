// Fallbacks for older browsers on this site's pages.

import { tell } from "../pages/page/old-browser";

tell("quorum-lab, [data-join]");
// Browsers that have requestClose also dismiss popovers correctly on phones.
if (!("popover" in HTMLElement.prototype && "requestClose" in HTMLDialogElement.prototype)) {
  document.head.appendChild(Object.assign(document.createElement("script"), { src: __POPOVER_URL__ }));
}
