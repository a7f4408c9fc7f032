// The summary after the last round of a game.

import type { Roleplay } from "../../base/bridge/schema";
import { h } from "../../base/dom/dom";
import * as Say from "../../base/words/roles";
import { Words } from "../../base/words/roles";
import { lessonNote, verdictLabel } from "./debrief";
import type { SoloGame } from "./solo-game";

export interface SummaryActions {
  /** Plays a round again, with a new seed. */
  play(round: number): void;
  leave(): void;
}

export function summaryView({ rounds }: Roleplay, results: SoloGame["results"], links: Node | undefined, actions: SummaryActions, leaveLabel: string = Words.otherSeat): HTMLElement {
  const verdicts = Object.values(results).flatMap((r) => [r?.last.verdict, r?.earlier?.verdict]);
  const broken = verdicts.includes("violated"), headline = broken ? Words.broken : verdicts.includes("lucky") ? Words.keptByLuck : Words.kept;
  const told = new Set<string>();
  const rows = rounds.map(({ title }, i) => {
    const { last, earlier } = results[i] ?? {};
    // The rules that the player broke, each once.
    const rules = [...(earlier?.lessons ?? []), ...(last?.lessons ?? [])].filter((l) => ["blamed", "lucky", "unsafe"].includes(l.kind) && !told.has(l.text) && told.add(l.text));
    return h("li", {},
      h("h2", {}, Say.roundTitled(i + 1, title)),
      last ? verdictLabel(last) : h("p", { class: "dim" }, Words.notPlayed),
      h("button", { type: "button", class: "ql-b", "data-round": i, "aria-label": last ? Say.playRoundAgain(i + 1) : Say.playRound(i + 1), click: () => actions.play(i) },
        last ? Words.playAgain : Words.play),
      last && h("p", {}, last.title),
      earlier && h("p", { class: "dim" }, Say.earlierTry(earlier.label)),
      ...rules.map((l) => lessonNote(l, last?.title ?? "")));
  });
  return h("div", { class: "rp-summary" },
    h("div", {}, h("p", { class: "rp-eyebrow" }, Words.summary), h("h1", { tabindex: -1 }, headline), !broken && h("p", {}, Words.tryUnsafe)),
    h("ol", {}, ...rows),
    h("div", { class: "rp-actions" },
      h("button", { type: "button", class: "ql-b main", "data-do": "surprise", click: () => actions.play(rounds.length - 1) }, Words.surprise),
      h("button", { type: "button", class: "ql-b", "data-do": "seats", click: () => actions.leave() }, leaveLabel)),
    links);
}
