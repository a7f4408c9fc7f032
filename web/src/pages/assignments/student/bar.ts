// The Hand in bar: the status, the deadline, the student's name and the buttons that open the dialog.

import { h, setAttr, setText } from "../../../base/dom/dom";
import * as Say from "../../../base/words/hand-in";
import { Words } from "../../../base/words/hand-in";
import type { Dialog } from "./dialog";
import type { Session } from "./session";
import { needsName, status, warning } from "./status";
import { classHome } from "./views";

export class Bar {
  readonly element: HTMLElement;
  readonly #status = h("b", { role: "status" });
  readonly #warning = h("span", { class: "doubt" });
  readonly #due = h("span");
  readonly #name = h("span", { class: "name" });
  readonly #link = h("button", { type: "button", class: "ql-b quiet wide", click: () => this.dialog.open("link") }, Words.otherDevice);
  readonly #home = h("a", { class: "ql-b quiet" }, Words.yourClass);
  readonly #details = h("button", { type: "button", class: "ql-b quiet", click: () => this.dialog.open("details") }, Words.details);
  readonly #handIn = h("button", { type: "button", class: "ql-b main", click: () => this.dialog.open("handIn") });
  readonly #elsewhere: HTMLElement;

  constructor(private readonly session: Session, private readonly dialog: Dialog) {
    this.#elsewhere = h("a", { class: "ql-b", href: `/assignments/${session.id}` }, Words.openAssignment);
    this.element = h("section", { class: "ql-hand-in", "aria-label": Words.assignment },
      h("div", {}, this.#status, h("p", {}, this.#warning, this.#due, this.#name)), this.#link, this.#home, this.#details, this.#handIn, this.#elsewhere);
  }

  render(): void {
    const { session } = this, { about, me, closed } = session, { text, tone } = status(session);
    setText(this.#status, text);
    setAttr(this.#status, "class", tone);
    setText(this.#warning, warning(session));
    setText(this.#due, about && !closed ? Say.due(Say.when(about.due, session.now), session.pastDue) : "");
    setText(this.#name, (!closed && me?.name) || "");
    setText(this.#handIn, session.conflict || session.formerName ? Words.choose : Words.handIn);
    const course = about?.course;
    setAttr(this.#home, "href", course && classHome(course));
    this.#home.hidden = !session.classKey;
    this.#link.hidden = closed !== undefined || !needsName(session);
    this.#handIn.hidden = closed !== undefined;
    this.#details.hidden = closed === "elsewhere" || (closed === "gone" && !me && session.draft.earlier.length === 0);
    this.#elsewhere.hidden = closed !== "elsewhere";
  }
}
