// The diagram's one menu. It is not modal: a press elsewhere closes it, and still does what it would have done.

import { h } from "../../../base/dom/dom";
import type { Rect } from "./geometry";
import { menuPlace } from "./menu-place";
import type { Scene } from "./scene";

export interface Item {
  readonly label: string;
  readonly icon?: string;
  /** Shown at the end of its line. */
  readonly aside?: string;
  readonly help?: string;
  readonly gesture?: string;
  go(): void;
}

export class Menu {
  #open: HTMLElement | undefined;

  constructor(private readonly root: HTMLElement, private readonly scene: Scene) {
    document.addEventListener("pointerdown", (e) => this.#open?.contains(e.target as Node) || this.close(), true);
    scene.camera.interrupted.add(() => this.close());
    scene.workspace.design.listeners.add(() => this.close());
  }

  /** Opens beside a rectangle of the surface, on the side where it hides the least. others: further boxes that must stay in view. */
  open(beside: Rect, title: string, items: readonly Item[], explanation = "", others: readonly Rect[] = []): void {
    this.close();
    const buttons = items.map((item) => {
      const click = (): void => {
        this.close();
        item.go();
      };
      return h("button", { type: "button", role: "menuitem", "data-gesture": item.gesture, click },
        h("span", {}, item.label), item.aside && h("small", {}, item.aside), item.help && h("small", { class: "help" }, item.help));
    });
    const list = h("div", { role: "menu", "aria-label": title, "aria-description": explanation || undefined }, ...buttons);
    const menu = h("div", { class: "ql-menu choices" }, h("b", {}, title), explanation && h("p", {}, explanation), list);
    menu.addEventListener("keydown", (e) => {
      const at = buttons.indexOf(e.target as HTMLButtonElement), moves: Record<string, number> = { ArrowDown: at + 1, ArrowUp: at - 1, Home: 0, End: -1 };
      const to = moves[e.key];
      if (to !== undefined) buttons.at(to % buttons.length)?.focus();
      else if (e.key === "Escape" || e.key === "Tab") this.close();
      else return;
      e.preventDefault();
      e.stopPropagation();
    });
    this.#open = this.root.appendChild(menu);
    this.root.classList.add("choosing");
    this.#place(menu, beside, others);
    buttons[0]?.focus({ preventScroll: true });
  }

  close(): void {
    const menu = this.#open;
    this.#open = undefined;
    this.root.classList.remove("choosing");
    if (menu?.contains(document.activeElement)) this.scene.focus();
    menu?.remove();
  }

  #place(menu: HTMLElement, at: Rect, others: readonly Rect[]): void {
    const { camera, places } = this.scene, view = camera.size.peek(), boxes = [...places.peek().values()].map((r) => camera.toScreen(r));
    const best = menuPlace({ w: menu.offsetWidth, h: menu.offsetHeight }, view, [at, ...others], boxes), { w, h } = best;
    if (h < menu.offsetHeight) menu.style.maxHeight = `${h}px`;
    Object.assign(menu.style, { left: `${Math.round(best.x - w / 2)}px`, top: `${Math.round(best.y - h / 2)}px` });
  }
}
