// Copies or saves a member's private link. The screen may be projected, so the link appears only if copying fails.

import { privatePath, type Membership } from "../../clients/class-client/keys";
import { publicUrl, siteAddress } from "../../clients/class-client/site-address";
import { h, setText } from "../../base/dom/dom";
import { download, fileName } from "../../features/share/download";
import { Words as Assign } from "../../base/words/assign";
import * as Say from "../../base/words/new-class";
import { Words } from "../../base/words/new-class";

/** The file is a small web page with the link. The desk can open it too. */
function save({ name }: Membership, link: string): void {
  const title = Say.fileTitle(name);
  const body = h("body", {},
    h("h1", {}, title),
    h("p", {}, h("a", { href: link }, Words.openClass)),
    h("p", {}, Assign.keyFileNote),
    h("code", {}, link));
  const page = new Blob([Assign.keyFileHead, h("title", {}, title).outerHTML, body.outerHTML], { type: "text/html" });
  download(fileName([name, "private", "link"], "html"), page);
}

export function privateLinkButtons(member: Membership): HTMLElement {
  // Fetched in advance, because Safari allows copying only during the press.
  const link = siteAddress().then((site) => publicUrl(site, privatePath(member.role, member)));
  const status = h("span", { "aria-live": "polite" }, Words.copyLink);
  const field = h("input", { class: "ql-in", readonly: true, "aria-label": Words.privateLink });

  // The Clipboard API is unavailable over plain HTTP, as on a local network.
  const copyFromField = (text: string): boolean => {
    field.value = text;
    buttons.append(field);
    field.focus();
    field.select();
    if (!document.execCommand("copy")) return false;
    field.remove();
    copyButton.focus();
    return true;
  };
  const copy = async (text: string): Promise<void> => {
    let copied = true;
    try {
      await navigator.clipboard.writeText(text);
    } catch {
      copied = copyFromField(text);
    }
    setText(status, copied ? Words.copied : Words.copyByHand);
  };

  const copyButton = h("button", { type: "button", class: "ql-b", click: () => void link.then(copy) }, status);
  const saveFile = (): void => void link.then((text) => save(member, text));
  const buttons = h("div", { class: "ql-private-link", role: "group", "aria-label": Words.privateLink },
    copyButton,
    member.role === "teacher" && h("button", { type: "button", class: "ql-b", click: saveFile }, Words.saveFile));
  Object.assign(buttons.style, { display: "flex", flexWrap: "wrap", gap: "8px" });
  return buttons;
}
