// A panel that a button opens. In a wide window it is a column of its own. Below 1,280 px it takes the place of the player's side
// column, and in a window with one column it is a sheet at the bottom.

import { h, newId, setAttr, setText } from "../../base/dom/dom";
import { icon } from "../../drawing/draw/index";
import { Words } from "../../base/words/faces";
import type { PagePlaces } from "./places";

export class Drawer {
  readonly element = h("aside", { class: "ql-drawer", id: newId(), hidden: true, tabindex: -1, keydown: (e) => this.#onKey(e as KeyboardEvent) });
  readonly button = h("button", { type: "button", class: "ql-b quiet ql-drawer-button", "aria-expanded": "false", "aria-controls": this.element.id, click: () => this.#toggle() });
  readonly #title = h("h2");
  readonly #label = h("span", { class: "no-phone" });
  readonly #detail = h("small", { class: "no-phone" });
  readonly #count = h("em", { hidden: true });
  readonly #wide = matchMedia("(min-width: 1121px)");

  constructor(private readonly places: PagePlaces, sign: Element, /** Called after it opens or closes. */ private readonly toggled: () => void) {
    const close = h("button", { type: "button", class: "ql-b quiet", "aria-label": Words.close, click: () => this.#toggle() }, icon("close"));
    this.element.append(h("header", {}, this.#title, close));
    this.button.append(sign, this.#label, " ", this.#count, " ", this.#detail);
    this.element.addEventListener("focusout", (e) => this.#keepFocus(e));
    this.#wide.addEventListener("change", this.#place);
    places.main.addEventListener("ql-uncover", this.#uncover);
    this.#place();
  }

  /** Whether it is a column rather than a sheet. */
  get docked(): boolean {
    return this.#wide.matches;
  }

  get open(): boolean {
    return !this.element.hidden;
  }

  set open(open: boolean) {
    if (open === this.open) return;
    // Hiding the focused element would send the keyboard back to the top of the page.
    if (!open && this.element.contains(document.activeElement)) this.button.focus({ preventScroll: true });
    this.element.hidden = !open;
    setAttr(this.button, "aria-expanded", String(open));
    this.#cover();
    this.toggled();
  }

  /** Shows a heading other than its name. */
  setHeading(content: Element): void {
    this.#title.replaceWith(h("h2", {}, content));
  }

  /** Sets its name, and the number of things in it that need attention. The button shows that number while it is closed. */
  label(name: string, waiting: number, detail = ""): void {
    for (const e of [this.#title, this.#label]) setText(e, name);
    setAttr(this.element, "aria-label", name);
    this.#count.hidden = waiting === 0 || this.open;
    setText(this.#count, String(waiting));
    setText(this.#detail, detail);
    // Voice control needs all of the button's visible text in its name.
    setAttr(this.button, "aria-label", [name, !this.#count.hidden && waiting, detail].filter(Boolean).join(" "));
  }

  #toggle(): void {
    this.open = !this.open;
    if (this.open) this.element.focus({ preventScroll: true });
  }

  /** A form that closes under the keyboard would send the focus to the page, whose keys control playback. */
  #keepFocus({ target, relatedTarget }: FocusEvent): void {
    const wasHidden = !relatedTarget && (target as Element).closest("[hidden]") !== null;
    if (wasHidden && this.open) this.element.focus({ preventScroll: true });
  }

  #onKey(e: KeyboardEvent): void {
    // In a popover, Escape closes only the popover.
    if (e.key !== "Escape" || (e.target as Element).closest("[popover], [popovertarget]")) return;
    e.stopPropagation();
    this.open = false;
  }

  readonly #place = (): void => {
    const { element, docked, places: { run, main } } = this;
    // On the design canvas and in a lab, the player is only a part of the page.
    const lab = docked && run?.lab.parentElement === main ? run.lab : undefined;
    element.classList.toggle("bottom", !docked);
    setAttr(element, "slot", lab && "drawer");
    (lab ?? main).append(element);
    this.#cover();
  };

  /** The reader has asked for something in the side column. */
  readonly #uncover = (): void => {
    if (this.element.slot && !matchMedia("(min-width: 1280px)").matches) this.open = false;
  };

  #cover(): void {
    // Beside the whole page, it starts below the header. Tables have their header inside main.
    this.element.style.setProperty("--top", `${this.places.run ? this.places.main.offsetTop : 0}px`);
    this.places.run?.annex.cover(this.open && this.element.slot !== "");
  }

  close(): void {
    this.#wide.removeEventListener("change", this.#place);
    this.places.main.removeEventListener("ql-uncover", this.#uncover);
    this.places.run?.annex.cover(false);
    this.element.remove();
    this.button.remove();
  }
}
