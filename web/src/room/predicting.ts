// What the teacher asks, beside the run: options from the engine's own nodes and values, or words of his own; answers that nobody
// sees before he closes them; and then what the room has said.

import { fill, h, newId, setText } from "../dom/dom";
import { icon, labelOf } from "../draw/index";
import { members, type View } from "../view/view";
import { Words as Faces } from "../words/faces";
import * as Say from "../words/class";
import { Words } from "../words/class";
import { answerForm } from "./answer-form";
import { explanation } from "./explanation";
import type { Done, Pass, Question, Room } from "./model";
import type { NamedSwitch } from "./named-switch";
import { isCurrent, plannedAnswer } from "./planned-answer";
import { readyFor, type Ready } from "./ready";
import { roomSign } from "./signs";
import { bars, barsKey } from "./votes";
import { WrittenAnswers } from "./written-answers";

/** How many of the questions before are there at a press. */
const earlierMost = 12;

export class Predicting {
  readonly element = h("section", { class: "ql-p", "aria-label": Words.predict });
  readonly #now = h("div");
  readonly #before = h("div", { class: "ql-before" });
  readonly #form: AskForm;
  /** By poll. They outlive a redraw, so an open list stays open. */
  readonly #written = new Map<number, WrittenAnswers>();
  #shown = "";

  constructor(private readonly room: Room, private readonly pass: Pass | undefined, private readonly naming: NamedSwitch) {
    this.#form = new AskForm(room, naming);
    this.element.append(this.#now, naming.element, this.#form.element, this.#before);
  }

  /** Takes what the plan asks. */
  prepare(): void {
    this.#form.prepare();
  }

  update(): void {
    const { questions, people, view } = this.room, open = questions.findLast((q) => q.is !== "shown");
    this.#form.element.hidden = this.naming.element.hidden = open !== undefined;
    for (const written of this.#written.values()) written.update();
    const all = people.filter((p) => p.here && !p.may.teach).length;
    const key = JSON.stringify([open?.who.length, all, view?.frame.event !== undefined && open?.is, questions.at(-1)?.past, ...questions.map(barsKey)]);
    if (key === this.#shown) return;
    this.#shown = key;
    fill(this.#now, ...(open ? this.#open(open, all) : []));
    // Written answers are read here, so their polls stay in the list.
    const shown = questions.filter((q) => q.is === "shown").reverse().filter((q, i) => i < earlierMost || q.review?.held), focused = document.activeElement;
    fill(this.#before, ...shown.map((q, i) => this.#told(q, i === 0)));
    if (focused instanceof HTMLElement && this.#before.contains(focused)) focused.focus({ preventScroll: true });
  }

  /** Starts the plan's poll. Without options of its own, it offers the nodes. */
  askPlanned(): Done {
    const { room } = this, { text = "", options = room.view ? nodes(room.view) : [] } = readyFor(room.code);
    this.#form.element.open = false;
    return room.ask({ text, options, named: this.naming.on });
  }

  #open(q: Question, all: number): HTMLElement[] {
    return [
      h("h2", { class: "ql-h" }, roomSign("hidden"), h("bdi", {}, q.text), h("small", {}, Say.voted(q.who.length, all))),
      h("div", { role: "group", "aria-label": Words.votesHidden }, bars(q, this.room.view)),
      h("p", { class: "small dim" }, q.is === "closed" ? Faces.counting : q.named ? Words.namedPoll : Words.anonymousPoll),
    ];
  }

  #told(q: Question, first: boolean): HTMLElement {
    const { room } = this, again = button(Words.askAgain, "ql-b quiet", icon("restart"), () => room.ask({ text: q.text, options: q.options.slice(0, q.review?.fixed), free: q.free, named: this.naming.on }));
    const markable = q === room.questions.at(-1) && q.right === undefined && q.options.length > 0 && isCurrent(room, q) && !plannedAnswer(room, q);
    // Above the bars, which grow with each Show and would move the buttons under the pointer.
    const written = this.#writtenAnswers(q);
    return h("details", { open: first || written?.open }, h("summary", {}, h("span", { class: "dim" }, `${Words.earlier}: `), h("bdi", {}, q.text)), written, bars(q), ...(q.past ? explanation(q, room.view?.nodes) : []), again, markable ? answerForm(room, q) : null);
  }

  #writtenAnswers({ q, review }: Question): HTMLDetailsElement | undefined {
    if (!review?.written) return undefined;
    const written = this.#written.get(q) ?? new WrittenAnswers(this.room, this.pass, q);
    this.#written.set(q, written);
    written.update();
    return written.element;
  }
}

function button(label: string, look: string, sign: Element, go: () => unknown): HTMLElement {
  return h("button", { type: "button", class: look, click: () => void go() }, sign, label);
}

/** A question being made. */
class AskForm {
  readonly element: HTMLDetailsElement;
  readonly #text = h("input", { class: "ql-in", maxlength: 200, required: true, placeholder: Words.questionExample, autocomplete: "off", list: newId() });
  readonly #hints = h("datalist", { id: this.#text.getAttribute("list") ?? "" });
  readonly #options = h("textarea", { class: "ql-in", rows: 6, spellcheck: "false" });
  readonly #free = h("input", { type: "checkbox", class: "ql-check" });
  readonly #wrong = h("p", { class: "fault small", role: "alert" });
  /** What the plan asks, until it was asked. */
  #ready: Ready = {};

  constructor(private readonly room: Room, private readonly naming: NamedSwitch) {
    const from = (label: string, options: (view: View) => readonly string[]): HTMLElement =>
      h("button", { type: "button", class: "ql-b", click: () => {
        const { view } = room;
        if (view) this.#options.value = options(view).join("\n");
      } }, label);
    const form = h(
      "form",
      { class: "ql-asks", submit: (e) => void this.#ask(e) },
      h("label", { class: "ql-field" }, h("span", {}, Words.question), this.#text),
      this.#hints,
      h("label", { class: "ql-field" }, h("span", {}, Words.options), this.#options),
      h("div", { class: "ql-ctl" }, from(Words.theNodes, nodes), from(Words.yesOrNo, () => [Words.yes, Words.no]), from(Words.theValues, values)),
      h("label", { class: "ql-tick" }, this.#free, Words.otherAnswers),
      this.#wrong,
      h("button", { class: "ql-b main" }, Words.ask),
    );
    this.element = h("details", { class: "ql-fold" }, h("summary", {}, roomSign("flag"), Words.askTheRoom), form);
    this.element.addEventListener("toggle", () => this.element.open && this.#begin());
    this.prepare();
  }

  /** What the plan asks takes the place of what it has asked before. */
  prepare(): void {
    const { text = "", options = [] } = (this.#ready = readyFor(this.room.code));
    this.#text.value = text;
    this.#options.value = options.join("\n");
    if (this.element.open) this.#begin();
  }

  /** Without a plan, who is next in charge is what most ask; what else can be asked, only they know. */
  #begin(): void {
    const { view } = this.room, who = view ? [...view.session.charge].map((status) => Say.whoIsNext(labelOf(view.decl.statuses, status))) : [];
    fill(this.#hints, ...who.map((value) => h("option", { value })));
    // What the plan asks is there before the run is.
    if (!this.#options.value) {
      const { text = who[0] ?? "", options = view ? nodes(view) : [] } = this.#ready;
      this.#options.value = options.join("\n");
      this.#text.value ||= text;
    }
    this.#text.select();
  }

  async #ask(e: Event): Promise<void> {
    e.preventDefault();
    const options = [...new Set(this.#options.value.split("\n").map((o) => o.trim()).filter(Boolean))];
    const why = await this.room.ask({ text: this.#text.value.trim(), options, free: this.#free.checked, named: this.naming.on });
    setText(this.#wrong, why ?? "");
    if (why !== undefined) return;
    this.#text.value = this.#options.value = "";
    this.#ready = {};
    this.element.open = false;
  }
}

const nodes = (view: View): string[] => [...members(view).map((n) => n.id), Faces.nobody];

/** What clients have asked to be written, each value once. */
function values({ run }: View): string[] {
  const found = new Set<string>();
  for (const k of run.actions) for (const [, value = ""] of (run.event(k)?.x ?? "").matchAll(/\b(?:value|new)=(\S+)/g)) found.add(value);
  return [...found];
}
