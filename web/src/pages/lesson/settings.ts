// A challenge's adjustable settings, with one slider each. Every change restarts the run with the new values.

import { amountOf } from "./amount";

const inputsOf = (place: Element): HTMLInputElement[] => [...place.querySelectorAll<HTMLInputElement>("[data-set]")];
const valuesOf = (input: HTMLInputElement): string[] => input.dataset["values"]?.split(" ") ?? [];

export class Settings {
  readonly #initialLabels: readonly string[];
  /** The values that differ from the start's. One that comes from an attempt may lie between two positions of its slider. */
  readonly #chosen = new Map<HTMLInputElement, string>();
  #frame = 0;

  constructor(private readonly place: HTMLElement, private readonly restart: () => Promise<unknown>) {
    const inputs = inputsOf(place);
    this.#initialLabels = inputs.map((i) => this.#output(i).value);
    for (const input of inputs) input.addEventListener("input", () => {
      // The start's value may lie between two positions, or be a range.
      this.#setValue(input, input.value === input.defaultValue ? this.#initial(input) : (valuesOf(input)[Number(input.value)] ?? ""));
      // Restart at most once per animation frame, always with the latest value.
      if (!this.#frame) this.#frame = requestAnimationFrame(() => {
        this.#frame = 0;
        void this.restart();
      });
    });
    place.hidden = false;
  }

  /** The action lines that apply the changed settings at the start of the run. */
  get lines(): string[] {
    return this.#changed(false).map((is) => `set ${is}`);
  }

  /** The changed node counts, as lines of the challenge's rules. */
  get rules(): string {
    return this.#changed(true).map((are) => `when ${are}`).map((line) => `\n${line}`).join("");
  }

  /** The changed node counts, as lines of an attempt. */
  get cluster(): string {
    return this.#changed(true).map((count) => `cluster ${count}\n`).join("");
  }

  /** Sets the sliders from an attempt's lines, such as `cluster app=2 store=1` and `at 1ms set tries=3`. It doesn't restart the run. */
  take(attempt: string): void {
    for (const [line] of attempt.matchAll(/^(?:cluster|at +\S+ +set) .*$/gm)) {
      for (const [, name = "", value = ""] of line.matchAll(/(\S+)=(\S+)/g)) {
        const input = inputsOf(this.place).find((i) => i.dataset["set"] === name);
        if (input) this.#setValue(input, value);
      }
    }
  }

  #changed(nodes: boolean): string[] {
    return inputsOf(this.place).filter((i) => this.#chosen.has(i) && i.hasAttribute("data-nodes") === nodes).map((i) => `${i.dataset["set"] ?? ""}=${this.#chosen.get(i)}`);
  }

  #setValue(input: HTMLInputElement, value: string): void {
    const initial = this.#initial(input), isInitial = value === initial || amountOf(value) === amountOf(initial);
    input.value = isInitial ? input.defaultValue : String(Math.max(0, valuesOf(input).findLastIndex((v) => amountOf(v) <= amountOf(value))));
    this.#output(input).value = value;
    input.setAttribute("aria-valuetext", value);
    if (isInitial) this.#chosen.delete(input);
    else this.#chosen.set(input, value);
  }

  reset(): void {
    for (const input of inputsOf(this.place)) this.#setValue(input, this.#initial(input));
  }

  #initial(input: HTMLInputElement): string {
    return this.#initialLabels[inputsOf(this.place).indexOf(input)] ?? "";
  }

  #output(input: HTMLInputElement): HTMLOutputElement {
    return input.closest("label")?.querySelector("output") ?? document.createElement("output");
  }
}
