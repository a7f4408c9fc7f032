// What the teacher asks, beside the run: options from the engine's own nodes and values, or words of his own; answers that nobody
// sees before he closes them; and then what the room has said.

import { questionMax } from "../../base/bridge/room-rules";
import { fill, h, newId, setText } from "../../base/dom/dom";
import { unreported } from "../../clients/room-client/delivery";
import { icon, labelOf } from "../../drawing/draw/index";
import { members, type View } from "../../model/view/view";
import { Words as Faces } from "../../base/words/faces";
import * as Say from "../../base/words/class";
import { Words } from "../../base/words/class";
import { answerForm } from "./answer-form";
import { explanation } from "./explanation";
import type { RoomBase } from "../../clients/room-client/room-base";
import type { Pass, Question } from "../../clients/room-client/model";
import type { NamedSwitch } from "./named-switch";
import { isCurrent, plannedAnswer } from "./planned-answer";
import { bars, barsKey } from "./votes";
import { WrittenAnswers } from "./written-answers";

/** How many of the questions before are there at a press. */
const earlierMost = 12;

export class Predicting {
  /** The poll that is open, or whose votes the class is looking at. */
  readonly element = h("section", { class: "ql-poll", "aria-label": Words.predict });
  readonly earlier = h("div", { class: "ql-before" });
  readonly form: AskForm;
  /** By poll. They outlive a redraw, so an open list stays open. */
  readonly #written = new Map<number, WrittenAnswers>();
  #shown = "";

  constructor(private readonly room: RoomBase, private readonly pass: Pass | undefined, private readonly naming: NamedSwitch) {
    this.form = new AskForm(room, naming);
  }

  update(): void {
    const { questions, view } = this.room, now = questions.findLast((q) => !q.past);
    for (const written of this.#written.values()) written.update();
    const key = JSON.stringify([view !== undefined, now?.q, ...questions.map(barsKey)]);
    if (key === this.#shown) return;
    this.#shown = key;
    // Written answers are read here, so their polls stay in the list.
    const past = questions.filter((q) => q.past).reverse().filter((q, i) => i < earlierMost || q.review?.held), focused = document.activeElement;
    this.element.hidden = !now;
    fill(this.element, now && interruptingVotes(now, questions), now && h("h3", { class: "ql-asked" }, h("bdi", {}, now.text)), ...(!now ? [] : now.is === "shown" ? this.#told(now) : this.#open(now)));
    fill(this.earlier, ...past.map((q, i) => h("details", { open: i === 0 || this.#written.get(q.q)?.element.open }, h("summary", {}, h("bdi", {}, q.text)), ...this.#told(q))));
    if (focused instanceof HTMLElement && focused.closest(".ql-written")) focused.focus({ preventScroll: true });
  }

  #open(q: Question): HTMLElement[] {
    return [
      h("ol", { class: "ql-lettered", "aria-label": Words.votesHidden }, ...q.options.map((option) => h("li", {}, h("bdi", {}, option)))),
      h("p", { class: "small dim" }, q.is === "closed" ? Faces.counting : q.named ? Words.namedPoll : Words.anonymousPoll),
    ];
  }

  #told(q: Question): (HTMLElement | undefined)[] {
    const { room } = this, again = button(Words.askAgain, "ql-b quiet", icon("restart"), () => room.ask({ text: q.text, options: q.options.slice(0, q.review?.fixed), free: q.free, named: this.naming.on }));
    const markable = q === room.questions.at(-1) && q.right === undefined && q.options.length > 0 && isCurrent(room, q) && !plannedAnswer(room, q) && !room.part?.hidden;
    // Written answers are above the bars, which grow with each Show and would move the buttons under the pointer.
    return [this.#writtenAnswers(q), bars(q), ...(q.past ? explanation(q, room.view?.nodes) : []), again, markable ? answerForm(room, q) : undefined];
  }

  #writtenAnswers({ q, review }: Question): HTMLDetailsElement | undefined {
    if (!review?.written) return undefined;
    const written = this.#written.get(q) ?? new WrittenAnswers(this.room, this.pass, q);
    this.#written.set(q, written);
    written.update();
    return written.element;
  }
}

/** The votes of a poll that began and ended during an open one. The open one is current again, but the teacher has asked to see them. */
function interruptingVotes(current: Question, polls: readonly Question[]): HTMLElement | undefined {
  const later = polls.findLast(({ q, is }) => q > current.q && is === "shown");
  if (!later || current.is !== "open") return undefined;
  const question = h("p", { class: "small dim" }, Words.closedPoll, " ", h("bdi", {}, later.text));
  return h("div", { class: "ql-interrupting" }, question, bars(later));
}

function button(label: string, look: string, sign: Element, go: () => unknown): HTMLElement {
  return h("button", { type: "button", class: look, click: () => void go() }, sign, label);
}

/** A question being made. */
class AskForm {
  readonly element: HTMLElement;
  readonly #text = h("input", { class: "ql-in", maxlength: questionMax, required: true, placeholder: Words.questionExample, autocomplete: "off", list: newId() });
  readonly #hints = h("datalist", { id: this.#text.getAttribute("list") ?? "" });
  readonly #options = h("textarea", { class: "ql-in", rows: 4, spellcheck: "false" });
  readonly #free = h("input", { type: "checkbox", class: "ql-check" });
  /** Has the switch for names while the form is closed, since it also applies to a plan's polls. */
  readonly namingPlace = h("div");
  readonly #fromRun: readonly HTMLElement[];
  readonly #wrong = h("p", { class: "fault small", role: "alert" });

  constructor(private readonly room: RoomBase, private readonly naming: NamedSwitch) {
    this.namingPlace.append(naming.element);
    const from = (label: string, options: () => readonly string[] | undefined): HTMLElement =>
      h("button", { type: "button", class: "ql-b", click: () => (this.#options.value = options()?.join("\n") ?? "") }, label);
    this.#fromRun = [from(Words.theNodes, () => room.view && nodeOptions(room.view)), from(Words.theValues, () => room.view && values(room.view))];
    this.element = h(
      "form",
      { class: "ql-asks ql-new-poll", hidden: true, submit: (e) => void this.#ask(e) },
      h("h2", { class: "ql-h" }, Words.askTheRoom),
      h("label", { class: "ql-field" }, h("span", {}, Words.question), this.#text),
      this.#hints,
      h("label", { class: "ql-field" }, h("span", {}, Words.options), this.#options),
      h("div", { class: "ql-ctl" }, from(Words.yesOrNo, () => [Words.yes, Words.no]), ...this.#fromRun),
      h("label", { class: "ql-tick" }, this.#free, Words.otherAnswers),
      this.#wrong,
      h("div", { class: "ql-ctl" }, h("button", { class: "ql-b main" }, Words.ask), button(Words.notNow, "ql-b quiet", icon("close"), () => this.close())),
    );
  }

  close(): void {
    this.element.hidden = true;
    this.namingPlace.append(this.naming.element);
  }

  /** Who is next in charge is what most ask; what else can be asked, only they know. */
  open(): void {
    this.element.hidden = false;
    this.#wrong.before(this.naming.element);
    const { view } = this.room, who = view ? [...view.session.charge].map((status) => Say.whoIsNext(labelOf(view.decl.statuses, status))) : [];
    fill(this.#hints, ...who.map((value) => h("option", { value })));
    for (const b of this.#fromRun) b.hidden = !view;
    if (!this.#options.value) {
      this.#options.value = view ? nodeOptions(view).join("\n") : "";
      this.#text.value ||= who[0] ?? "";
    }
    this.#text.focus();
    this.#text.select();
  }

  async #ask(e: Event): Promise<void> {
    e.preventDefault();
    const options = [...new Set(this.#options.value.split("\n").map((o) => o.trim()).filter(Boolean))];
    const why = await this.room.ask({ text: this.#text.value.trim(), options, free: this.#free.checked, named: this.naming.on });
    setText(this.#wrong, unreported(why));
    if (why !== undefined) return;
    this.#text.value = this.#options.value = "";
    this.close();
  }
}

export const nodeOptions = (view: View): string[] => [...members(view).map((n) => n.id), Faces.nobody];

/** What clients have asked to be written, each value once. */
function values({ run }: View): string[] {
  const found = new Set<string>();
  for (const k of run.actions) for (const [, value = ""] of (run.event(k)?.x ?? "").matchAll(/\b(?:value|new)=(\S+)/g)) found.add(value);
  return [...found];
}
