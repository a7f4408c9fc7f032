// A sandbox's modal dialog: a heading, a body that scrolls, and a footer with the buttons.

import css from "../../../styles/sandbox-dialogs.css";
import { h, newId } from "../../base/dom/dom";
import { LazyStyles } from "../../base/dom/lazy-styles";
import { icon } from "../../drawing/draw/index";
import { Words } from "../../base/words/survey";

const styles = new LazyStyles(css);

export const button = (style: string, click: () => void, ...content: (Node | string)[]): HTMLButtonElement =>
  h("button", { type: "button", class: `ql-b ${style}`, click }, ...content);

export class Modal {
  readonly element: HTMLDialogElement;
  readonly heading: HTMLElement;

  constructor(private readonly figure: HTMLElement, name: string, title: string, body: readonly Node[], footer: readonly Node[]) {
    const id = newId(), close = button("quiet", () => this.close(), icon("close"));
    close.setAttribute("aria-label", Words.close);
    this.heading = h("h2", { id, tabindex: -1 }, title);
    // The figure's shortcuts must not act on a run that the dialog covers.
    this.element = h("dialog", { class: `ql-modal ${name}`, "aria-labelledby": id, keydown: (e) => e.stopPropagation() },
      h("div", { class: "modal-head" }, this.heading, close), h("div", { class: "modal-body" }, ...body), h("div", { class: "modal-foot" }, ...footer));
  }

  get open(): boolean {
    return this.element.open;
  }

  show(): void {
    if (this.open) return;
    if (!this.element.isConnected) this.figure.append(this.element);
    styles.on(this.element);
    this.element.showModal();
    this.heading.focus();
  }

  close(): void {
    this.element.close();
  }
}
