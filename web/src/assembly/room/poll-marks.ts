// Says on the timeline, and under its clock, that a poll hides the rest of the run. The figure's class "asks" shows both.

import { h } from "../../base/dom/dom";
import { Words } from "../../base/words/presence";

export function addPollMarks(figure: HTMLElement): void {
  const chapters = figure.querySelector(".playback > .chapters");
  if (!chapters || chapters.querySelector(".poll-future")) return;
  chapters.querySelector(".track")?.after(h("p", { class: "poll-future" }, h("span", {}, Words.hiddenByPoll)));
  figure.querySelector(".chapter-clock:not(.compare *)")?.append(h("small", { class: "poll-pause" }, Words.pausedForPoll));
}
