// A challenge's adjustable settings, with one slider each. Every change restarts the run with the new values.

const inputsOf = (place: Element): HTMLInputElement[] => [...place.querySelectorAll<HTMLInputElement>("[data-set]")];
const valueOf = (input: HTMLInputElement): string => input.dataset["values"]?.split(" ")[Number(input.value)] ?? "";

export class Settings {
  readonly #initialLabels: readonly string[];
  #frame = 0;

  constructor(private readonly place: HTMLElement, private readonly restart: () => Promise<unknown>) {
    const inputs = inputsOf(place);
    this.#initialLabels = inputs.map((i) => this.#output(i).value);
    for (const input of inputs) input.addEventListener("input", () => {
      this.#setValue(input, input.value);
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

  /** Sets the sliders from an attempt's lines such as `cluster app=2 store=1`. */
  take(attempt: string): void {
    for (const [line] of attempt.matchAll(/^cluster .*$/gm)) {
      for (const [, name = "", value = ""] of line.matchAll(/(\S+)=(\S+)/g)) {
        const input = inputsOf(this.place).find((i) => i.dataset["set"] === name);
        if (input) this.#setValue(input, String(input.dataset["values"]?.split(" ").indexOf(value)));
      }
    }
  }

  #changed(nodes: boolean): string[] {
    return inputsOf(this.place).filter((i) => i.value !== i.defaultValue && i.hasAttribute("data-nodes") === nodes).map((i) => `${i.dataset["set"] ?? ""}=${valueOf(i)}`);
  }

  #setValue(input: HTMLInputElement, value: string): void {
    input.value = value;
    this.#output(input).value = valueOf(input);
    input.setAttribute("aria-valuetext", valueOf(input));
  }

  reset(): void {
    inputsOf(this.place).forEach((input, i) => {
      input.value = input.defaultValue;
      this.#output(input).value = this.#initialLabels[i] ?? "";
    });
  }

  #output(input: HTMLInputElement): HTMLOutputElement {
    return input.closest("label")?.querySelector("output") ?? document.createElement("output");
  }
}
