// The diagram's one menu. It is not modal: a press elsewhere closes it, and still does what it would have done.

import { h } from "../../dom/dom";
import { cheapest, clamp, overlap, type Rect } from "./geometry";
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

  /** Opens beside a rectangle of the surface, on the side where it hides the least. */
  open(beside: Rect, title: string, items: readonly Item[], explanation = ""): void {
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
    this.#place(menu, beside);
    buttons[0]?.focus({ preventScroll: true });
  }

  close(): void {
    const menu = this.#open;
    this.#open = undefined;
    this.root.classList.remove("choosing");
    if (menu?.contains(document.activeElement)) this.scene.focus();
    menu?.remove();
  }

  #place(menu: HTMLElement, at: Rect): void {
    const { camera, places } = this.scene, view = camera.size.peek(), w = menu.offsetWidth, h = menu.offsetHeight, gap = at.w ? 14 : 1;
    const boxes = [...places.peek().values()].map((r) => camera.toScreen(r)), spots: Rect[] = [];
    const spot = (x: number, y: number): number => spots.push({ x: clamp(x, w / 2 + 4, view.w - w / 2 - 4), y: clamp(y, h / 2 + 4, view.h - h / 2 - 4), w, h });
    for (const side of [1, -1]) {
      for (const align of [1, -1]) {
        spot(at.x + side * ((at.w + w) / 2 + gap), at.y + (align * (h - at.h)) / 2);
        spot(at.x + (align * (w - at.w)) / 2, at.y + side * ((at.h + h) / 2 + gap));
      }
    }
    const best = cheapest(spots, (s) => (at.w ? boxes.reduce((sum, b) => sum + overlap(s, b), 8 * overlap(s, at)) : 0)) ?? at;
    Object.assign(menu.style, { left: `${Math.round(best.x - w / 2)}px`, top: `${Math.round(best.y - h / 2)}px` });
  }
}
