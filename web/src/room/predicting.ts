// What the teacher asks, beside the run: options from the engine's own nodes and values, or words of his own; answers that nobody
// sees before he closes them; and then what the room has said.

import { fill, h, newId, setText } from "../dom/dom";
import { icon, labelOf } from "../draw/index";
import { members } from "../actions/toolbar-actions";
import type { View } from "../figure/view";
import { Words as Faces } from "../words/faces";
import * as Say from "../words/class";
import { Words } from "../words/class";
import { answerForm } from "./answer-form";
import { explanation } from "./explanation";
import type { Done, Question, Room } from "./model";
import { isCurrent, plannedAnswer } from "./planned-answer";
import { readyFor, type Ready } from "./ready";
import { roomSign } from "./signs";
import { bars, barsKey } from "./votes";

/** How many of the questions before are there at a press. */
const earlierMost = 12;

export class Predicting {
  readonly element = h("section", { class: "ql-p", "aria-label": Words.predict });
  readonly #now = h("div");
  readonly #before = h("div", { class: "ql-before" });
  readonly #form: AskForm;
  #shown = "";

  constructor(private readonly room: Room) {
    this.#form = new AskForm(room);
    this.element.append(this.#now, this.#form.element, this.#before);
  }

  /** Takes what the plan asks. */
  prepare(): void {
    this.#form.prepare();
  }

  update(): void {
    const { questions, people, view } = this.room, open = questions.findLast((q) => q.is !== "shown");
    this.#form.element.hidden = open !== undefined;
    const all = people.filter((p) => p.here && !p.may.teach).length;
    const key = JSON.stringify([open?.who.length, all, view?.frame.event !== undefined && open?.is, questions.at(-1)?.past, ...questions.map(barsKey)]);
    if (key === this.#shown) return;
    this.#shown = key;
    fill(this.#now, ...(open ? this.#open(open, all) : []));
    const shown = questions.filter((q) => q.is === "shown").slice(-earlierMost).reverse();
    fill(this.#before, ...shown.map((q, i) => this.#told(q, i === 0)));
  }

  /** Starts the plan's poll. Without options of its own, it offers the nodes. */
  askPlanned(): Done {
    const { room } = this, { text = "", options = room.view ? nodes(room.view) : [] } = readyFor(room.code);
    this.#form.element.open = false;
    return room.ask({ text, options });
  }

  #open(q: Question, all: number): HTMLElement[] {
    return [
      h("h2", { class: "ql-h" }, roomSign("hidden"), h("bdi", {}, q.text), h("small", {}, Say.voted(q.who.length, all))),
      h("div", { role: "group", "aria-label": Words.votesHidden }, bars(q, this.room.view)),
      ...(q.is === "closed" ? [h("p", { class: "small dim" }, Faces.counting)] : []),
    ];
  }

  #told(q: Question, first: boolean): HTMLElement {
    const { room } = this, again = button(Words.askAgain, "ql-b quiet", icon("restart"), () => room.ask({ text: q.text, options: q.options, free: q.free }));
    const markable = q === room.questions.at(-1) && q.right === undefined && q.options.length > 0 && isCurrent(room, q) && !plannedAnswer(room, q);
    return h("details", { open: first }, h("summary", {}, h("span", { class: "dim" }, `${Words.earlier}: `), h("bdi", {}, q.text)), bars(q), ...(q.past ? explanation(q, room.view?.nodes) : []), again, markable ? answerForm(room, q) : null);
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

  constructor(private readonly room: Room) {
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
    const why = await this.room.ask({ text: this.#text.value.trim(), options, free: this.#free.checked });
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
