// A question at the lesson's end: one press answers it.

import { h } from "../../base/dom/dom";
import { icon } from "../../drawing/draw/icon";
import { attend } from "./figures";
import { Options } from "./options";
import type { AttemptRecord } from "./record";
import type { LessonAttempt } from "./stored-attempts";
import { say } from "./words";

export class Question {
  readonly #options: Options;
  readonly #name: string;
  readonly #go = h("button", { type: "submit", class: "ql-b main" }, say("answer"));
  readonly #again = h("button", { type: "button", class: "ql-b quiet", hidden: true, click: () => this.#reset() }, icon("restart"), say("answerAgain"));
  /** Whether it shows an answer. */
  #answered = false;

  constructor(form: HTMLFormElement, private readonly record: AttemptRecord) {
    this.#name = `question-${form.dataset["question"] ?? ""}`;
    this.#options = new Options(form.querySelector<HTMLElement>("fieldset") ?? form, () => this.#show());
    this.#options.controls.classList.add("ql-ctl");
    this.#options.controls.append(this.#go, this.#again, this.#options.status);
    form.addEventListener("submit", (e) => {
      e.preventDefault();
      this.#submit();
    });
    record.follow(this.#name, () => this.#restore());
    this.#restore();
  }

  get done(): boolean {
    return this.#best !== undefined;
  }

  get #best(): LessonAttempt | undefined {
    return this.record.best(this.#name, this.#options.choices);
  }

  /** Shows the answer that counts. */
  #restore(): void {
    this.#clear();
    this.#options.value = this.#best?.answer;
    if (this.#options.value !== undefined) this.#answer();
  }

  #submit(): void {
    const { value } = this.#options;
    if (value === undefined) {
      this.#options.status.textContent = say("chooseFirst");
      this.#options.inputs[0]?.focus();
      return;
    }
    this.record.add(this.#name, this.#options.attempt);
    const said = this.#answer();
    if (said) attend(said);
  }

  #answer(): HTMLElement | undefined {
    this.#answered = true;
    const options = this.#options, said = options.answer({ mine: say("yourAnswer"), right: say("rightAnswer") });
    options.status.textContent = !options.isRight && this.#best?.outcome === "right" ? `${options.verdict} ${say("rightCounts")}` : options.verdict;
    this.#show();
    return said;
  }

  #clear(): void {
    this.#answered = false;
    this.#options.reset();
    this.#options.status.textContent = "";
    this.#show();
  }

  #reset(): void {
    this.#clear();
    this.#options.status.textContent = say(this.#best?.outcome === "right" ? "rightCounts" : "earlierCounts");
    this.#options.inputs[0]?.focus();
  }

  #show(): void {
    this.#go.hidden = this.#answered;
    this.#again.hidden = !this.#answered;
    if (this.#options.value === undefined) this.#go.setAttribute("aria-disabled", "true");
    else this.#go.removeAttribute("aria-disabled");
  }
}
