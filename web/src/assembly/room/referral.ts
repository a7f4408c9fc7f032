// Tells students and the projector that the class has moved to a part of its plan that is taught from a lesson's page.

import { fill, h } from "../../base/dom/dom";
import { Words } from "../../base/words/referral";
import type { RoomBase } from "../../clients/room-client/room-base";

export class ReferralNotice {
  readonly element = h("section", { class: "ql-referral", role: "status", hidden: true });
  #renderedKey = "";

  constructor(private readonly room: RoomBase) {}

  update(): void {
    const { referral, may, line } = this.room, shown = may.teach || line.is === "ended" ? undefined : referral, key = JSON.stringify(shown ?? null);
    if (key === this.#renderedKey) return;
    this.#renderedKey = key;
    this.element.hidden = !shown;
    if (!shown) return;
    const { text, lesson, anchor } = shown, href = `/lessons/${encodeURIComponent(lesson)}#${encodeURIComponent(anchor)}`;
    // A new tab keeps the student in the room.
    const link = lesson ? h("a", { class: "ql-b main", href, target: "_blank" }, Words.open) : null;
    fill(this.element, h("p", {}, h("b", {}, h("bdi", {}, text)), " ", h("span", { class: "dim" }, lesson ? Words.inLesson : Words.watch)), link);
    scrollTo(0, 0);
  }
}
