// Undoes joins with one press: in a notice about a flood, or from a student's panel.

import * as api from "../../clients/class-client/api";
import type { Row } from "../../clients/class-client/model";
import { Stored } from "../../clients/room-client/stored";
import { fill, h, newId, setText } from "../../base/dom/dom";
import { showDialog } from "../../assembly/room/title-row";
import * as Say from "../../base/words/undo-joins";
import { Words } from "../../base/words/undo-joins";
import { help, report } from "../assignments/teacher/settings";
import { buttons, later } from "../results/detail";
import { floods, joinsOf } from "./flood";
import type { Term } from "./term";

/** With fewer idle joins than this, a burst was real students who have handed in. */
const noticeMin = 10;

/** The times of the first and last of some joins, which are in order. */
const span = (rows: readonly Row[]): [number, number] => [rows[0]?.joined ?? 0, rows.at(-1)?.joined ?? 0];

/** Says who goes, and has the button that removes them, but no one who has joined after them. */
class Offer {
  readonly element: HTMLElement;
  readonly #statement = h("p", { id: newId() });
  readonly #names = h("ol", { tabindex: 0, "aria-label": Words.who });
  readonly #remove = h("button", { type: "button", class: "ql-b danger", "aria-describedby": this.#statement.id });
  #shown: readonly Row[] = [];

  /** done gets a sentence that says how many were removed. */
  constructor(term: Term, done: (outcome: string) => void, ...otherButtons: HTMLElement[]) {
    const status = h("p", { role: "status" });
    const undo = async (): Promise<string> => {
      const shown = this.#shown, roster = await api.undoJoins(term.teacher, ...span(shown));
      const left = new Set([...roster.students, ...roster.requests].map(({ student }) => student));
      await term.refresh();
      done(Say.removed(shown.filter(({ student }) => !left.has(student)).length));
      return "";
    };
    this.#remove.addEventListener("click", () => void report(status, undo));
    this.element = h("div", { class: "ql-undo-joins" },
      this.#statement,
      h("details", {}, h("summary", {}, Words.who), this.#names),
      buttons(this.#remove, ...otherButtons),
      status,
      help(Words.afterward));
  }

  show(idle: readonly Row[]): HTMLElement {
    this.#shown = idle;
    setText(this.#statement, Say.statement(idle.length, ...span(idle)));
    setText(this.#remove, Say.remove(idle.length));
    fill(this.#names, ...idle.map(({ name }) => h("li", {}, h("bdi", {}, name))));
    return this.element;
  }
}

export function undoJoinsButton(term: Term, { joined }: Row): HTMLElement {
  const click = (): void => {
    const offer = new Offer(term, (outcome) => {
      const line = h("p", { tabindex: -1 }, outcome);
      offer.element.replaceWith(line);
      line.focus();
    });
    const contents = api.idleJoins(term.teacher, joined).then((idle) => (idle.length > 0 ? offer.show(idle) : h("p", {}, Say.nobody(joined))));
    showDialog(Words.title, later(contents));
  };
  return h("div", {}, h("button", { type: "button", class: "ql-b", click }, Words.fromHere));
}

export class FloodNotice {
  readonly element = h("section", { class: "ql-flood", "aria-label": Words.title, hidden: true });
  readonly outcome = h("p", { class: "ql-flood-outcome", role: "status" });
  readonly #offer: Offer;
  /** The time of the last join that the teacher has called real. */
  readonly #accepted: Stored<number>;
  /** What the latest request for the idle joins was about. */
  #asked = "";

  /** closed is called when one of the notice's buttons has removed it. */
  constructor(private readonly term: Term, closed: () => void) {
    const accept = (): void => {
      this.#accepted.write(joinsOf(term.overview).at(-1)?.joined);
      void this.update();
      closed();
    };
    const removed = (outcome: string): void => {
      setText(this.outcome, outcome);
      closed();
    };
    this.#accepted = new Stored(term.teacher.id, "real-joins");
    this.#offer = new Offer(term, removed, h("button", { type: "button", class: "ql-b", click: accept }, Words.real));
    this.element.append(h("h2", {}, Words.notice), this.#offer.element);
  }

  async update(): Promise<void> {
    const { overview, teacher } = this.term, found = floods(overview, this.#accepted.read() ?? 0);
    const asked = JSON.stringify([found, joinsOf(overview).length, overview.requests.length, overview.homework, overview.meetings]);
    if (asked === this.#asked) return;
    this.#asked = asked;
    const idle = found.length === 0 ? [] : await api.idleJoins(teacher, Math.min(...found.map(({ since }) => since))).catch(() => undefined);
    if (asked !== this.#asked) return;
    if (!idle) {
      this.#asked = "";
      return;
    }
    const flood = found
      .map(({ since, until }) => idle.filter(({ joined }) => joined >= since && joined <= until))
      .find((rows) => rows.length >= noticeMin);
    this.element.hidden = !flood;
    if (flood) this.#offer.show(flood);
  }
}
