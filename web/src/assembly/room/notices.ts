// The place above the run for a room's notices. It always has the revealed answer and the teacher's referral. The player takes the
// height that the notices leave.

import { h } from "../../base/dom/dom";
import type { RoomBase } from "../../clients/room-client/room-base";
import type { RunPlaces } from "./places";
import { ReferralNotice } from "./referral";
import { RevealedAnswer } from "./revealed-answer";

export class Notices {
  readonly element = h("div", { class: "ql-notices" });
  readonly #parts: readonly (ReferralNotice | RevealedAnswer)[];

  constructor(room: RoomBase, run: RunPlaces | undefined) {
    this.#parts = [new ReferralNotice(room), new RevealedAnswer(room, run?.room)];
    this.element.append(...this.#parts.map((part) => part.element));
    new ResizeObserver(() => {
      const { height, bottom } = this.element.getBoundingClientRect();
      run?.lab.style.setProperty("--ql-above", height ? `${bottom + scrollY}px` : "");
    }).observe(this.element);
  }

  update(): void {
    for (const part of this.#parts) part.update();
  }
}
