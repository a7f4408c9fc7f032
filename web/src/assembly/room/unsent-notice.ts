// Tells the user what was not sent, until they dismiss it. It floats over the page, because the control that they used may be in
// another tab by now, or on the page before a reload.

import { fill, h } from "../../base/dom/dom";
import { Words } from "../../base/words/room";
import type { Room } from "../../clients/room-client/model";

/** How many messages are shown: the latest. */
const maxShown = 4;

export function showUnsent(room: Pick<Room, "watch" | "unsent" | "dismissUnsent">): void {
  const element = h("div", { class: "ql-toast alarm ql-unsent", role: "alert" });
  let shown: readonly string[] = [];
  room.watch(() => {
    if (room.unsent === shown) return;
    shown = room.unsent;
    if (!shown.length) return element.remove();
    fill(element, h("div", {}, ...shown.slice(-maxShown).map((text) => h("p", { dir: "auto" }, text))), h("button", { type: "button", class: "ql-b", click: () => room.dismissUnsent() }, Words.dismiss));
    document.body.append(element);
  });
}
