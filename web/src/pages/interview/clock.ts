// The bar at the bottom of a question's page during a practice session: the question number, the time left, and a link to the next
// question. Nothing happens when time runs out.

import { fill, h, setText } from "../../base/dom/dom";
import { end, save, minutesLeft, nextMinute, practice, type Practice } from "./practice";
import { Words } from "../../base/words/practice";
import * as Say from "../../base/words/practice";

class Clock {
  readonly #position = h("a", { href: "/interview/practice", class: "place num" });
  readonly #time = h("span", { class: "num", role: "timer" });
  readonly #hide = h("button", { type: "button", class: "ql-b quiet", click: () => this.#toggleTimer() });
  readonly #nextLink = h("a", { class: "ql-b" });
  readonly #bar = h("section", { class: "ql-clock", "aria-label": Words.name }, this.#position, this.#time, this.#hide, this.#nextLink);
  #tick = 0;

  constructor(private readonly question: string) {
    this.#nextLink.addEventListener("click", () => {
      const p = practice();
      if (p && this.#next(p) === undefined) end();
    });
    addEventListener("pageshow", (e) => {
      if (e.persisted) this.draw();
    });
    addEventListener("storage", () => this.draw());
    document.addEventListener("visibilitychange", () => this.draw());
  }

  /** The next question; undefined after the last. A page outside the session leads back to the current question. */
  #next({ questions, at }: Practice): string | undefined {
    const i = questions.indexOf(this.question);
    return questions[i < 0 ? at : i + 1];
  }

  #toggleTimer(): void {
    const p = practice();
    if (p) save({ ...p, timeless: !p.timeless });
    this.draw();
  }

  draw(): void {
    clearTimeout(this.#tick);
    const p = practice();
    document.documentElement.classList.toggle("ql-practising", !!p && !p.ended);
    if (!p || p.ended) {
      this.#bar.remove();
      return;
    }
    const { questions, timeless = false } = p, i = questions.indexOf(this.question), next = this.#next(p), of = questions.length;
    if (i > p.at) save({ ...p, at: i });
    // Outside the session's questions, the back link shows the number instead.
    fill(this.#position, ...(i < 0 ? [] : [h("span", { class: "no-phone" }, Words.question), Say.place(1 + i, of)]));
    setText(this.#time, timeless ? "" : Say.left(minutesLeft(p)));
    setText(this.#hide, timeless ? Words.showTheTime : Words.hide);
    this.#hide.setAttribute("aria-label", timeless ? Words.showTheTime : Words.hideTheTime);
    this.#nextLink.href = next === undefined ? "/interview/practice" : `/interview/${next}`;
    if (i < 0) setText(this.#nextLink, Say.back(p.at + 1));
    else if (next === undefined) setText(this.#nextLink, Words.end);
    else fill(this.#nextLink, Words.next, h("span", { class: "no-phone" }, Words.nextQuestion));
    if (!this.#bar.isConnected) document.getElementById("main")?.append(this.#bar);
    this.#tick = window.setTimeout(() => this.draw(), nextMinute(p));
  }
}

export const showClock = (question: string): void => new Clock(question).draw();
