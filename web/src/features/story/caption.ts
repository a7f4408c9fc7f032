// The caption: the narration and the scenario's description. In a figure without a side column, a short end card takes its place.

import { fill, h, setAttr, setText } from "../../base/dom/dom";
import { description, richText, type Narration } from "../../figure/narration";
import type { Hands, Part, View } from "../../model/view/view";
import { moment } from "../../model/engine/time";
import * as Say from "../../base/words/story";
import { Words } from "../../base/words/story";
import type { Explanation } from "./explanation";
import type { Card } from "../../model/view/paced";
import { outcomeClasses, verdictIcon } from "./verdict";

/** The short end card. It has room for one step of the explanation at a time, in place of its text. */
class ShortCard {
  readonly #status = h("div", { role: "status" });
  readonly #fix = this.#button("main", ({ fix }) => fix && void this.hands.vary(fix.settings));
  readonly #startOver = this.#button("main", () => void this.hands.startOver());
  readonly #why = this.#button("", ({ outcome, step = -1 }) => this.explanation.go(outcome, (step + 1) % (outcome.steps?.length || 1)));
  readonly #buttons = h("div", { class: "choices" });
  readonly element = h("div", { class: "end-card" }, this.#status, this.#buttons);
  #card: Card | undefined;
  #renderedKey = "";
  #statusKey = "";

  constructor(private readonly hands: Hands, private readonly explanation: Explanation, private readonly brief: boolean) {}

  update({ card, nodes }: View): void {
    const key = JSON.stringify(card && { ...card, was: 0 }) ?? "", buttons = this.#buttons;
    this.#card = card;
    if (key === this.#renderedKey) return;
    this.#renderedKey = key;
    if (!card) {
      // Keep the focus in the figure when the button that has it goes away.
      buttons.querySelector(":focus")?.closest<HTMLElement>(".lab")?.focus({ preventScroll: true });
      this.#statusKey = "";
      fill(this.#status);
      return fill(buttons);
    }
    const { outcome: { kind, verdict, label, title, text, why, steps = [] }, fix, reruns, step: index = -1 } = card, step = steps[index];
    // Steps that arrive late must not announce the card again.
    const statusKey = [label, title, text, reruns, index, step?.text].join();
    if (statusKey !== this.#statusKey) fill(this.#status,
      h("strong", {}, verdictIcon(verdict), h("span", {}, label && h("span", { class: "label" }, `${label}: `), richText(title, nodes))),
      step ? h("p", { class: "step" }, h("b", { class: "disc" }, String(index + 1)), " ", richText(step.text, nodes), " ", h("small", {}, moment(step.t)))
        : h("p", {}, richText(reruns ? `${text} ${reruns}` : text, nodes)),
    );
    this.#statusKey = statusKey;
    // The fix arrives later than the card. Adding its button leaves the others, and the focus, where they are.
    const offer = (button: HTMLElement, name: string | false | undefined): void => {
      if (!name) return button.remove();
      setText(button, name);
      if (!button.parentNode) buttons.prepend(button);
    };
    offer(this.#why, (why !== undefined || steps.length > 0) && (step && steps[index + 1] ? Words.nextStep : Words.showWhy));
    offer(this.#startOver, kind === "limit" && !this.brief && Words.startOver);
    offer(this.#fix, fix && Say.rerunWith(fix.label));
  }

  #button(style: string, click: (card: Card) => void): HTMLElement {
    return h("button", { type: "button", class: `ql-b ${style}`, click: () => this.#card && click(this.#card) });
  }
}

export class Caption implements Part {
  readonly element = h("div", { class: "caption" });
  readonly #card: ShortCard | undefined;
  readonly #description = h("p");
  readonly #about = h("details", { class: "about-run", hidden: true }, h("summary", {}, Words.about), this.#description);
  #text: string | undefined;

  /**
   * explanation: undefined where the layout has an end card elsewhere. brief: leave out the description, and offer no fresh run. For
   * lessons and compact figures.
   */
  constructor(hands: Hands, private readonly narration: Narration, explanation: Explanation | undefined, brief = false) {
    this.#card = explanation && new ShortCard(hands, explanation, brief);
    fill(this.element, narration.element, this.#card?.element, !brief && this.#about);
  }

  update(view: View): void {
    const { session, card } = view;
    this.narration.update(view);
    if (session.opened !== this.#text && !view.decl.recording) setText(this.#description, description((this.#text = session.opened)));
    // At the start, the narration shows the description.
    this.#about.toggleAttribute("hidden", !this.#description.textContent || view.k <= session.first);
    this.#card?.update(view);
    setAttr(this.element, "class", card && this.#card ? `caption ended ${outcomeClasses(card.outcome)}` : "caption");
  }
}
