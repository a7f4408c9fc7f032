// A table's card on the projector: its players, how far it is, and each round's outcome.

import type { Deal, Table } from "../../../base/bridge/schema";
import { fill, h, setAttr } from "../../../base/dom/dom";
import * as Say from "../../../base/words/tables";
import { Words } from "../../../base/words/tables";
import { verdictLabel } from "../debrief";
import type { Outcome, Progress } from "./progress";

export interface CardActions {
  open(deal: Deal): void;
  /** Lets the protocol decide. Absent in the projector view, which can't act. */
  unblock?: (() => void) | undefined;
}

export class TableCard {
  readonly element = h("li", { class: "rp-table" });
  #shown = "";

  constructor(private readonly actions: CardActions) {}

  /** offline: the members who are disconnected. */
  show({ table, members, deal }: Table, { state, rounds }: Progress, offline: readonly number[]): void {
    const key = JSON.stringify([members, deal, state, rounds, offline]), { unblock } = this.actions, stuck = state === "stalled" || state === "offline";
    if (key === this.#shown) return;
    this.#shown = key;
    const outcome = ({ deal: played, verdict }: Outcome): HTMLElement =>
      h("button", { type: "button", "data-do": "debrief", "aria-label": Say.openDebrief(table, played.round + 1, Words[verdict]), click: () => this.actions.open(played) }, verdictLabel({ verdict, label: Words[verdict] }));
    const status = state === "finished" ? Say.finished(deal.round + 1) : Say.decisions(deal.round + 1, deal.answers.length);
    const unanswered = (outcomes: readonly Outcome[]): HTMLElement | false => {
      const n = outcomes[0]?.deal.answers.filter((a) => !a.option).length ?? 0;
      return outcomes.length === 1 && n > 0 && h("small", { class: "dim" }, Say.automatic(n));
    };
    const decide = stuck && unblock && h("button", { type: "button", class: "ql-b", "data-do": "protocol", click: unblock }, Words.unblock);
    const letters = members.reduce((sum, { name }) => sum + name.length + 2, 0);
    this.element.style.setProperty("--fit", letters > 42 ? "0.7" : "1");
    setAttr(this.element, "data-state", state);
    fill(this.element, h("div", {},
      h("h2", {}, Say.table(table), stuck && h("span", {}, state === "stalled" ? Words.stalled : Words.allAway)),
      h("ul", {}, ...members.map(({ p, name }) => h("li", { "data-offline": offline.includes(p) }, h("bdi", {}, name), offline.includes(p) && h("span", { class: "ql-vh" }, Words.isOffline)))),
      decide || h("p", {}, status),
      h("ol", {}, ...rounds.map((outcomes, round) =>
        h("li", {}, ...outcomes.map(outcome),
          round === deal.round && state !== "finished" ? outcomes.length < 2 && h("span", {}, Words.playing) : unanswered(outcomes))))));
  }
}
