// An action menu: a popover next to its target, or a bottom sheet on a phone.

import { fill, h } from "../../base/dom/dom";
import { named, nameOf, type Nodes } from "../../model/engine/names";
import { icon, type IconName } from "../../drawing/draw/index";
import type { Spot } from "../../model/view/view";
import { Fields, type FormField } from "./fields";
import { isTyping } from "../../base/dom/keyboard";
import { lettersOn } from "./keys";
import { Words } from "../../base/words/hands";

interface Row {
  label: string;
  icon?: IconName;
  key?: string;
  detail?: string;
  /** Dimmed text on a line of its own below the label. */
  help?: string;
  /** Whether the menu stays open when this item is picked. */
  stays?: boolean;
}

interface Form {
  form: readonly FormField[];
  submit: string;
  title?: string;
  /** Dimmed text on a line of its own below the title of a folded form. */
  help?: string;
  icon?: IconName;
  /** Whether the form starts collapsed under its title. */
  folded?: boolean;
}

/** A menu item: an action line or a callback, either immediate or with a form to fill in. */
export type Choice =
  | (Row & { line: string })
  | (Row & { pick(): void })
  | (Form & { line(words: string): string })
  | (Form & { run(words: string): Promise<string | undefined> })
  | { element: HTMLElement }
  | { more: readonly Choice[] }
  | "rule";

const helpLine = (text?: string): HTMLElement | null => (text ? h("span", { class: "dim below" }, ` ${text}`) : null);

export interface MenuOptions {
  title: string;
  sign?: Element | undefined;
  detail?: string;
  choices: readonly Choice[];
  nodes: Nodes;
  /** The popover's position in the root's coordinates; a bottom sheet ignores it. If there is no room below, the popover ends at `above`. */
  at: Spot;
  sheet: boolean;
}

export class Menu {
  /** Focusable because Safari doesn't focus a clicked button, but its nearest focusable ancestor. */
  readonly element = h("div", { role: "dialog", hidden: true, tabindex: -1 });
  readonly #list = h("div", { class: "ql-menu" });
  #returnFocus: HTMLElement | undefined;

  /** The figure's width when the menu was positioned. */
  #rootWidth = 0;

  constructor(
    private readonly root: HTMLElement,
    /** Applies an action line. Returns the engine's error message, if any. */
    private readonly act: (line: string) => Promise<string | undefined>,
  ) {
    this.element.append(this.#list);
    this.element.addEventListener("keydown", (e) => this.#onKey(e));
    this.element.addEventListener("focusout", (e) => {
      const to = e.relatedTarget as Node | null;
      if (to && !this.element.contains(to)) this.close(false);
    });
    // Close when the figure's width changes, since the target will have moved.
    new ResizeObserver(() => {
      if (this.open && this.element.style.left && root.clientWidth !== this.#rootWidth) this.close(true);
    }).observe(root);
    // A form that unfolds must not push its own button out of the figure.
    new ResizeObserver(() => {
      const { offsetTop, offsetHeight, style } = this.element, lowest = Math.max(8, root.clientHeight - offsetHeight - 8);
      if (this.open && style.top && offsetTop > lowest) style.top = `${lowest}px`;
    }).observe(this.element);
    // A bottom sheet is fixed to the screen, so it would stay behind when its figure scrolls away.
    new IntersectionObserver((entries) => {
      if (entries.at(-1)?.isIntersecting === false) this.close(true);
    }).observe(root);
    root.addEventListener("pointerdown", (e) => {
      if (this.open && !e.composedPath().includes(this.element)) this.close(false);
    });
  }

  get open(): boolean {
    return !this.element.hidden;
  }

  show(o: MenuOptions, back: HTMLElement): void {
    this.#returnFocus = back;
    const { element } = this, title = named(o.title, o.nodes), detail = named(o.detail ?? "", o.nodes);
    element.className = o.sheet ? "ql-sheet" : "ql-pop";
    element.setAttribute("aria-label", detail ? `${title} ${detail}` : title);
    const close = h("button", { type: "button", class: "ql-b quiet", "aria-label": Words.close, click: () => this.close(true) }, icon("close"));
    fill(
      this.#list,
      h("div", { class: "head" }, o.sign, h("p", {}, h("b", {}, title), detail ? h("span", { class: "dim" }, ` ${detail}`) : null), close),
      ...o.choices.map((c) => this.#choice(c, o.nodes)),
      o.choices.length ? null : h("p", { class: "small dim none" }, Words.nothingToDo),
    );
    element.hidden = false;
    element.scrollTop = this.#list.scrollTop = 0;
    if (o.sheet) element.removeAttribute("style");
    else this.#place(o.at);
    (element.querySelector<HTMLElement>(".ql-choice, summary, .form input, .form select, .form button") ?? close).focus({ preventScroll: o.sheet });
  }

  /** back: whether to restore the previous focus. */
  close(back: boolean): void {
    if (!this.open) return;
    this.element.hidden = true;
    if (back) this.#returnFocus?.focus({ preventScroll: true });
  }

  // Positions the menu next to the point, within the figure's bounds.
  #place({ x, y, above }: Spot): void {
    const { element, root } = this;
    this.#rootWidth = root.clientWidth;
    const width = Math.min(element.offsetWidth, root.clientWidth - 16), height = element.offsetHeight;
    const left = x + 14 + width > root.clientWidth - 8 ? x - 14 - width : x + 14;
    const lowest = root.clientHeight - height - 8, top = y - 12 > lowest && above !== undefined ? above - height - 6 : Math.min(y - 12, lowest);
    element.style.left = `${Math.max(8, Math.min(left, root.clientWidth - width - 8))}px`;
    element.style.top = `${Math.max(8, top)}px`;
  }

  #choice(c: Choice, nodes: Nodes): HTMLElement {
    if (c === "rule") return h("div", { class: "sep" });
    if ("element" in c) return c.element;
    if ("more" in c) return this.#more(c.more, nodes);
    if ("form" in c) return this.#form(c, nodes);
    const pick = (): void => {
      if (!c.stays) this.close(true);
      if ("line" in c) void this.act(c.line);
      else c.pick();
    };
    return h(
      "button",
      { type: "button", class: "ql-choice", "aria-keyshortcuts": c.key, click: pick },
      c.icon ? icon(c.icon) : h("span", { class: "ql-i" }),
      h("span", {}, named(c.label, nodes), c.detail ? h("span", { class: "dim" }, named(` ${c.detail}`, nodes)) : null, helpLine(c.help)),
      c.key ? h("kbd", { class: "ql-key" }, c.key) : null,
    );
  }

  /** A button that gives way to further items. Their keys work while they are hidden. */
  #more(choices: readonly Choice[], nodes: Nodes): HTMLElement {
    const rest = h("div", { hidden: true }, ...choices.map((c) => this.#choice(c, nodes)));
    const unfold = (): void => {
      rest.hidden = false;
      rest.querySelector<HTMLElement>(".ql-choice, summary")?.focus();
      button.remove();
    };
    const button = h("button", { type: "button", class: "ql-choice", click: unfold }, icon("more"), h("span", {}, Words.more));
    return h("div", {}, button, rest);
  }

  #form(c: Extract<Choice, { form: readonly FormField[] }>, nodes: Nodes): HTMLElement {
    const fields = new Fields(c.form, [...nodes], (id) => nameOf(id, nodes));
    const submit = async (e: Event): Promise<void> => {
      e.preventDefault();
      const words = fields.words();
      const error = "line" in c ? await this.act(c.line(words).trim()) : await c.run(words);
      if (error === undefined) this.close(true);
      else fields.wrong(error);
    };
    const form = h(
      "form",
      { class: "form", submit: (e) => void submit(e) },
      c.title && !c.folded ? h("p", { class: "ql-h" }, c.title) : null,
      fields.element,
      h("button", { class: "ql-b" }, named(c.submit, nodes)),
    );
    if (!c.folded) return form;
    return h("details", { class: "fold", name: "ql-fold" }, h("summary", {}, c.icon ? icon(c.icon) : null, h("span", {}, c.title ?? c.submit, helpLine(c.help))), form);
  }

  #onKey(e: KeyboardEvent): void {
    if (e.key === "Escape") {
      e.stopPropagation();
      this.close(true);
      return;
    }
    if (e.key !== "ArrowDown" && e.key !== "ArrowUp") {
      // A key that an item shows picks that item. Don't trigger the figure's shortcuts.
      e.stopPropagation();
      if (e.altKey || e.ctrlKey || e.metaKey || isTyping(e) || !lettersOn()) return;
      const item = [...this.#list.querySelectorAll<HTMLElement>("[aria-keyshortcuts]")].find((b) => b.getAttribute("aria-keyshortcuts") === e.key);
      if (item) e.preventDefault();
      item?.click();
      return;
    }
    const target = e.composedPath()[0];
    if (target instanceof HTMLSelectElement || (target instanceof HTMLInputElement && target.type === "range")) return;
    e.preventDefault();
    e.stopPropagation();
    // Safari before 17.4 lacks checkVisibility, but there collapsed content has no client rects.
    const all = [...this.element.querySelectorAll<HTMLElement>("button, input, select, summary")].filter((b) => (b.checkVisibility ? b.checkVisibility() : b.getClientRects().length));
    const at = all.indexOf(target as HTMLElement);
    all[(at + (e.key === "ArrowDown" ? 1 : -1) + all.length) % all.length]?.focus();
  }
}
