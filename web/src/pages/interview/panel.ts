// The panel that starts, resumes and ends a practice session. After a session, the practice page also shows the review.

import { fill, h } from "../../base/dom/dom";
import { begin, end, minutesLeft, nextMinute, practice, type Practice } from "./practice";
import { Words } from "../../base/words/practice";
import * as Say from "../../base/words/practice";

const address = (question: string): string => `/interview/${question}`;

export function servePanel(panel: HTMLElement): void {
  const status = panel.querySelector<HTMLElement>("[data-says]"), controls = panel.querySelector<HTMLElement>("[data-controls]");
  if (!status || !controls) return;
  const first = status.textContent, review = document.querySelector<HTMLElement>("[data-review]");
  const topics = (panel.dataset["practice"] ?? "").split(",").map((t) => t.split(" ").filter(Boolean));
  const button = (name: string, press: () => void, classes = ""): HTMLElement => h("button", { type: "button", class: `ql-b ${classes}`.trim(), click: press }, name);
  const link = (name: string, to: string, classes = ""): HTMLElement => h("a", { class: `ql-b ${classes}`.trim(), href: to }, name);
  let tick = 0;

  const start = (): void => {
    const { practice: { questions }, kept } = begin(topics), [one = ""] = questions;
    if (kept) location.assign(address(one));
    else showWithoutStorage(questions);
  };
  const showWithoutStorage = (questions: readonly string[]): void => {
    status.textContent = Words.unkept;
    const questionText = (q: string): string => document.querySelector(`[data-question="${q}"] q`)?.textContent.trim() ?? q;
    fill(controls, h("ol", {}, ...questions.map((q) => h("li", {}, h("a", { href: address(q) }, h("q", {}, questionText(q)))))));
    controls.querySelector("a")?.focus();
  };
  // Navigate even if this is already the practice page, so that the review starts at the top.
  const stop = (): void => {
    if (end()) location.assign("/interview/practice");
    else status.textContent = Words.notEnded;
  };

  function draw(): void {
    clearTimeout(tick);
    const p = practice();
    if (review) void showReview(review, p?.ended ? p : undefined);
    if (!status || !controls) return;
    if (!p) {
      status.textContent = first;
      fill(controls, button(Words.begin, start, "main"));
    } else if (p.ended) {
      status.textContent = Words.ended;
      fill(controls, button(Words.others, start, "main"), !review && link(Words.see, "/interview/practice"));
    } else {
      status.textContent = Say.goesOn(p.at + 1, p.questions.length, minutesLeft(p));
      fill(controls, link(Words.goOn, address(p.questions[p.at] ?? ""), "main"), button(Words.endHere, stop));
      tick = window.setTimeout(draw, nextMinute(p));
    }
  }

  draw();
  addEventListener("pageshow", (e) => {
    if (e.persisted) draw();
  });
  addEventListener("storage", draw);
}

async function showReview(review: HTMLElement, p: Practice | undefined): Promise<void> {
  review.hidden = !p;
  if (p) (await import("./review")).fillReview(review, p);
}
