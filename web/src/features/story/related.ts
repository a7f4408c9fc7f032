// The lessons, labs and interview questions that the page lists for its protocol, in <nav id="related">.

import { abroad } from "../../base/dom/site";

/** Returns copies of the page's related links of one kind, best first. */
export function relatedLinks(figure: Element, kind: "lesson" | "lab"): Node[] {
  return abroad ? [] : [...figure.ownerDocument.querySelectorAll(`#related a[data-kind=${kind}]`)].map((a) => a.cloneNode(true));
}
