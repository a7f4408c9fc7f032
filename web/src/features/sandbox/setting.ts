// One setting of a sandbox: a switch, a stepper or a row of buttons, depending on its choices.

import type { SandboxDecl } from "../../base/bridge/schema";
import { h, setAttr, setText } from "../../base/dom/dom";
import * as Say from "../../base/words/sandbox";

/** Numeric settings with more choices than this get a stepper. */
const maxNumericButtons = 3;

export class Setting {
  readonly element: HTMLElement;
  readonly #error = h("p", { class: "fault small", role: "alert" });
  /** The functions that show the value in the control. */
  readonly #painters: (() => void)[] = [];
  #value = "";
  /** The number of changes that have not finished. Until they have, the control shows the reader's choice instead of the run's value. */
  #pending = 0;

  /** change: reruns with the given settings, and returns the reason if that is refused. */
  constructor(private readonly decl: SandboxDecl["settings"][number], private readonly change: (settings: string) => Promise<string | undefined>) {
    const { name, choices } = decl, numeric = choices.every((c) => /^\d/.test(c));
    const control = [...choices].sort().join() === "false,true" ? this.#switch()
      : h("div", { class: "ql-seg", role: "group", "aria-label": name }, ...(numeric && choices.length > maxNumericButtons ? this.#stepper() : this.#buttons()));
    this.element = h("div", { class: "setting" }, h("code", {}, name), control, this.#error);
  }

  /** Shows the value that the run has. */
  show(value: string): void {
    if (!this.#pending) this.#paint(value);
  }

  /** A disabled setting still shows its value. */
  set disabled(disabled: boolean) {
    setAttr(this.element, "aria-disabled", disabled ? "true" : undefined);
  }

  clearError(): void {
    setText(this.#error, "");
  }

  #paint(value: string): void {
    if (value === this.#value) return;
    this.#value = value;
    for (const paint of this.#painters) paint();
  }

  async #choose(value: string | undefined): Promise<void> {
    if (value === undefined || value === this.#value || this.element.hasAttribute("aria-disabled")) return;
    this.#paint(value);
    this.#pending++;
    const error = await this.change(`${this.decl.param}=${value}`);
    this.#pending--;
    setText(this.#error, error ?? "");
  }

  #button(label: string, target: () => string | undefined, paint: (b: HTMLElement) => void, props: Record<string, string> = {}): HTMLElement {
    const b = h("button", { type: "button", class: "ql-b", ...props, click: () => void this.#choose(target()) }, label);
    this.#painters.push(() => paint(b));
    return b;
  }

  #switch(): HTMLElement {
    const paint = (b: HTMLElement): void => setAttr(b, "aria-checked", String(this.#value === "true"));
    return this.#button("", () => String(this.#value !== "true"), paint, { class: "switch", role: "switch", "aria-checked": "false", "aria-label": this.decl.name });
  }

  #buttons(): HTMLElement[] {
    const { choices } = this.decl, buttons = choices.map((choice) => this.#button(choice, () => choice, (b) => setAttr(b, "aria-pressed", String(choice === this.#value))));
    // A pasted file or the expert tools can set a value that is not one of the choices. It has a button until another value is chosen.
    this.#button("", () => undefined, (b) => {
      setText(b, this.#value);
      if (!this.#value || choices.includes(this.#value)) b.remove();
      else buttons.at(-1)?.after(b);
    }, { "aria-pressed": "true" });
    return buttons;
  }

  #stepper(): HTMLElement[] {
    const { name } = this.decl, output = h("output", { class: "num" });
    const step = (sign: string, label: string, by: 1 | -1): HTMLElement =>
      this.#button(sign, () => this.#neighbor(by), (b) => setAttr(b, "aria-disabled", this.#neighbor(by) ? undefined : "true"), { "aria-label": label });
    this.#painters.push(() => setText(output, this.#value));
    return [step("−", Say.decrease(name), -1), output, step("+", Say.increase(name), 1)];
  }

  /** The next choice in the given direction. The expert tools can set a value that is not one of the choices. */
  #neighbor(by: 1 | -1): string | undefined {
    const { choices } = this.decl, at = choices.indexOf(this.#value);
    if (at >= 0) return choices[at + by];
    const beyond = (choice: string): boolean => by * (parseFloat(choice) - parseFloat(this.#value)) > 0;
    return by > 0 ? choices.find(beyond) : choices.findLast(beyond);
  }
}
