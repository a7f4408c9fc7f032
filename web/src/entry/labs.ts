// The list of labs: shows the reader's best score for each.

import { readScore } from "../pages/lab/scores";
import * as Say from "../base/words/lab";

function showScores(): void {
  for (const place of document.querySelectorAll<HTMLElement>("[data-score]")) {
    const score = readScore(place.dataset["score"] ?? "");
    if (!score) continue;
    place.textContent = Say.score(score.points, score.of);
    place.classList.toggle("good", score.points === score.of);
  }
}

showScores();
// The Back button restores the page without running this script again.
addEventListener("pageshow", showScores);
