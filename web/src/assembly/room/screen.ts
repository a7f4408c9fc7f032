// The screen for all: the run as the teacher shows it, how others come in, and what is asked or tried, until the class has gone on.

import { fill, h, setAttr, setText } from "../../base/dom/dom";
import { prose } from "../../model/engine/sentences";
import type { View } from "../../model/view/view";
import { limitsOf } from "../../base/words/challenge";
import { Words } from "../../base/words/faces";
import type { Face, Places } from "./places";
import { Invitation } from "./join-code";
import type { Challenge, Room } from "../../clients/room-client/model";
import { fit, fits, Projector } from "./projector";
import { bars, barsKey } from "./votes";

/** So many lines of time have room beside a run, with curves under them or without; and so wide a page has room for both. */
const linesMost = { curves: 4, time: 8 };
const besideMin = 680;
/** In characters. In the projector's large type, a longer option leaves no room for a bar beside it. */
const inlineOptionMax = 10;

/** How many lines a run's time has: a crowd has one. */
function linesOf({ decl, frame }: View): number {
  return decl.roles.reduce((sum, { name, crowd = Infinity }) => {
    const n = frame.nodes.filter((x) => x.role === name).length;
    return sum + (n < crowd ? n : 1);
  }, 0);
}

/** What stands beside the run: what all are to think about, how to come in until the class has begun, else the run's time. */
type Beside = "asked" | "tried" | "joins" | "time" | "curves" | "nothing";

export class Screen implements Face {
  readonly #element = h("aside", { class: "ql-class ql-screen", "aria-label": Words.theRoom });
  readonly #words = h("section", { class: "ql-p", hidden: true });
  readonly #title = h("p", { class: "ql-screen-title", dir: "auto" });
  readonly #invitation: Invitation;
  readonly #projector: Projector;
  #was = "";
  /** Whether the room has moved, as far as this page knows. */
  #begun = false;
  /** The last challenge that the class has gone on from. */
  #over = 0;

  constructor(private readonly room: Room, private readonly places: Places, private readonly lab: HTMLElement) {
    lab.dataset["shows"] = "screen";
    this.#invitation = new Invitation(room, places.invitation);
    this.#invitation.element.className = "ql-p ql-joins";
    this.#element.append(this.#words, this.#invitation.element);
    places.hands.after(this.#title);
    places.annex.put(this.#element);
    fits.observe(this.#element);
    this.#projector = new Projector(lab, () => new Map(room.people.flatMap((p) => p.nodes.map((id) => [id, p.name]))), () => (this.#was = ""));
  }

  update(): void {
    setText(this.#title, this.room.part?.title ?? "");
    this.#invitation.update();
    const { room, lab } = this, { clock, view } = room, going = room.line.is !== "ended", q = going ? room.questions.findLast((x) => !x.past) : undefined, c = going ? room.challenges.at(-1) : undefined;
    this.#projector.update(view ? linesOf(view) : 1);
    this.#begun ||= !going || clock.playing || room.questions.length > 0 || room.deeds.some((d) => d.p) || room.parts.length > 1;
    if (c && (clock.playing || clock.branch !== c.branch)) this.#over = c.c;
    const tried = c && c.c > this.#over ? c : undefined, beside = this.#beside(q !== undefined, tried !== undefined);
    const staged = view?.frame.stage !== undefined;
    const key = JSON.stringify([beside, q && barsKey(q), tried?.c, view !== undefined, staged]);
    if (key === this.#was) return;
    this.#was = key;
    setAttr(lab, "data-beside", beside);
    lab.toggleAttribute("data-staged", staged);
    this.#words.hidden = !q && !tried;
    if (q) fill(this.#words, h("h2", { class: "ql-asked" }, h("bdi", {}, q.text)), bars(q, view, inlineOptionMax));
    else if (tried) fill(this.#words, ...this.#tried(tried));
    // Where there is something else beside the run, the way in stands above it.
    const above = this.#width > 0 && beside !== "joins", joins = this.#invitation.element, place = above ? this.places.hands : this.#element;
    if (joins.parentElement !== place) place.append(joins);
    if (this.#width) fit(this.#element);
  }

  /** Of what is projected, in px; 0: nothing is. */
  get #width(): number {
    return this.#projector.width;
  }

  #beside(asks: boolean, tries: boolean): Beside {
    const { view, open, people } = this.room, width = this.#width;
    if (asks) return "asked";
    if (tries) return "tried";
    const time = view?.decl.masses ? "curves" : "time", lines = view ? linesOf(view) : 0, crowded = view?.frame.regions?.length || lines > linesMost.time;
    // A phone has one column. On the page of a projector a crowded run needs all of the width.
    if (!this.#begun && open && (!width || (width >= besideMin && !crowded))) return "joins";
    // A stage needs the width more than the space-time diagram does.
    return !view || view.frame.stage || crowded || lines > linesMost[time] || width < besideMin || people.some((p) => p.nodes.length) ? "nothing" : time;
  }

  #tried(c: Challenge): Element[] {
    return [h("h2", { class: "ql-h" }, Words.everyoneTries), h("p", { class: "ql-asked" }, prose(c.text || c.goal, this.room.view?.nodes ?? new Set())), h("p", { class: "dim" }, limitsOf(c))];
  }

  close(): void {
    delete this.lab.dataset["shows"];
    delete this.lab.dataset["beside"];
    delete this.lab.dataset["staged"];
    this.#projector.close();
    for (const e of [this.#element, this.#title, this.#invitation.element]) e.remove();
  }
}
