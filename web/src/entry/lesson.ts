// The script of a lesson page. It makes predictions, challenges and questions interactive, and keeps figures in sync with the text. It
// depends only on the markup documented in server/lesson.

import { serveActs } from "../pages/lesson/acts";
import { Challenge } from "../pages/lesson/challenge";
import type { Curtain } from "../pages/lesson/curtain";
import { onceAlive, type Lab } from "../pages/lesson/figures";
import { Follower } from "../pages/lesson/follower";
import { serveLinks } from "../pages/lesson/links";
import { Prediction } from "../pages/lesson/predict";
import { printFirstFrames } from "../pages/lesson/print-frames";
import { Question } from "../pages/lesson/question";
import { recordOf } from "../pages/lesson/record";

/** Selects figures that start behind a curtain. */
const curtained = "quorum-lab[curtain][among]";

function serveLesson(article: HTMLElement): void {
  const record = recordOf(article), { notes } = record;
  notes.seen();
  const forms = (name: string): HTMLFormElement[] => [...article.querySelectorAll<HTMLFormElement>(`form[data-${name}]`)];

  const openPrediction = (lab: Lab): Prediction | undefined => predictions.find((p) => p.lab === lab && !p.answered);
  // Gates a figure at its first unanswered prediction.
  const updateGate = (lab: Lab): void => {
    const open = openPrediction(lab);
    // Hide the variation controls, which would give away the answer.
    lab.toggleAttribute("data-asks", open !== undefined);
    followers.find((follower) => follower.lab === lab)?.refresh();
    const curtain = curtains.find((c) => c.lab === lab);
    if (curtain) curtain.asks = !open;
    else if (lab.matches(curtained)) return; // its curtain is still loading, and nothing may be revealed before then
    void onceAlive(lab).then((conductor) => conductor.gate(open?.gate ?? curtain?.gate, open?.floor));
  };
  const followers: Follower[] = [];
  const curtains: Curtain[] = [];
  const predictions: Prediction[] = [];
  for (const form of forms("predict")) predictions.push(new Prediction(form, record, updateGate));
  const questions = forms("question").map((form) => new Question(form, record));
  const challenges = forms("challenge").map((form) => new Challenge(form, record));
  record.onChange(() => {
    const all = (parts: readonly { done: boolean }[]): boolean => parts.length > 0 && parts.every((part) => part.done);
    // A reader who already knows the material can finish by solving only the challenges.
    if (all(challenges) || all([...predictions.filter((p) => !p.form.hasAttribute("data-optional")), ...questions])) notes.done();
  });

  // Loaded on demand, since only one lesson uses it.
  if (article.querySelector(curtained)) void import("../pages/lesson/curtain").then(({ Curtain }) => {
    for (const lab of article.querySelectorAll<Lab>(curtained)) {
      curtains.push(new Curtain(lab, notes, updateGate));
      updateGate(lab);
    }
  });
  for (const lab of article.querySelectorAll<Lab>("quorum-lab")) {
    updateGate(lab);
    const spread = lab.closest<HTMLElement>("ql-spread");
    if (spread) followers.push(new Follower(spread, lab, () => openPrediction(lab)));
    lab.addEventListener("ql-stopped", () => {
      const open = openPrediction(lab);
      if (open?.waits && lab.conductor) void open.remind(lab.conductor);
    });
  }
  for (const known of article.querySelectorAll<HTMLElement>("[data-known]")) known.addEventListener("click", () => void challenges[0]?.start());
  printFirstFrames(article);
  serveLinks(article);
  serveActs(article);
  if (article.querySelector("[data-bind]")) void import("../pages/lesson/vary").then(({ serveVaried }) => serveVaried(article));
  if (article.querySelector("[data-count]")) void import("../pages/lesson/tally").then(({ serveTallies }) => serveTallies(article));
  // Loaded on demand, since few lessons use these.
  if (article.querySelector("form[data-draws]")) void import("../pages/lesson/draws").then(({ serveDraws }) => serveDraws(article, record));
  if (article.querySelector("form[data-incidents]")) void import("../pages/lesson/incidents").then(({ serveIncidents }) => serveIncidents(article, record));
  if (article.querySelector("[data-experiment]")) void import("../pages/lesson/experiment").then(({ serveExperiments }) => serveExperiments(article, record));
  void import("../pages/lesson/deferred").then(({ serveLater }) => serveLater(article, record));
  article.toggleAttribute("data-served", true);
}

// If the figures' script has failed, no prediction could be run. The lesson is then left as it is without scripts.
if (customElements.get("quorum-lab")) for (const article of document.querySelectorAll<HTMLElement>("[data-lesson]")) serveLesson(article);
