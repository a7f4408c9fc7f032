// The parts of the class plan, in the Class drawer. The current one is a card, with what is going on and the next step.

import { fill, h } from "../../base/dom/dom";
import * as Say from "../../base/words/class";
import { Words } from "../../base/words/class";
import type { ClassPlan } from "./class-plan";
import type { Part } from "../../clients/room-client/ready";

export class PlanList {
  readonly #before = h("div");
  readonly #heading = h("header");
  readonly #after = h("div");
  /** It is never moved, so that its buttons keep the keyboard focus. */
  readonly card = h("div", { class: "ql-step" }, this.#heading);
  readonly element = h("section", { class: "ql-plan-of", "aria-label": Words.plan }, this.#before, this.card, this.#after);
  #rendered = "";

  constructor(private readonly plan: ClassPlan, private readonly goTo: (index: number) => void) {}

  /** upcoming: whether to show the part's question, because nothing else is in the card. */
  update(upcoming: boolean): void {
    const { parts, index, part, detour } = this.plan, key = JSON.stringify([parts.map(({ name }) => name), index, detour, upcoming]);
    if (key === this.#rendered) return;
    this.#rendered = key;
    const rows = parts.map((other, i) => h("button", { type: "button", class: "ql-part", click: () => this.goTo(i) }, ...label(other, i)));
    fill(this.#before, ...rows.slice(0, index));
    fill(this.#after, ...rows.slice(index + 1));
    this.#heading.hidden = !part;
    if (!part) return;
    const task = upcoming && !detour ? (part.text ?? part.challenge?.text) : undefined;
    fill(this.#heading,
      h("h3", { class: "ql-part", "aria-current": "step" }, ...label(part, index)),
      detour && h("p", { class: "small dim" }, Words.onDetour),
      !detour && part.roles !== undefined && h("p", { class: "small dim" }, Words.atTables),
      task ? h("p", { class: "ql-asked" }, task) : null);
  }
}

function label({ name, minutes }: Part, index: number): (HTMLElement | null)[] {
  return [h("i", {}, String(index + 1)), h("span", {}, name), minutes ? h("small", {}, Say.minutes(minutes)) : null];
}
