// Shows a notice in place of figures if the browser is too old. Very old browsers must be able to parse this file, so it declares no
// variables: let and const may be too new for them.

import { Words } from "../../base/words/old-browser";

/** Whether figures can run here. The newest features that they need are regex lookbehind in Safari and :has() in Firefox. */
function isSupported(): boolean {
  try {
    return CSS.supports("selector(:has(a))") && !!new RegExp("(?<=a)b");
  } catch {
    return false;
  }
}

function notice(p: HTMLElement): Node {
  p.className = "ql-toast alarm";
  p.textContent = Words.tooOld;
  return p;
}

/** Inserts the notice before each element that matches the selector, if the browser is too old. */
export function tell(selector: string): void {
  if (!isSupported()) {
    [].forEach.call(document.querySelectorAll(selector), (place: Element) => {
      place.setAttribute("data-failed", "");
      place.parentNode?.insertBefore(notice(document.createElement("p")), place);
    });
  }
}
