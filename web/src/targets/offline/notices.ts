// Notices about the host of an exported page.

import { h } from "../../base/dom/dom";
import { Stored } from "../../clients/room-client/stored";
import { Words } from "../../base/words/offline";
import styles from "./notices.css";

let notice: HTMLElement | undefined;

const button = (label: string, click: () => void, main = false): HTMLElement => h("button", { type: "button", class: main ? "ql-b main" : "ql-b", click }, label);

function show(role: "alert" | "status", text: string, ...buttons: HTMLElement[]): void {
  if (!notice) {
    const sheet = new CSSStyleSheet();
    sheet.replaceSync(styles);
    document.adoptedStyleSheets = [...document.adoptedStyleSheets, sheet];
  }
  if (notice?.isConnected && notice.getAttribute("role") === "alert") return;
  notice?.remove();
  notice = h("div", { class: "ql-updated", role }, h("span", {}, text), ...buttons);
  document.body.append(notice);
}

/** Says that this page's export has been replaced on the host. */
export function showUpdateNotice(): void {
  show("alert", Words.updated, button(Words.reload, () => location.reload(), true), button(Words.dismiss, () => notice?.remove()));
}

/** Says that the host's edits prevent offline use, until the reader dismisses that for the site at root. */
export function showEditedNotice(root: string): void {
  const dismissed = new Stored<boolean>(root, "edited-by-host");
  console.warn(Words.editedAdvice);
  if (dismissed.read()) return;
  show("status", Words.edited, button(Words.dismiss, () => {
    notice?.remove();
    dismissed.write(true);
  }));
}
