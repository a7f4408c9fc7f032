// What the top bar's menus share. They are popovers, which the browser opens and dismisses.

import { h } from "../../../base/dom/dom";

export function closeMenus(): void {
  for (const menu of document.querySelectorAll<HTMLElement>(".design-menu")) {
    if (!menu.offsetWidth) continue;
    // Before Safari 17, a polyfill toggles a popover when its button is clicked.
    if (typeof menu.hidePopover === "function") menu.hidePopover();
    else document.querySelector<HTMLElement>(`[popovertarget=${menu.id}]`)?.click();
  }
}

/** An entry that closes its menu. */
export const entry = (label: Node | string, go: () => unknown, props: Record<string, string | undefined> = {}): HTMLButtonElement =>
  h("button", { type: "button", class: "entry", ...props, click: () => (closeMenus(), void go()) }, label);
