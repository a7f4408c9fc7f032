// What an interview question's page adds to a lesson page: cases to mark, and a written answer, with the model answer revealed once the
// question is done. During practice, the model answer stays hidden until the reader has written their own.

import { Cases } from "../pages/interview/cases";
import { practice } from "../pages/interview/practice";
import { onceAlive, type Lab } from "../pages/lesson/figures";
import { Notes } from "../pages/page/kept";

/** The note that is set once the question has been answered. */
const answered = "answered";

function serveQuestion(article: HTMLElement): void {
  const lesson = article.dataset["lesson"] ?? "", question = lesson.slice(lesson.indexOf("/") + 1), notes = new Notes(lesson);
  const sentence = article.querySelector<HTMLTextAreaElement>("[data-sentence]"), model = article.querySelector<HTMLDetailsElement>("[data-model]");
  const summary = model?.querySelector<HTMLElement>("summary"), unopened = summary?.textContent ?? "";
  const labs = article.querySelectorAll<Lab>("quorum-lab");
  if (sentence) sentence.value = notes.get("sentence") ?? "";

  /** Whether the reader is practicing, has not moved past this question, and has not written an answer yet. */
  const needsAnswer = (): boolean => {
    const p = practice();
    return !!p && !p.ended && p.questions.indexOf(question) >= p.at && !sentence?.value.trim();
  };
  const updateSummary = (): void => {
    if (!summary) return;
    const { waiting = "", answered = "" } = summary.dataset;
    summary.textContent = needsAnswer() ? waiting : model?.open ? answered : unopened;
  };
  // A figure's end card says what its run proves, which is often the answer.
  const updateVerdicts = (): void => {
    for (const lab of labs) void onceAlive(lab).then((conductor) => conductor.withholdVerdict(notes.get(answered) === undefined));
  };
  const show = (): void => {
    if (model && !needsAnswer()) model.open = true;
    updateSummary();
  };
  sentence?.addEventListener("input", () => {
    notes.set("sentence", sentence.value);
    updateSummary();
  });
  summary?.addEventListener("click", (e) => {
    if (!needsAnswer()) return;
    e.preventDefault();
    sentence?.focus();
  });
  model?.addEventListener("toggle", updateSummary);
  if (notes.get(answered) === undefined) updateSummary();
  else show();
  updateVerdicts();
  document.addEventListener("ql-done", () => {
    notes.set(answered, "yes");
    show();
    updateVerdicts();
  });
  const cases = [...article.querySelectorAll<HTMLFormElement>("form[data-cases]")].map((form) => new Cases(form, notes, () => {
    if (cases.every((c) => c.done)) notes.done();
  }));
  if (practice()) void import("../pages/interview/clock").then(({ showClock }) => showClock(question));
}

for (const article of document.querySelectorAll<HTMLElement>(".ql-interview")) serveQuestion(article);
