// The class's name in a meeting. For a member, it leads to their class page.

import { holderOf } from "../../clients/class-client/meeting";
import { h, setText } from "../../base/dom/dom";
import { Words } from "../../base/words/meeting";
import { wayOut } from "./meeting-exit";
import type { LineKind, Pass } from "../../clients/room-client/model";
import { leads } from "../../clients/room-client/passes";

const connected: readonly LineKind[] = ["well", "catching", "waiting", "saving", "crowded"];

export function classTitle(pass: Pass): HTMLElement {
  const me = holderOf(pass);
  if (me?.role === "student") return h("a", { href: wayOut(me), title: Words.toHome, dir: "auto" }, me.name);
  // A new tab keeps the teacher in the meeting.
  if (me) return h("a", { href: wayOut(me), title: Words.toGradebook, dir: "auto", target: "_blank" }, me.name);
  const name = h("bdi", {}, Words.thisMeeting);
  void leads(pass.code).then((to) => setText(name, to.class ?? Words.thisMeeting));
  return name;
}

/** Starts a student's title row. The teacher has the name in her drawer. */
export class StudentTitle {
  readonly element: HTMLElement;
  readonly #live = h("small", { class: "good" }, Words.live);

  /** buttons: the room's, which at tables move from one screen's header to the next. */
  constructor(pass: Pass, private readonly buttons: HTMLElement) {
    this.element = h("div", { class: "ql-class-title" }, classTitle(pass), this.#live);
  }

  update(line: LineKind): void {
    this.#live.hidden = !connected.includes(line);
    const row = this.buttons.closest(".ql-top, header");
    if (row !== this.element.parentElement) row?.prepend(this.element);
  }
}
