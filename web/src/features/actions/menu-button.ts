// The button for one of the action menus. The menus themselves load on demand.

import { h } from "../../base/dom/dom";
import { icon, type IconName } from "../../drawing/draw/index";
import type { Hands, SheetName } from "../../model/view/view";

/** A button that opens a menu next to itself. */
export function menuButton(hands: Hands, name: SheetName, label: string, sign: IconName, more = ""): HTMLElement {
  const b = h("button", { type: "button", class: `ql-b ${more}`, click: () => hands.sheet(name, b) }, icon(sign), label);
  return b;
}
