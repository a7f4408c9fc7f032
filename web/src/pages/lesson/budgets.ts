// What a challenge still allows. Each budget is a button that opens the menu or form for its action.

import type { Challenge } from "../../base/bridge/schema";
import { fill, h, setAttr } from "../../base/dom/dom";
import { icon } from "../../drawing/draw/icon";
import { say } from "./words-on-demand";

/** The verbs that have no menu: they are used in a node's inbox, or with a slider. */
const menuless: ReadonlySet<string> = new Set(["deliver", "fire", "manual", "set"]);

export class Budgets {
  readonly element = h("div", { class: "ql-chips", slot: "again" });
  /** By verb; "" is the limit on all actions. They are kept, so that a press or the focus survives the next frame. */
  readonly #chips = new Map<string, HTMLElement>();
  #shown = "";

  constructor(
    private readonly labelOf: (verb: string) => string,
    private readonly open: (verb: string, button: HTMLElement) => void,
  ) {}

  show({ left, actions, locked }: Challenge): void {
    const key = JSON.stringify([left, actions, locked]);
    if (key === this.#shown) return;
    this.#shown = key;
    const chips = left.map((budget) => this.#chip(budget.verb, this.labelOf(budget.verb), budget.left));
    if (actions !== undefined) chips.push(this.#chip("", say("all"), actions));
    if (locked.length) chips.push(h("span", { class: "ql-chip" }, icon("lock"), say("locked", { nodes: locked.join(", ") })));
    if (chips.length !== this.element.childElementCount) fill(this.element, ...chips);
  }

  #chip(verb: string, label: string, left: number): HTMLElement {
    const pressable = verb !== "" && !menuless.has(verb);
    const press = (): void => {
      if (!chip.hasAttribute("aria-disabled")) this.open(verb, chip);
    };
    const chip: HTMLElement = this.#chips.get(verb) ?? (pressable ? h("button", { type: "button", "aria-haspopup": "dialog", click: press }) : h("span"));
    this.#chips.set(verb, chip);
    chip.className = `${pressable ? "ql-b " : ""}ql-chip${left ? "" : " none"}`;
    setAttr(chip, "aria-disabled", pressable && !left ? "true" : undefined);
    fill(chip, h("b", {}, label), ` ${left ? say("left", { left }) : say("usedUp")}`);
    return chip;
  }
}
