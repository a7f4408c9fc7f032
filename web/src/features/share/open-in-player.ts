// A link that opens the current run in the full player.

import { h } from "../../base/dom/dom";
import { icon } from "../../drawing/draw/index";
import { abroad } from "../../base/dom/site";

/**
 * The href is updated on hover, focus and press, so that "open in new tab" and "copy link" include the run. It is updated again on click.
 * refuses: called when a click finds the run too long for a link. Unless it returns true, the plain page opens.
 */
export function playerLink(page: string, label: string | Element, address: () => Promise<string>, refuses?: (why: Error) => boolean): HTMLElement {
  const newTab = abroad || self !== top; // use a new tab from an iframe or another site's page
  const a = h("a", { class: "ql-b quiet", href: page, target: newTab && "_blank", rel: newTab && "noopener" }, icon("full"), label);
  const updateHref = async (): Promise<Error | undefined> => {
    const suffix = await address().catch((why: unknown) => why as Error);
    a.href = typeof suffix === "string" ? page + suffix : page;
    return typeof suffix === "string" ? undefined : suffix;
  };
  let updated = false;
  for (const type of ["pointerenter", "focus", "pointerdown"]) a.addEventListener(type, () => void updateHref());
  a.addEventListener("click", (e) => {
    if (updated || e.ctrlKey || e.metaKey || e.shiftKey || e.altKey) return;
    e.preventDefault();
    void updateHref().then((why) => {
      if (why && refuses?.(why)) return;
      updated = true;
      a.click();
      updated = false;
    });
  });
  return a;
}
