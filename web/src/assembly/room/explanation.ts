// Renders a poll's correct answer and its explanation, and for a student, what was wrong with theirs.

import { h } from "../../base/dom/dom";
import { icon } from "../../drawing/draw/index";
import { prose } from "../../model/engine/sentences";
import { Words } from "../../base/words/revealed-answer";
import type { Question } from "../../clients/room-client/model";
import { outcomeOf, rightOf } from "../../clients/room-client/poll-outcome";

/** Returns the paragraphs for a poll whose answer is revealed, and none for any other. `nodes` are the names to set in bold. */
export function explanation(question: Question, nodes: ReadonlySet<string> = new Set()): HTMLElement[] {
  const { options, why, whys, mine } = question, right = rightOf(question), outcome = mine === undefined ? undefined : outcomeOf(question, mine);
  const paragraph = (text: string | undefined): HTMLElement[] => (text ? [h("p", { class: "ql-why" }, prose(text, nodes))] : []);
  if (right === undefined) return paragraph(why);
  const correct = [h("p", { class: "ql-correct" }, h("b", { class: "good" }, icon("ok"), outcome === "right" ? Words.youWereRight : Words.correct), " ", h("b", {}, h("bdi", {}, right))), ...paragraph(why)];
  if (mine === undefined || outcome === "right") return correct;
  if (outcome === "none") return [h("p", { class: "ql-why" }, h("b", {}, Words.notScored), " ", h("q", {}, h("bdi", {}, mine))), ...correct];
  return [h("p", { class: "ql-why ql-missed" }, h("b", { class: "doubt" }, Words.whyNot), " ", h("q", {}, h("bdi", {}, mine)), " ", prose(whys?.[options.indexOf(mine)] ?? "", nodes)), ...correct];
}
