// What an interview question's page adds to a lesson page: cases to mark, and a written answer, with the model answer revealed once the
// question is done. During practice, the model answer stays hidden until the reader has written their own.

import { Cases } from "../pages/interview/cases";
import { practice } from "../pages/interview/practice";
import { isAnswered, noteParts } from "../pages/interview/result";
import { answersOf, sentence as sentenceId } from "../pages/lesson/answers";
import { ChallengeAttempts } from "../pages/lesson/challenge-attempts";
import { onceAlive, type Lab } from "../pages/lesson/figures";
import { recordOf } from "../pages/lesson/record";
import { isChallenge } from "../pages/lesson/stored-attempts";
import { serveWritten } from "../pages/lesson/written";

function serveQuestion(article: HTMLElement): void {
  // This comes first, because it fixes the results of a session that an earlier release ended.
  const isPracticed = practice() !== undefined;
  const record = recordOf(article), answers = answersOf(record), question = record.notes.lesson.replace(/^.*\//, "");
  const sentence = article.querySelector<HTMLTextAreaElement>("[data-sentence]"), model = article.querySelector<HTMLDetailsElement>("[data-model]");
  const summary = model?.querySelector<HTMLElement>("summary"), unopened = summary?.textContent ?? "";
  const parts = ["cases", "challenge", "predict", "question"].flatMap((kind) => [...article.querySelectorAll<HTMLElement>(`form[data-${kind}]`)].map((form) => `${kind}-${form.dataset[kind] ?? ""}`));
  if (sentence) serveWritten(sentence, sentenceId, answers);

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
  let answered: boolean | undefined;
  const update = (): void => {
    const before = answered, now = (answered = isAnswered(record));
    if (now !== before) {
      if (model && (now || before)) model.open = now && !needsAnswer();
      // A figure's end card says what its run proves, which is often the answer.
      for (const lab of article.querySelectorAll<Lab>("quorum-lab")) void onceAlive(lab).then((conductor) => conductor.withholdVerdict(!now));
      if (now) record.notes.done();
    }
    updateSummary();
  };
  summary?.addEventListener("click", (e) => {
    if (!needsAnswer()) return;
    e.preventDefault();
    sentence?.focus();
  });
  model?.addEventListener("toggle", () => {
    updateSummary();
    // The model answer gives a challenge's solution away.
    if (model.open && !answered) for (const id of parts.filter(isChallenge)) new ChallengeAttempts(record, id, false).shown();
  });
  noteParts(record, parts);
  answers.onChange(() => {
    // Another tab may have cleared the notes.
    if (record.notes.get("parts") === undefined && Object.keys(record.all).length > 0) noteParts(record, parts);
    update();
  });
  update();
  for (const form of article.querySelectorAll<HTMLFormElement>("form[data-cases]")) new Cases(form, record);
  if (isPracticed) void import("../pages/interview/clock").then(({ showClock }) => showClock(question));
}

for (const article of document.querySelectorAll<HTMLElement>(".ql-interview")) serveQuestion(article);
