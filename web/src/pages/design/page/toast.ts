// Shows one short message at a time over the diagram.

import { effect } from "@preact/signals-core";
import { fill, h } from "../../../base/dom/dom";
import { Words } from "../../../base/words/design-page";
import { roleIcon } from "../diagram/icons";
import { part } from "../dom";
import type { Workspace } from "../workspace";

const shownMs = 8000;

let timer: ReturnType<typeof setTimeout> | undefined;
let stopWatching: (() => void) | undefined;

export const notify: Workspace["notify"] = (text, action) => {
  const root = part("toast"), hide = (): void => fill(root);
  const hideLater = (): void => {
    clearTimeout(timer);
    timer = setTimeout(() => (root.matches(":hover, :focus-within") ? hideLater() : hide()), action ? 2 * shownMs : shownMs);
  };
  fill(root, h("div", { class: "ql-toast" }, h("p", {}, text),
    action && h("button", { type: "button", class: "ql-b", click: () => (hide(), action.go()) }, action.label),
    h("button", { type: "button", class: "ql-b quiet", "aria-label": Words.dismiss, click: hide }, roleIcon("cross"))));
  hideLater();
  stopWatching?.();
  stopWatching = effect(() => {
    if (action?.expired?.()) hide();
  });
};

/** Makes a sentence of the engine's message. If it starts with the name of a box or a setting, that keeps its case. */
export function sentence(message: string): string {
  const common = /^(a|an|the|this|that|there|no|not|nothing|only|too|can't|cannot|expected|unknown|add|connect|remove|choose|give|it|its|each|every) /;
  return message.replace(common, (word) => word.charAt(0).toUpperCase() + word.slice(1)).replace(/[^.?!]$/, "$&.");
}
