// What every screen of a game shares: the header, and the guard against a double tap.

import { fill, h, setText } from "../../base/dom/dom";
import { Words } from "../../base/words/roles";

/** How long a new screen ignores the pointer, so that the second half of a double tap presses nothing. */
const settleMs = 450;

/** What a room adds to a screen: a button in the header, and a bar below it. */
export interface RoomParts {
  button: HTMLElement;
  notice: HTMLElement;
}

export class Frame {
  readonly element: HTMLElement;
  readonly #caption = h("small");
  readonly #note = h("p", { class: "rp-note", role: "status" });
  readonly #body = h("div", { class: "rp-body" });
  readonly #status = h("p", { class: "ql-vh", role: "status" });
  #settling: ReturnType<typeof setTimeout> | undefined;

  constructor(title: string, leave?: () => void, room?: RoomParts) {
    const brand = document.querySelector(".ql-mark > svg")?.cloneNode(true);
    this.element = h("div", { class: "rp-screen" },
      h("header", {},
        h("a", { class: "ql-mark", href: "/roles", "aria-label": Words.allGames }, brand), h("b", {}, title), this.#caption,
        leave && h("button", { type: "button", class: "ql-b quiet", "data-do": "leave", click: leave }, Words.leave), room?.button),
      this.#note, room?.notice, this.#body, this.#status);
  }

  setCaption(text: string): void {
    setText(this.#caption, text);
  }

  /** Shows a line under the header, or none if it is empty. */
  setNote(text: string): void {
    setText(this.#note, text);
  }

  /** Tells screen readers of something that doesn't take the focus. */
  announce(text: string): void {
    if (text) setText(this.#status, text);
  }

  show(content: HTMLElement): void {
    if (content.parentNode === this.#body) return;
    fill(this.#body, content);
    setText(this.#status, "");
    if (this.element.isConnected) scrollTo(0, 0);
  }

  /** Starts the guard, and moves the focus to a heading, where a repeated key presses nothing. An open dialog keeps the focus. */
  settle(heading: HTMLElement | null): void {
    this.element.toggleAttribute("data-settling", true);
    clearTimeout(this.#settling);
    this.#settling = setTimeout(() => this.element.removeAttribute("data-settling"), settleMs);
    // The caller may not have attached the frame yet.
    queueMicrotask(() => document.activeElement?.closest("dialog") || heading?.focus({ preventScroll: true }));
  }
}
