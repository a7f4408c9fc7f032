// Offers a lesson's answers for Hand in. The lesson's key says which of them are items.

import { offerHandIn, type Work } from "../assignments/student/work";
import { h } from "../../base/dom/dom";
import type { Material } from "../grading/model";
import * as Say from "../../base/words/lesson-work";
import { Words } from "../../base/words/lesson-work";
import type { LessonAnswers } from "./answers";
import { ChallengeAttempts } from "./challenge-attempts";
import { amount, type Unit } from "./curve";
import { showSubmission } from "./saved-answers";
import { itemsOf, type Item } from "./submission";

const retryMs = 5000;

/** The ID of an item's block on the page. */
const blockOf = ({ id, kind }: Item): string => (kind === "challenge" ? id : id.replace(/^(incidents-\d+)-\d+$/, "$1").replace(/-saw$/, ""));

function review(answers: LessonAnswers, items: readonly Item[]): HTMLElement {
  const answered = new Set(answers.list().map(({ id }) => id)), missing = items.filter(({ id }) => !answered.has(id));
  const why = ({ id, kind, impossible = false }: Item): string | null => {
    if (kind !== "challenge") return null;
    if (new ChallengeAttempts(answers.record, id, impossible).best) return Words.solveAgain;
    return answers.record.of(id).some((a) => !a.own && a.outcome === "right") ? Words.onlyWatched : null;
  };
  return h("div", { class: "ql-review" },
    h("p", {}, h("b", {}, Say.answered(answered.size, items.length))),
    missing.length > 0 ? h("ul", {}, ...missing.map((item) => h("li", {}, h("a", { href: `#${blockOf(item)}` }, item.label), why(item)))) : null,
    h("p", {}, Say.scoring(new Set(items.map(({ kind }) => kind)))));
}

export function lessonWork({ work: name, spec }: Material, language: string, answers: LessonAnswers): Work {
  const items = itemsOf(spec);
  let loading = false;
  answers.key = { language, items, guess: (id, value) => amount(value, (document.getElementById(id)?.dataset["unit"] ?? "number") as Unit) };
  return {
    name,
    text: () => answers.text(),
    untouched: () => answers.list().length === 0,
    review: () => review(answers, items),
    show: showSubmission,
    load(text) {
      loading = true;
      answers.load(text);
      loading = false;
    },
    onChange(listener) {
      // Another tab writes for many reasons, such as scrolling.
      let known = answers.text();
      answers.onChange(() => {
        const before = known;
        known = answers.text();
        if (known !== before && !loading) listener();
      });
    },
  };
}

/** Fetches the lesson's key, until the server answers, and then shows the bar. */
export async function offerLesson(article: HTMLElement, answers: LessonAnswers): Promise<void> {
  const response = await fetch(`/assignments/material/lesson/${encodeURIComponent(article.dataset["lesson"] ?? "")}`).catch(() => undefined);
  const material = response?.ok ? ((await response.json().catch(() => undefined)) as Material | undefined) : undefined;
  if (material) offerHandIn(lessonWork(material, article.lang, answers));
  else if (response?.status !== 404) setTimeout(() => void offerLesson(article, answers), retryMs);
}
