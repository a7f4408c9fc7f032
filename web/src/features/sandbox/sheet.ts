// In the single-column layouts, a button in the footer opens a section of the side column as a bottom sheet.

import { h, setAttr } from "../../base/dom/dom";

export class Sheet {
  readonly element = h("div", { class: "bottom-sheet" });
  /** Marks the section's place in the side column. */
  readonly #home = document.createComment("");
  #open: { section: HTMLElement; button: HTMLElement } | undefined;

  /** Returns a button that toggles the section. */
  opener(section: HTMLElement, name: string, label: string): HTMLElement {
    const button = h("button", { type: "button", class: `ql-b opener for-${name}`, "aria-expanded": "false", click: () => this.#toggle(section, button) }, label);
    section.tabIndex = -1;
    section.addEventListener("keydown", (e) => {
      if (e.key !== "Escape" || !this.#open) return;
      e.stopPropagation();
      this.close();
    });
    return button;
  }

  /** Closes the sheet, and returns whether it was open. */
  close(): boolean {
    const open = this.#open;
    if (!open) return false;
    this.#open = undefined;
    if (open.section.matches(":focus-within")) open.button.focus({ preventScroll: true });
    this.#home.replaceWith(open.section);
    setAttr(open.button, "aria-expanded", "false");
    return true;
  }

  #toggle(section: HTMLElement, button: HTMLElement): void {
    const wasOpen = this.#open?.section === section;
    this.close();
    if (wasOpen) return;
    this.#open = { section, button };
    section.replaceWith(this.#home);
    this.element.append(section);
    setAttr(button, "aria-expanded", "true");
    section.focus({ preventScroll: true });
  }
}
