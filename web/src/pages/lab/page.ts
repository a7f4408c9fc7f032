// Finds the parts of a lab page, which server/internal/pages/labs.templ renders.

import * as Say from "../../base/words/lab";

/** The element with the ID lab-NAME. */
export function part(name: string): HTMLElement {
  const element = document.getElementById(`lab-${name}`);
  if (!element) throw new Error(Say.missingPart(`#lab-${name}`));
  return element;
}
