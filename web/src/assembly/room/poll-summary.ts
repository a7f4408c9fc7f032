// Shows a student's poll answer above the run. It expands to the results for the whole class. A revealed answer replaces it.

import { fill, h } from "../../base/dom/dom";
import * as Say from "../../base/words/seat";
import type { RoomBase } from "../../clients/room-client/room-base";
import { latestPoll } from "../../clients/room-client/state";
import { bars, barsKey } from "./votes";

export class PollSummary {
  readonly element = h("details", { class: "ql-said", hidden: true });
  #renderedKey = "";

  constructor(private readonly room: RoomBase) {}

  update(): void {
    const q = latestPoll(this.room.questions), shown = q?.is === "shown" && !q.past && q.right === undefined;
    this.element.hidden = !shown;
    const key = shown ? barsKey(q) : "";
    if (key === this.#renderedKey) return;
    this.#renderedKey = key;
    if (!shown) return;
    const { mine, counts = [], options, who } = q, sameAnswer = mine === undefined ? 0 : (counts[options.indexOf(mine)] ?? 0);
    fill(this.element, h("summary", {}, ...(mine === undefined ? [h("bdi", {}, q.text)] : [Say.Words.youSaid, " ", h("b", {}, h("bdi", {}, mine)), " ", sameAnswer ? h("small", {}, Say.asDid(sameAnswer, who.length)) : null])), bars(q));
  }
}
