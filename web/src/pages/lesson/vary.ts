// Sliders and switches bound to a piece of a scenario's text: the figure runs again as they move, and keeps its moment.

import { amountOf } from "./amount";
import { valueInBranch, withValueInBranch, type Context } from "./branch-values";
import { alive, handOver, labFor, revealEffect, textOf, type Lab } from "./figures";

/** A piece of text, in two parts, round a value. */
interface Bind extends Context {
  readonly was: string;
}

/** "at {300ms} partition": what stands round the value, and the value. */
export function parseBind(bind: string): Bind | undefined {
  const [, before, was, after] = /^([^{}]*)\{([^{}]*)\}([^{}]*)$/s.exec(bind) ?? [];
  return before === undefined || was === undefined || after === undefined ? undefined : { before, was, after };
}

/** The text with another value in a bind's place, or nothing where its lines don't have the piece once. What a run has said stands below them. */
export function bound(text: string, { before, was, after }: Bind, value: string): string | undefined {
  const piece = before + was + after, lines = text.split("\n----\n", 1)[0] ?? "", at = lines.indexOf(piece);
  if (at < 0 || lines.includes(piece, at + 1)) return undefined;
  return text.slice(0, at) + before + value + after + text.slice(at + piece.length);
}

const isMoved = (input: HTMLInputElement): boolean =>
  input.type === "checkbox" ? input.checked !== input.defaultChecked : Number(input.value) !== Number(input.defaultValue);

class Control {
  readonly #output: HTMLOutputElement | null;
  readonly bind: Bind | undefined;

  constructor(
    readonly input: HTMLInputElement,
    moved: () => void,
  ) {
    this.bind = parseBind(input.dataset["bind"] ?? "");
    this.#output = input.closest("label")?.querySelector("output") ?? null;
    input.addEventListener("input", () => {
      this.#tell();
      moved();
    });
    this.#tell();
  }

  /** As the scenario has it. */
  get value(): string {
    const { input, bind } = this;
    if (input.type === "checkbox") return input.checked ? (input.dataset["on"] ?? "true") : (bind?.was ?? "");
    return input.value + (input.dataset["unit"] ?? "");
  }

  /** Shows the value of a branch, which may lie outside a slider's range, or else the page's own. */
  show(value: string | undefined): void {
    const { input } = this, unit = input.dataset["unit"] ?? "";
    if (input.type === "checkbox") {
      input.checked = value === undefined ? input.defaultChecked : value === (input.dataset["on"] ?? "true");
      return;
    }
    const number = value === undefined ? input.defaultValue : String(amountOf(value) / amountOf(`1${unit}`));
    input.value = number;
    this.#tell(number);
  }

  #tell(number = this.input.value): void {
    if (this.input.type === "checkbox") return;
    const unit = this.input.dataset["unit"] ?? "", text = `${number}${unit && unit !== "%" ? ` ${unit}` : unit}`;
    if (this.#output && this.#output.value !== text) this.#output.value = text;
    this.input.setAttribute("aria-valuetext", text);
  }
}

/** The controls of one figure, which change one text together. */
class Varied {
  readonly #controls: Control[];
  #frame = 0;
  /** How many runs are on their way. */
  #coming = 0;
  /** The branch whose values the controls show, unless the reader has moved one. */
  #shownBranch: string | undefined;

  constructor(private readonly lab: Lab, inputs: readonly HTMLInputElement[]) {
    this.#controls = inputs.map((input) => new Control(input, () => this.#moved()));
    // The reader may have been faster than this script.
    if (inputs.some(isMoved)) this.#moved();
    // A control in the text can be far from an inline figure. The page moves only once the pointer has let go.
    for (const input of inputs.filter((one) => !lab.contains(one))) {
      input.closest("label")?.addEventListener("click", ({ detail: clicks }) => {
        if (clicks > 0) revealEffect(lab);
      });
    }
    lab.addEventListener("ql-moment", () => this.#showPagesRun());
  }

  /** A link, or a new start, brings back one of the page's branches: then the controls show its values. */
  #showPagesRun(): void {
    const { conductor } = this.lab;
    if (this.#frame || this.#coming || !conductor?.brought) return;
    if (conductor.branch === this.#shownBranch) return;
    this.#shownBranch = conductor.branch;
    for (const control of this.#controls) control.show(control.bind && valueInBranch(textOf(this.lab), conductor.branch, control.bind));
  }

  // However fast it moves: once an animation frame, and the last place always.
  #moved(): void {
    handOver(this.lab, "taken");
    this.#shownBranch = undefined;
    if (!this.#frame) this.#frame = requestAnimationFrame(() => void this.#run());
  }

  async #run(): Promise<void> {
    this.#frame = 0;
    let text = textOf(this.lab);
    // The figure stays on its branch, whose own value would override the reader's.
    const branch = this.lab.conductor?.branch ?? "";
    for (const { bind, value } of this.#controls) {
      if (!bind) continue;
      const changed = bound(text, bind, value);
      if (changed === undefined) return;
      text = withValueInBranch(changed, branch, bind, value);
    }
    this.#coming++;
    const conductor = await alive(this.lab), wrong = await conductor.open(text);
    this.#coming--;
    if (wrong) conductor.say(wrong.message);
  }
}

export function serveVaried(article: HTMLElement): void {
  const byLab = new Map<Lab, HTMLInputElement[]>();
  for (const input of article.querySelectorAll<HTMLInputElement>("input[data-bind]")) {
    const lab = labFor(input);
    if (lab) byLab.set(lab, [...(byLab.get(lab) ?? []), input]);
  }
  for (const [lab, inputs] of byLab) new Varied(lab, inputs);
}
