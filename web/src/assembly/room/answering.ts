// What the teacher asks, at a seat: one answer, which may be changed until the question is closed. And
// what everyone tries.

import { questionMax } from "../../base/bridge/room-rules";
import { fill, h, setText } from "../../base/dom/dom";
import { icon, labelOf } from "../../drawing/draw/index";
import { prose } from "../../model/engine/sentences";
import { nodeFrame } from "../../model/view/view";
import { limitsOf, Words as ChallengeWords, youSolved } from "../../base/words/challenge";
import * as Faces from "../../base/words/faces";
import { goal } from "../../base/words/player";
import * as Say from "../../base/words/seat";
import { Words } from "../../base/words/seat";
import type { RoomBase } from "../../clients/room-client/room-base";
import type { Challenge, Question, Room } from "../../clients/room-client/model";
import { namePrompt, saveTypedName } from "./name-prompt";
import { named } from "./person";
import { roomSign } from "./signs";
import { barsKey, sign } from "./votes";

const missed = (q: Question): HTMLElement[] => (q.missed === undefined ? [] : [h("p", { class: "small doubt" }, Say.missed(q.missed))]);

/** Says who will see a student's answer or attempt, before they give it. */
const privacy = (isNamed: boolean, text: string): HTMLElement => h("p", { class: "small ql-privacy" }, roomSign(isNamed ? "eye" : "hidden"), text);

export class Answering {
  readonly element = h("div", { class: "ql-answering" });
  readonly #tries = h("section", { class: "ql-tried", hidden: true });
  readonly #now = h("div");
  readonly #wrong = h("p", { class: "fault small", role: "alert" });
  readonly #delivered = h("p", { class: "small", role: "status" });
  #was = "";
  #asked = 0;
  #tried = "";

  constructor(private readonly room: RoomBase, private readonly run: Room | undefined, private readonly tries: () => void) {
    this.element.append(this.#now, this.#tries, this.#wrong);
  }

  /** How much waits for an answer. */
  get waits(): number {
    const { challenges, questions } = this.room, c = challenges.at(-1);
    return questions.filter((q) => q.is === "open" && q.mine === undefined).length + Number(c !== undefined && !this.run?.attemptAt(c.c) && !this.run?.trying);
  }

  update(): void {
    const { questions, challenges, view } = this.room, open = questions.findLast((q) => q.is !== "shown"), c = challenges.at(-1);
    this.#try(c);
    const online = this.room.line.is !== "lost", key = JSON.stringify([view !== undefined, online, ...questions.map((q) => [barsKey(q), q.pending, q.missed])]);
    if (key === this.#was) return;
    this.#was = key;
    // Who has a finger on an option keeps it.
    if (open?.q !== this.#asked || open?.is !== "open") fill(this.#now, ...(open ? this.#ask(open) : []));
    if (open?.is === "open") this.#mark(open, online);
    this.#asked = open?.q ?? 0;
  }

  #ask(q: Question): HTMLElement[] {
    const heading = h("h2", {}, h("bdi", {}, q.text));
    if (q.is === "closed") return [heading, h("p", { class: "dim", role: "status" }, Faces.Words.counting), ...missed(q)];
    return [
      heading, privacy(q.named === true, q.named ? Words.namedPoll : Words.anonymousPoll),
      ...(q.named ? namePrompt(this.room) : []),
      h("div", { role: "radiogroup", "aria-label": q.text }, ...q.options.map((option) => this.#option(q, option))),
      ...(q.free ? [this.#free(q), h("p", { class: "small dim" }, q.review ? Words.writtenReviewed : Words.writtenPublic)] : []),
      this.#delivered,
      h("p", { class: "small dim" }, Words.changeIt),
    ];
  }

  #option({ q }: Question, option: string): HTMLElement {
    const { view } = this.room, status = view && labelOf(view.decl.statuses, nodeFrame(view, option)?.status ?? ""), input = h("input", { type: "radio", name: `question-${q}`, value: option, change: () => void this.#vote(q, option) });
    return h("label", { class: "ql-opt" }, h("span", {}, sign(option, view, 10)), h("span", {}, status ? h("b", {}, option) : named(option), status ? ` ${status}` : null), input);
  }

  #free({ q, options, mine }: Question): HTMLElement {
    const text = h("input", { class: "ql-in", maxlength: questionMax, dir: "auto" });
    if (mine !== undefined && !options.includes(mine)) text.value = mine;
    const send = (e: Event): void => {
      e.preventDefault();
      for (const input of this.#now.querySelectorAll<HTMLInputElement>("input[type=radio]")) input.checked = false;
      if (text.value.trim()) void this.#vote(q, text.value.trim());
    };
    return h("form", { class: "ql-beside", submit: send }, h("label", { class: "ql-field" }, h("span", {}, options.length > 0 ? Words.otherAnswer : Words.writtenAnswer), text), h("button", { class: "ql-b" }, Words.answer));
  }

  /** Shows the answer, and whether the server has it. */
  #mark({ mine, pending }: Question, online: boolean): void {
    setText(this.#delivered, mine === undefined ? "" : pending ? (online ? Words.sending : Words.willSend) : Say.answerSaved(mine));
    this.#delivered.classList.toggle("doubt", pending === true && !online);
    for (const input of this.#now.querySelectorAll<HTMLInputElement>("input[type=radio]")) input.checked = input.value === mine;
  }

  async #vote(q: number, x: string): Promise<void> {
    saveTypedName(this.#now);
    setText(this.#wrong, (await this.room.vote(q, x)) ?? "");
  }

  #try(c: Challenge | undefined): void {
    const { view } = this.room, wanted = goal(view?.decl ?? {}, c?.goal ?? "");
    const mine = c && this.run?.attemptAt(c.c), key = JSON.stringify([c?.c, mine, this.run?.trying?.c, wanted]);
    if (key === this.#tried) return;
    this.#tried = key;
    this.#tries.hidden = !c;
    if (!c) return;
    const go = async (how: "try" | "replaySolution"): Promise<void> => {
      saveTypedName(this.#tries);
      const why = await this.run?.[how](c.c);
      setText(this.#wrong, why ?? "");
      if (why === undefined) this.tries();
    };
    fill(
      this.#tries,
      h("h2", { class: "ql-h" }, icon("branch"), Faces.Words.everyoneTries),
      h("p", { class: "ql-goal" }, prose(c.text || wanted, view?.nodes ?? new Set())),
      h("p", { class: "small dim" }, limitsOf(c)),
      mine?.solution ? h("p", { class: "good" }, icon("ok"), youSolved(mine.solution)) : privacy(true, Words.namedChallenge),
      ...namePrompt(this.room),
      h("button", { type: "button", class: "ql-b main", click: () => void go("try") }, icon("play"), this.run?.trying?.c === c.c || mine ? Words.goOn : Words.tryIt),
      mine?.solution && h("button", { type: "button", class: "ql-b", click: () => void go("replaySolution") }, ChallengeWords.replaySolution),
    );
  }
}
