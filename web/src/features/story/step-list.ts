// The end card's numbered steps. Those that name faults can arrive after the card has appeared.

import type { OutcomeStep } from "../../base/bridge/schema";
import { h, setAttr, setText } from "../../base/dom/dom";
import { moment } from "../../model/engine/time";
import { richText } from "../../figure/narration";
import type { View } from "../../model/view/view";
import { Words } from "../../base/words/end-card";

export class StepList {
  readonly element = h("ol");
  /** The items by their step's event and text. An item stays in place while others come and go, so it keeps the focus. */
  #items = new Map<string, HTMLElement>();

  constructor(private readonly go: (index: number) => void) {}

  update(view: View): void {
    const { element } = this, { outcome, step: current } = view.card ?? {}, steps = outcome?.steps ?? [];
    const keyed = steps.map((step) => [`${step.event} ${step.t} ${step.text}`, step] as const), before = this.#items;
    this.#items = new Map(keyed.map(([key, step]) => [key, before.get(key) ?? this.#item(step, view)]));
    for (const [key, item] of before) if (!this.#items.has(key)) item.remove();
    for (const [i, [key, step]] of keyed.entries()) {
      const item = this.#items.get(key), button = item?.firstElementChild;
      if (!item || !button?.firstElementChild || !button.lastElementChild) continue;
      if (element.children[i] !== item) element.insertBefore(item, element.children[i] ?? null);
      const now = !view.decl.recording && step === steps.at(-1) && step.event >= (view.story?.last ?? Infinity);
      setText(button.firstElementChild, String(i + 1));
      setText(button.lastElementChild, now ? Words.now : moment(step.t));
      setAttr(button, "aria-current", i === current ? "step" : undefined);
    }
    setAttr(element, "aria-busy", outcome?.pending ? "true" : undefined);
  }

  #item({ text }: OutcomeStep, { nodes }: View): HTMLElement {
    const click = (): void => this.go([...this.element.children].indexOf(item));
    const item = h("li", {}, h("button", { type: "button", click }, h("b", { class: "disc" }), " ", h("span", {}, richText(text, nodes)), " ", h("small")));
    return item;
  }
}
