// The review of a finished practice session: the six questions, the reader's answers next to the model answers, and suggested reading,
// weakest topic first. The page contains every question; this shows the session's, in order.

import { fill, h } from "../../base/dom/dom";
import { toRead, type Practice } from "./practice";
import { weakness, type QuestionOutcome, type QuestionResult } from "./result";
import { Words } from "../../base/words/practice";
import * as Say from "../../base/words/practice";

interface ReviewItem {
  readonly item: HTMLElement;
  readonly came: QuestionResult;
  readonly weakness: number;
  /** Lesson URLs, most important first. */
  readonly lessons: readonly string[];
  readonly links: readonly HTMLAnchorElement[];
}

const text = (of: Element, part: string): string => of.querySelector(part)?.textContent.trim().replace(/\s+/g, " ") ?? "";
const questionText = ({ item }: ReviewItem): string => text(item, "h2 q");
const outcomeText = ({ outcome }: QuestionResult): string => Say.outcomes[outcome];
const unanswered: QuestionResult = { outcome: "skipped", said: "", before: "" };

export function fillReview(review: HTMLElement, { questions, began, ended = began, results = {} }: Practice): void {
  const part = (name: string): HTMLElement => review.querySelector<HTMLElement>(`[data-${name}]`) ?? review;
  for (const item of review.querySelectorAll<HTMLElement>("[data-question]")) item.hidden = true;
  const all = questions.map((q) => review.querySelector<HTMLElement>(`[data-question="${CSS.escape(q)}"]`)).filter((item) => item !== null).map((item): ReviewItem => {
    const c = results[item.dataset["question"] ?? ""] ?? unanswered, links = [...item.querySelectorAll<HTMLAnchorElement>(".lessons a")];
    return { item, came: c, weakness: weakness(c), links, lessons: links.map((a) => a.href) };
  });
  for (const { item, came: c } of all) {
    item.hidden = false;
    item.parentElement?.append(item);
    item.querySelector("[data-came]")?.replaceChildren(` · ${outcomeText(c)}`);
    const yours = item.querySelector("[data-yours]");
    if (yours) fill(yours, h("h3", {}, Words.yours), h("p", { class: c.said ? "ql-say" : "dim" }, c.said || Words.unsaid), c.before && h("p", { class: "small dim" }, Words.earlier, h("q", {}, c.before)));
  }
  const minutes = Math.max(1, Math.round((ended - began) / 60_000));
  const count = (outcome: QuestionOutcome): number => all.filter((a) => a.came.outcome === outcome).length;
  const result = Say.result(count("right") + count("wrong"), count("right"), all.filter((a) => a.came.said).length, all.length, minutes);
  part("result").textContent = result;

  const read = toRead(all).map(({ lesson, for: of }) => {
    const link = of.links.find((a) => a.href === lesson);
    return { lesson, of, name: link?.textContent ?? "", minutes: link?.dataset["minutes"] ?? "" };
  });
  fill(part("tonight"), ...read.map((r) => h("li", {}, h("a", { href: r.lesson }, r.name), " ", h("small", { class: "dim" }, Say.why(r.minutes, questionText(r.of))))));
  if (!read.length) part("tonight").append(h("li", {}, Words.nothingToRead));

  part("text").textContent = [
    Say.heading(new Date(began).toLocaleDateString("en-GB", { day: "numeric", month: "long", year: "numeric" })), result,
    ...all.map((a, i) => [
      `${i + 1}. “${questionText(a)}” (${outcomeText(a.came)})`,
      `${Words.yours}: ${a.came.said || "–"}`,
      `${Words.model}: ${text(a.item, ".model .ql-say")}`,
      text(a.item, ".trap"),
    ].join("\n")),
    [`${Words.read}:`, ...read.map((r) => Say.lesson(r.name, r.minutes, r.lesson))].join("\n"),
  ].join("\n\n");
}
