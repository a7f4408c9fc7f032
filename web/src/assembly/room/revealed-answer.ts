// The panel above the run that shows a poll's correct answer and its explanation. For an incident, it also lists the injected faults
// and the class's score.

import { fill, h } from "../../base/dom/dom";
import { sentence, prose } from "../../model/engine/sentences";
import { moment } from "../../model/engine/time";
import type { View } from "../../model/view/view";
import * as Say from "../../base/words/revealed-answer";
import { Words } from "../../base/words/revealed-answer";
import { explanation } from "./explanation";
import type { RoomBase } from "../../clients/room-client/room-base";
import type { Question, Room } from "../../clients/room-client/model";
import { isCurrent } from "./planned-answer";
import { latestPoll } from "../../clients/room-client/state";

/** Matches actions that are not faults. */
const nonFault = /^(command|load|set style)\b/;

/** Reports whether the correct option got more votes than any other. */
function classWasRight({ right, options, counts = [] }: Question): boolean {
  const n = counts[options.indexOf(right ?? "")] ?? 0;
  return n > 0 && counts.filter((c) => c >= n).length === 1;
}

export class RevealedAnswer {
  readonly element = h("section", { class: "ql-lifted", role: "status", hidden: true });
  #renderedKey = "";

  constructor(private readonly room: RoomBase, private readonly run: Room | undefined) {}

  update(): void {
    const { questions, part, view } = this.room, q = latestPoll(questions);
    const shown = q?.right !== undefined && q.counts && (view ?? !this.run) && part && !part.hidden && isCurrent(this.room, q) && (part.incident ? !this.room.referral : !q.past);
    this.element.hidden = !shown;
    if (!shown) return;
    const faults = part.incident && view ? view.session.run.actions.filter((k) => !nonFault.test(view.session.run.event(k)?.x ?? "")) : [], key = JSON.stringify([q.q, faults]);
    if (key === this.#renderedKey) return;
    this.#renderedKey = key;
    const graded = questions.filter((x) => x.counts && x.options.includes(x.right ?? "")), see = q.see;
    const incident = [
      h("h2", { class: "ql-h" }, h("span", {}, Words.heading), graded.length ? h("small", {}, Say.score(graded.filter(classWasRight).length, graded.length)) : null),
      h("ul", {}, ...faults.map((k) => view && this.#actionRow(view, k))),
    ];
    const jump = see === undefined ? null : h("button", { type: "button", class: "ql-b", click: () => this.run?.seeAt(see) }, Say.seeAt(moment(see)));
    fill(this.element, ...(part.incident ? incident : []), ...explanation(q, view?.nodes), jump);
    if (this.room.may.teach) scrollTo(0, 0); // students are brought here unless they are typing (auto-follow.ts)
  }

  #actionRow({ session: { run }, nodes }: View, k: number): HTMLElement {
    const e = run.event(k);
    return h("li", {}, ...(e ? [h("span", { class: "num dim" }, moment(e.t)), h("span", {}, prose(sentence(e, run, false, nodes), nodes))] : []));
  }
}
