// Lesson features that can load after the first render: the reading position, starting over, definitions, exercises, printing, the class code, Hand in,
// replaying finished runs, and searches.

import { assignmentId } from "../assignments/student/work";
import type { QuorumLab } from "../../assembly/element/quorum-lab";
import { answersOf } from "./answers";
import { showClassCode } from "../page/class-code";
import { followContents } from "./contents";
import { onceAlive, type Lab } from "./figures";
import { openForPrint } from "./print";
import type { AttemptRecord } from "./record";
import { serveSavedAnswers } from "./saved-answers";
import { serveTerms } from "./terms";
import { serveWritten } from "./written";

export function serveLater(article: HTMLElement, record: AttemptRecord): void {
  const answers = answersOf(record);
  serveSavedAnswers(article, answers);
  followContents(record.notes);
  openForPrint(article);
  serveTerms(article);
  for (const field of article.querySelectorAll<HTMLTextAreaElement>("textarea[data-note]")) serveWritten(field, field.dataset["note"] ?? "", answers);
  showClassCode();
  if (assignmentId()) void import("./work").then(({ offerLesson }) => offerLesson(article, answers));
  serveSearches(article);
  for (const lab of article.querySelectorAll<Lab>("quorum-lab:not([stop])")) void onceAlive(lab).then(() => replay(lab as Lab & QuorumLab));
}

/** Loads each search shortly before it scrolls into view, since most readers never reach one. */
function serveSearches(article: HTMLElement): void {
  const near = new IntersectionObserver((entries) => {
    for (const { target, isIntersecting } of entries) {
      if (!isIntersecting) continue;
      near.unobserve(target);
      void import("./searches").then(({ Find }) => new Find(target as HTMLElement));
    }
  }, { rootMargin: "100% 0px" });
  for (const search of article.querySelectorAll("[data-find]")) near.observe(search);
}

/** If a figure opens at the end of its run, makes Play start from the beginning. Otherwise only the clock would advance. */
async function replay({ figure }: QuorumLab): Promise<void> {
  const player = figure?.player;
  if (!player) return;
  const { k, t, session } = player;
  await session.reach(t + figure.sight);
  if (!player.gate && player.k === k && k > session.first && session.run.next(k) === undefined) player.start ??= { t: 0, place: undefined };
}
