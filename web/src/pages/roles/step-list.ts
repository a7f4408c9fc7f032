// A debrief's numbered steps: the key ones, and a button for the rest.

import type { Debrief, DebriefStep } from "../../base/bridge/schema";
import { h, newId, setText } from "../../base/dom/dom";
import { time } from "../../base/words/numbers";
import * as Say from "../../base/words/roles";
import { Words } from "../../base/words/roles";
import { keySteps } from "./key-steps";

function stepRow({ at, lead, text, kind }: DebriefStep, number: number, player: string | undefined): HTMLElement {
  return h("li", { "data-kind": kind, "data-number": number },
    h("span", {}, kind === "blamed" && h("span", { class: "ql-vh" }, Words.atFault),
      lead && h("b", {}, lead), " ", text, player && h("small", {}, ` (${player})`)),
    h("small", { class: "num" }, time(at)));
}

export class StepList {
  readonly element: HTMLElement;
  readonly #heading = h("h2");
  readonly #button: HTMLElement;
  readonly #count: number;
  /** The rows that show only while the list is expanded. Every row keeps its number, which lessons cite. */
  readonly #others: HTMLElement[] = [];
  #expanded = false;

  /** seat is the reader's, or -1. names are the players', by seat. */
  constructor(debrief: Debrief, seat: number, names: readonly (string | undefined)[]) {
    const key = keySteps(debrief, seat);
    const list = h("ol", { class: "rp-steps", id: newId() });
    for (const [i, step] of debrief.steps.entries()) {
      const row = stepRow(step, i + 1, names[step.seat]);
      list.append(row);
      if (!key.includes(step)) this.#others.push(row);
    }
    const click = (): void => this.expand(!this.#expanded);
    this.#count = debrief.steps.length;
    this.#button = h("button", { type: "button", class: "ql-b quiet", "data-do": "steps", "aria-controls": list.id, click });
    this.element = h("section", {}, h("div", { class: "rp-steps-head" }, this.#heading, this.#others.length > 0 && this.#button), list);
    this.expand(false);
  }

  get expanded(): boolean {
    return this.#expanded;
  }

  expand(all: boolean): void {
    this.#expanded = all;
    for (const row of this.#others) row.hidden = !all;
    this.#button.setAttribute("aria-expanded", String(all));
    setText(this.#button, all ? Words.fewerSteps : Say.allSteps(this.#count));
    setText(this.#heading, all || this.#others.length === 0 ? Words.steps : Words.keySteps);
  }
}
