// The steps under a framed figure, beside Play. While the reader controls the figure, they give way to its time slider.

import { fill, h, setAttr, setText } from "../../base/dom/dom";
import { drawSign, icon } from "../../drawing/draw/icon";
import type { Step } from "./steps";
import { say } from "./words";

export interface RailState {
  readonly steps: readonly Step[];
  readonly current: Step | undefined;
  readonly following: boolean;
  /** What the figure waits for, or "". */
  readonly waitsFor: string;
  /** The label of the button that it waits for, which may have scrolled away. The rail repeats it. */
  readonly action: string | undefined;
}

interface Commands {
  go(step: Step): void;
  follow(): void;
  /** Hides or shows a figure that is pinned on top, and returns whether it is hidden. */
  fold(): boolean;
}

const signButton = (label: string, path: string, click: () => void): HTMLElement =>
  h("button", { "type": "button", "class": "ql-b quiet", "aria-label": label, click }, drawSign(path));

export class StepRail {
  readonly element = h("div", { class: "ql-rail", slot: "steps" });
  readonly #list = h("ol", { "aria-label": say("steps") });
  readonly #previous = signButton(say("previousStep"), "M12 5L7 10L12 15", () => this.#turn(-1));
  readonly #next = signButton(say("nextStep"), "M8 5L13 10L8 15", () => this.#turn(1));
  readonly #position = h("b");
  readonly #pager = h("div", { class: "pager" }, this.#previous, this.#position, this.#next);
  readonly #waiting = h("p");
  readonly #follow = h("button", { type: "button", class: "ql-b follow", click: () => this.commands.follow() });
  readonly #fold = h("button", { type: "button", class: "ql-b quiet fold", click: () => this.#toggleFold() }, say("hideFigure"));
  #steps: readonly Step[] = [];
  #index = -1;

  constructor(private readonly commands: Commands) {
    this.element.append(this.#list, this.#pager, this.#waiting, this.#follow, this.#fold);
  }

  show({ steps, current, following, waitsFor, action }: RailState): void {
    // Rebuilding the list would take the focus from its buttons.
    if (steps.length !== this.#steps.length) fill(this.#list, ...steps.map((step, i) => this.#item(step, i)));
    this.#steps = steps;
    this.#index = current ? steps.indexOf(current) : -1;
    for (const [i, button] of this.#list.querySelectorAll("button").entries()) {
      setAttr(button, "aria-current", i === this.#index ? "step" : undefined);
    }
    setText(this.#position, current ? say("stepOf", { step: this.#index + 1, of: steps.length }) : say("stepCount", { n: steps.length }));
    setAttr(this.#previous, "aria-disabled", this.#index <= 0 ? "true" : undefined);
    setAttr(this.#next, "aria-disabled", this.#index === steps.length - 1 ? "true" : undefined);
    fill(this.#waiting, icon("lock"), waitsFor);
    const showsSteps = following && !waitsFor && steps.length > 0;
    this.#list.hidden = !showsSteps;
    this.#pager.hidden = !showsSteps;
    this.#waiting.hidden = !following || !waitsFor;
    const label = following ? action : say("followText");
    setText(this.#follow, label ?? "");
    this.#follow.hidden = !label || steps.length === 0;
  }

  #item(step: Step, index: number): HTMLElement {
    const label = step.link.textContent, click = (): void => this.commands.go(step);
    return h("li", {}, h("button", { type: "button", title: label, click }, h("b", {}, String(index + 1)), " ", h("span", {}, label)));
  }

  #turn(by: 1 | -1): void {
    const step = this.#steps[this.#index + by];
    if (step) this.commands.go(step);
  }

  #toggleFold(): void {
    const hidden = this.commands.fold();
    setText(this.#fold, say(hidden ? "showFigure" : "hideFigure"));
  }
}
