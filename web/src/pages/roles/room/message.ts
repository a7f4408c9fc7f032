// A screen with one message, for when there is no game to show.

import { h } from "../../../base/dom/dom";
import type { Line } from "../../../clients/room-client/model";
import { action } from "../../../assembly/room/title-row";
import { Words as Faces } from "../../../base/words/faces";
import { Words } from "../../../base/words/tables";
import { Frame } from "../frame";
import type { RolesPage } from "../page";

export function messageScreen(page: RolesPage, heading: string, text = "", ...actions: HTMLElement[]): HTMLElement {
  const frame = new Frame(page.title), title = h("h1", { tabindex: -1 }, heading);
  frame.show(h("div", { class: "rp-lobby" }, title, h("p", {}, text), h("div", { class: "rp-go" }, ...actions)));
  frame.settle(title);
  return frame.element;
}

export const waysOut = (page: RolesPage): HTMLElement[] =>
  [h("a", { class: "ql-b", href: `/roles/${page.protocol}` }, Words.playAlone), h("a", { class: "ql-b", href: "/room" }, Words.otherCode)];

/** Returns the screen for a page that is no longer in its room, or undefined if it is. */
export function outsideScreen(page: RolesPage, { is, say }: Line, resume: () => void): HTMLElement | undefined {
  switch (is) {
    case "ended": return messageScreen(page, Words.ended, say ?? Words.endedText, ...waysOut(page));
    case "out": return messageScreen(page, Faces.outHeading, say, ...waysOut(page));
    case "older": return messageScreen(page, Faces.olderHeading, Words.olderText, ...waysOut(page));
    case "elsewhere": return messageScreen(page, Faces.elsewhereHeading, Faces.elsewhereText, action(Faces.useHere, resume, true));
    case "closed": return messageScreen(page, Faces.closedHeading, say, action(Faces.connectNow, resume, true), ...waysOut(page));
    default: return undefined;
  }
}
