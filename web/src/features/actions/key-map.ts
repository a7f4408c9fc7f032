// The help dialog, opened with "?": a legend of the visible symbols and, except on phones, the keyboard shortcuts.

import { fill, h } from "../../base/dom/dom";
import { icon } from "../../drawing/draw/index";
import { lettersOn, lettersStorageKey, activeKeys } from "./keys";
import { Legend } from "../../figure/legend";
import type { View } from "../../model/view/view";
import { Words as Marks } from "../../base/words/marks";
import { Words } from "../../base/words/texts";

function setLettersOn(on: boolean): void {
  try {
    if (on) localStorage.removeItem(lettersStorageKey);
    else localStorage.setItem(lettersStorageKey, "off");
  } catch {
    // Without storage, the shortcuts stay enabled.
  }
}

export class KeyMap {
  readonly element = h("div", { class: "ql-drawer help", role: "dialog", tabindex: -1, "aria-label": Words.help, hidden: true });
  readonly #legend = h("ul", { class: "marks" });
  readonly #legendHeading = h("h2", { class: "ql-h" }, h("span", {}, Marks.title), h("small", {}, Marks.now));
  readonly #keysHeading = h("h2", { class: "ql-h" }, h("span", {}, Words.keys), h("small", {}, Words.keysHelp));
  readonly #lettersToggle: HTMLElement;
  readonly #shortcuts = h("dl", { class: "ql-keys" });
  readonly #letters = h("input", { type: "checkbox", class: "ql-check" });
  readonly #close: HTMLElement;
  #returnFocus: HTMLElement | undefined;
  #view: View | undefined;

  constructor() {
    this.#close = h("button", { type: "button", class: "ql-b quiet", "aria-label": Words.close, click: () => this.close() }, icon("close"));
    this.#lettersToggle = h("label", { class: "ql-turn" }, this.#letters, h("span", {}, Words.singleLetters, h("small", {}, Words.remembered)));
    this.element.append(this.#keysHeading, this.#shortcuts, this.#lettersToggle, this.#legendHeading, this.#legend);
    this.#letters.addEventListener("change", () => {
      setLettersOn(this.#letters.checked);
      this.#drawShortcuts();
    });
    this.element.addEventListener("keydown", (e) => {
      // Don't trigger the figure's shortcuts.
      e.stopPropagation();
      if (e.key === "Escape" || e.key === "?") this.close();
    });
  }

  show(view: View, returnFocus: HTMLElement | undefined): void {
    [this.#view, this.#returnFocus] = [view, returnFocus];
    this.#letters.checked = lettersOn();
    this.#drawLegend(view);
    const phone = view.narrow && matchMedia("(pointer: coarse)").matches;
    for (const e of [this.#keysHeading, this.#shortcuts, this.#lettersToggle]) e.hidden = phone;
    (phone ? this.#legendHeading : this.#keysHeading).append(this.#close);
    this.#drawShortcuts();
    this.element.hidden = false;
    this.#close.focus();
  }

  close(): void {
    this.element.hidden = true;
    this.#returnFocus?.focus({ preventScroll: true });
  }

  #drawLegend({ decl, frame, run, k, t }: View): void {
    const legend = new Legend(decl);
    legend.frame(frame);
    for (const { kind, intent } of run.flying(k, t)) legend.message(kind, intent);
    legend.time();
    fill(this.#legend, ...legend.signs.map(({ drawn, name, says }) => h("li", {}, drawn, h("span", {}, name && h("b", {}, name), name && " ", says))));
  }

  #drawShortcuts(): void {
    if (!this.#view) return;
    fill(this.#shortcuts, ...activeKeys(this.#view).flatMap((key) => [
      h("dt", {}, ...key.shown.split(" ").map((k) => h("kbd", { class: "ql-key" }, k))),
      h("dd", {}, key.says),
    ]));
  }
}
