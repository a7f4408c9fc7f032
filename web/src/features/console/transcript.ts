// A console's transcript.

import type { ConsoleLine } from "../../base/bridge/schema";
import { h } from "../../base/dom/dom";

const keyOf = ({ prompt, text, error }: ConsoleLine): string => JSON.stringify([prompt, text, error]);

/** Matches the lines of a result's table, and an error's position, which scroll sideways instead of wrapping. */
const aligned = / \|( |$)|-\+-|^LINE \d+: |^ +\^$/;

const lineElement = ({ prompt, text, error }: ConsoleLine): HTMLElement =>
  h("div", { class: error ? "fault" : prompt ? "typed" : undefined, "data-aligned": !prompt && aligned.test(text ?? "") ? "" : undefined }, prompt && h("span", {}, `${prompt} `), text || "\u00a0");

export class Transcript {
  readonly #lines = h("div");
  /** Its styles reverse the scroll direction, so that it shows its end, even in a prerendered figure. */
  readonly element = h("div", { class: "transcript", role: "log", tabindex: 0 }, this.#lines);
  #keys: string[] = [];

  /** Keeps the lines that are already there, so that a screen reader announces only the new ones. */
  show(lines: readonly ConsoleLine[]): void {
    const old = this.#keys, keys = (this.#keys = lines.map(keyOf));
    let gone = 0;
    while (!old.slice(gone).every((key, i) => key === keys[i])) gone++;
    const added = lines.slice(old.length - gone);
    for (let i = 0; i < gone; i++) this.#lines.firstElementChild?.remove();
    this.#lines.append(...added.map(lineElement));
    if (added.length) this.element.scrollTop = 0;
  }
}
