// The playback speed control.

import { h, setAttr, setText } from "../base/dom/dom";
import { speedMax, speedMin } from "../model/playback/player";
import type { Hands, Part, View } from "../model/view/view";
import { Words } from "../base/words/player";
import { Words as Story } from "../base/words/story";

/** Formats a speed as "1/20×" or "3×". */
export function speedText(factor: number): string {
  if (factor >= 1) return `${Math.round(factor * 10) / 10}×`;
  return `1/${Math.round(1 / factor)}×`;
}

export class Speed implements Part {
  readonly element = h("div", { class: "speed" });
  readonly #slider = h("input", { class: "ql-slider", type: "range", min: Math.log10(speedMin), max: Math.log10(speedMax), step: 0.05, "aria-label": Words.speed });
  readonly #text = h("b", { class: "num" });
  readonly #auto = h("button", { type: "button", class: "ql-b", title: Story.autoHelp }, Story.auto);
  #speed = 1;

  constructor(hands: Pick<Hands, "speed" | "autoSpeed">) {
    this.element.append(
      this.#auto,
      h("span", { class: "small faint", "aria-hidden": "true" }, "1/100×"),
      this.#slider,
      h("span", { class: "small faint", "aria-hidden": "true" }, "100×"),
      this.#text,
    );
    this.#slider.addEventListener("input", () => hands.speed(10 ** Number(this.#slider.value)));
    this.#auto.addEventListener("click", () => (this.#auto.getAttribute("aria-pressed") === "true" ? hands.speed(this.#speed) : hands.autoSpeed()));
    this.#slider.addEventListener("keydown", (e) => e.stopPropagation());
  }

  update({ speed, auto }: Pick<View, "speed" | "auto">): void {
    this.#speed = speed;
    setAttr(this.#auto, "aria-pressed", String(auto === true));
    setAttr(this.#auto, "hidden", auto === undefined ? "" : undefined);
    const text = speedText(speed);
    this.#slider.value = String(Math.log10(speed));
    setAttr(this.#slider, "aria-valuetext", text);
    setText(this.#text, text);
  }
}
