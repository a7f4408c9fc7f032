// The link that students get, at an address that other devices can reach, with a Copy button.

import { publicUrl, type SiteAddress } from "../../../clients/class-client/site-address";
import { h, newId, setText } from "../../../base/dom/dom";
import * as Say from "../../../base/words/assign";
import { Words } from "../../../base/words/assign";

export const warning = (text: string): HTMLElement => h("p", { class: "ql-caution" }, text);

export function studentsLink(site: SiteAddress, assignment: string): HTMLElement {
  const id = newId(), link = publicUrl(site, `/assignments/${assignment}`), status = h("span", { role: "status" }, Words.copy);
  const field = h("input", { id, class: "ql-in", readonly: true, value: link, focus: () => field.select() });
  const copy = async (): Promise<void> => {
    try {
      await navigator.clipboard.writeText(link);
    } catch {
      // The Clipboard API is unavailable over plain HTTP, as on a local network.
      field.focus();
      if (!document.execCommand("copy")) return;
    }
    setText(status, Words.copied);
  };
  const button = h("button", {
    type: "button", class: "ql-b main", title: Say.copyOf(Words.studentsLink), click: () => void copy(), blur: () => setText(status, Words.copy),
  }, status);
  return h("div", { class: "ql-link-field" },
    h("label", { for: id }, Words.studentsLink),
    h("div", {}, field, button),
    h("p", { class: "dim" }, Words.studentsLinkHelp),
    !site.address && warning(`${Words.unreachable} ${Words.unreachableHelp}`),
    site.near && warning(Words.nearby));
}
