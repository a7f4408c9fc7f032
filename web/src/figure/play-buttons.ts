// The playback controls of every figure: back, play and step.

import { fill, h, setAttr } from "../base/dom/dom";
import { icon } from "../drawing/draw/index";
import type { Hands, Part, View } from "../model/view/view";
import { Words } from "../base/words/player";
import { Words as Story } from "../base/words/story";

/** An icon button with an accessible name. */
export const button = (label: string, props: Record<string, string | ((e: Event) => void)>, ...inside: (Node | string | null)[]): HTMLButtonElement =>
  h("button", { type: "button", class: "ql-b", "aria-label": label, ...props }, ...inside);

export class PlayBar implements Part {
  readonly element = h("div", { class: "ql-seg", role: "group", "aria-label": Words.transport });
  readonly #play: HTMLButtonElement;
  readonly #back: HTMLButtonElement;
  readonly #step: HTMLButtonElement;
  #label: string = Words.play;

  constructor(hands: Hands, whole: boolean) {
    const back = whole ? Words.back : Words.stepBack;
    this.#back = button(Words.stepBack, { click: () => hands.back() }, icon("back"), h("span", { class: "wide" }, back));
    this.#step = button(Words.step, { click: () => hands.step() }, icon("step"), h("span", { class: "wide" }, Words.step));
    this.#play = h("button", { type: "button", class: "ql-b main", click: () => hands.toggle() }, icon("play"), Words.play);
    const start = button(Words.toTheStart, { click: () => hands.show(0), class: "ql-b wide" }, icon("start"));
    this.element.append(...(whole ? [start] : []), this.#back, this.#play, this.#step);
  }

  update(view: View): void {
    const { run, session } = view;
    setAttr(this.#back, "aria-disabled", view.k <= view.session.first ? "true" : undefined);
    const over = session.over(view.k, run);
    setAttr(this.#step, "aria-disabled", over ? "true" : undefined);
    // A room's clock keeps running after the run ends, so Stop must stay enabled.
    setAttr(this.#play, "aria-disabled", over && !view.playing && !view.replays ? "true" : undefined);
    const label = view.playing ? Words.stop : view.replays ? Story.replay : Words.play;
    if (this.#label === label) return;
    this.#label = label;
    fill(this.#play, icon(view.playing ? "pause" : view.replays ? "restart" : "play"), label);
  }
}
