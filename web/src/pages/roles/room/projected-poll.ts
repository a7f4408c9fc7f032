// Shows a poll on the projector, above the tables.

import { fill, h } from "../../../base/dom/dom";
import type { RoomBase } from "../../../clients/room-client/room-base";
import type { Face, PagePlaces } from "../../../assembly/room/places";
import { bars, barsKey } from "../../../assembly/room/votes";

export class ProjectedPoll implements Face {
  readonly #element = h("section", { class: "ql-screen rp-poll", hidden: true });
  #rendered = "";

  constructor(private readonly room: RoomBase, places: PagePlaces) {
    places.notices.prepend(this.#element);
  }

  update(): void {
    const poll = this.room.questions.findLast((q) => !q.past), key = poll ? barsKey(poll) : "";
    if (key === this.#rendered) return;
    this.#rendered = key;
    this.#element.hidden = !poll;
    if (poll) fill(this.#element, h("h2", { class: "ql-asked" }, h("bdi", {}, poll.text)), bars(poll));
  }

  close(): void {
    this.#element.remove();
  }
}
