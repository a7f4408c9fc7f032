// How to join a room that is on this page.

import { h } from "../../base/dom/dom";
import { icon } from "../../drawing/draw/icons";
import { copy } from "../../features/share/moment-link";
import { Words } from "../../base/words/invite";
import { codeInGroups } from "./code";
import { fetchInvitation } from "./join-code";
import { addressOf } from "../../clients/room-client/page-path";

/** The link with its Copy button, then the code and the QR code. The server knows an address that other devices can reach. */
export async function waysIn(code: string): Promise<Node[]> {
  const fetched = await fetchInvitation(code).catch(() => undefined), invitation = fetched && document.importNode(fetched, true);
  const link = new URL(addressOf(location.pathname, code), invitation?.querySelector("#room-link")?.textContent ?? location.href).href;
  const field = h("input", { class: "ql-in", readonly: true, value: link, "aria-label": Words.link, focus: () => field.select() }), label = h("span", { role: "status" }, Words.copy);
  const press = async (): Promise<void> => {
    let copied = await copy(Promise.resolve(link));
    // The Clipboard API is unavailable over plain HTTP, as on a local network.
    if (!copied) {
      field.focus();
      copied = document.execCommand("copy");
    }
    if (copied) label.textContent = Words.copied;
  };
  // The field replaces the invitation's own link. Only the server's other addresses are still of use.
  const details = invitation?.querySelector("details"), others = details?.querySelector("ul");
  if (others) details?.replaceChildren(h("summary", {}, others.previousElementSibling?.textContent), others);
  else details?.remove();
  return [
    h("div", { class: "ql-field-row" }, field, h("button", { type: "button", class: "ql-b main", click: () => void press() }, icon("copy"), label)),
    invitation ?? h("b", { class: "ql-typed" }, codeInGroups(code)),
  ];
}
