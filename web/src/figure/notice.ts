// The notice bar: a message for the reader, with optional action buttons.

import { fill, h } from "../base/dom/dom";
import { icon } from "../drawing/draw/index";

export interface NoticeAction {
  label: string;
  go(): void;
}

export class Notice {
  readonly element = h("div", { class: "notice", role: "status", hidden: true });
  #renderedKey = "";
  #timer: ReturnType<typeof setTimeout> | undefined;
  /** If set, the notice applies only at this event. */
  #event: number | undefined;

  /** alarm: style it as an error rather than as information. */
  show(text: string, alarm: boolean, ...actions: NoticeAction[]): void {
    clearTimeout(this.#timer);
    this.#event = undefined;
    const key = JSON.stringify([text, alarm, actions.map((d) => d.label)]);
    if (key === this.#renderedKey && !this.element.hidden) return;
    this.#renderedKey = key;
    this.element.hidden = false;
    fill(
      this.element,
      h(
        "div",
        { class: alarm ? "ql-toast alarm" : "ql-toast" },
        alarm ? h("span", { class: "fault" }, icon("warn")) : null,
        h("p", {}, text),
        ...actions.map((d) => h("button", { type: "button", class: "ql-b", click: () => d.go() }, d.label)),
      ),
    );
  }

  /** Shows a violation or the end of the run, which a layout may hide while an end card says the same. */
  outcome(text: string, alarm: boolean, ...actions: NoticeAction[]): void {
    this.show(text, alarm, ...actions);
    this.element.firstElementChild?.toggleAttribute("data-run-outcome", true);
  }

  /** Shows a notice until the playhead leaves the event. */
  here(event: number | undefined, text: string, alarm: boolean, ...actions: NoticeAction[]): void {
    this.show(text, alarm, ...actions);
    this.#event = event;
  }

  /** Called with the playhead's current event. */
  moved(event: number): void {
    if (this.#event !== undefined && this.#event !== event) this.hide();
  }

  /** Shows a custom element until the next notice replaces it. */
  put(part: Element): void {
    clearTimeout(this.#timer);
    this.#event = undefined;
    this.#renderedKey = "";
    this.element.hidden = false;
    fill(this.element, part);
  }

  /** Shows a notice that disappears after 6 seconds. */
  brief(text: string, alarm = true): void {
    this.show(text, alarm);
    this.#timer = setTimeout(() => this.hide(), 6000);
  }

  hide(): void {
    clearTimeout(this.#timer);
    this.element.hidden = true;
    this.#event = undefined;
    this.#renderedKey = "";
  }
}
