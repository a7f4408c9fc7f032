// What a room adds around a page's title row: dialogs that hang from its buttons, and a banner under it.

import invitation from "../../../styles/invitation.css";
import own from "../../../styles/invite.css";
import { fill, h, newId } from "../../base/dom/dom";
import { LazyStyles } from "../../base/dom/lazy-styles";
import { icon } from "../../drawing/draw/icons";
import { Words } from "../../base/words/invite";

export const rowStyles = new LazyStyles(invitation + own);

/** The title row's buttons. */
export const pageActions = (): HTMLElement | null => document.querySelector(".ql-page-actions");

export const pageTitle = (): string => document.querySelector("h1")?.textContent.trim() ?? document.title;

export const action = (label: string, go: () => void, main = false): HTMLButtonElement => h("button", { type: "button", class: main ? "ql-b main" : "ql-b", click: go }, label);

/** A modal dialog under the title row. A press outside closes it, and closing removes it. */
export function showDialog(title: string, ...content: Element[]): HTMLDialogElement {
  const id = newId(), close = h("button", { type: "button", class: "ql-b quiet", "aria-label": Words.close, click: () => dialog.close() }, icon("close"));
  const dialog: HTMLDialogElement = h("dialog", { class: "ql-row-dialog", "aria-labelledby": id, close: () => dialog.remove() },
    h("div", {}, h("header", {}, h("h2", { id }, title), close), ...content));
  // A text selection that is dragged out of a field also ends in a click on the dialog.
  let outside = false;
  dialog.addEventListener("pointerdown", (e) => (outside = e.target === dialog));
  dialog.addEventListener("click", (e) => outside && e.target === dialog && dialog.close());
  document.body.append(dialog);
  rowStyles.on(dialog);
  const top = Math.max(0, pageActions()?.getBoundingClientRect().bottom ?? 0) + 6;
  dialog.style.top = `${top}px`;
  // On a phone the title row has several lines, and the dialog must still end on the screen.
  dialog.style.maxHeight = `calc(100dvh - ${Math.max(top, 88) + 16}px)`;
  dialog.showModal();
  return dialog;
}

/** Shows a message above the page's content, in place of any earlier one. */
export function showBanner(text: string, actions: readonly Element[], dismissed?: () => void): void {
  hideBanner();
  const banner = h("section", { class: "ql-room-banner", role: "status" });
  document.querySelector(".ql-hand-in, main")?.before(banner);
  rowStyles.on(banner);
  const dismiss = (): void => {
    hideBanner();
    dismissed?.();
  };
  fill(banner, h("p", {}, text), ...actions, h("button", { type: "button", class: "ql-b quiet", "aria-label": Words.dismiss, click: dismiss }, icon("close")));
}

export function hideBanner(): void {
  document.querySelector(".ql-room-banner")?.remove();
}
