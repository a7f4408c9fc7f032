// A counted poll's written answers, which only teachers can read until one of them presses Show. The list starts collapsed, because
// the teacher's own screen may be on the projector.

import { fill, h, setAttr, setText } from "../../base/dom/dom";
import { unreported } from "../../clients/room-client/delivery";
import * as Say from "../../base/words/class";
import { Words } from "../../base/words/class";
import type { RoomBase } from "../../clients/room-client/room-base";
import type { Pass, Question, Refusal } from "../../clients/room-client/model";
import { kept } from "../../clients/room-client/passes";
import { roomResults, type WrittenAnswer } from "./records";

/** One log entry publishes at most this many bytes of answers. A frame holds 16 KiB. */
const entryBytes = 14_000;

/** Splits answers into groups that each fit in one entry. */
function batches(answers: readonly WrittenAnswer[]): WrittenAnswer[][] {
  const all: WrittenAnswer[][] = [];
  let left = 0;
  for (const answer of answers) {
    const size = new TextEncoder().encode(JSON.stringify(answer)).length;
    if (size > left) {
      all.push([]);
      left = entryBytes;
    }
    all.at(-1)?.push(answer);
    left -= size;
  }
  return all;
}

export class WrittenAnswers {
  readonly #summary = h("summary");
  readonly #list = h("ul");
  readonly #showAll = h("button", { type: "button", class: "ql-b", hidden: true, click: () => void this.#show(this.#rows.map((row) => row.answer)) }, Words.showAllWritten);
  readonly #error = h("p", { class: "fault small", role: "alert" });
  readonly element = h("details", { class: "ql-written" }, this.#summary, h("p", { class: "small dim" }, Words.writtenHelp), this.#list, this.#showAll, this.#error);
  #rows: { readonly answer: WrittenAnswer; readonly button: HTMLElement }[] = [];
  /** How many students had been deleted when the list was loaded. */
  #deleted = 0;

  constructor(private readonly room: RoomBase, private readonly pass: Pass | undefined, private readonly q: number) {
    this.element.addEventListener("toggle", () => void this.#load());
  }

  get #question(): Question | undefined {
    return this.room.questions[this.q - 1];
  }

  #isShown({ text }: WrittenAnswer): boolean {
    return this.#question?.options.includes(text) ?? false;
  }

  update(): void {
    setText(this.#summary, Say.readWritten(this.#question?.review?.written ?? 0));
    for (const { answer, button } of this.#rows) {
      const shown = this.#isShown(answer);
      // A disabled button would lose the keyboard focus.
      setAttr(button, "aria-disabled", String(shown));
      setAttr(button, "aria-label", shown ? undefined : Say.showWritten(answer.text));
      setText(button, shown ? Words.shownWritten : Words.showWritten);
    }
    this.#showAll.hidden = this.#rows.length < 2;
    setAttr(this.#showAll, "aria-disabled", String(this.#rows.every((row) => this.#isShown(row.answer))));
    if (this.#deleted !== this.room.people.filter((p) => p.deleted).length) void this.#load();
  }

  async #load(): Promise<void> {
    const pass = this.pass ?? kept(this.room.code);
    this.#deleted = this.room.people.filter((p) => p.deleted).length;
    if (!this.element.open || !pass) return;
    try {
      const { people, polls } = await roomResults(pass), { written = [], answers = [] } = polls[this.q - 1] ?? {};
      const authors = ({ text }: WrittenAnswer): string[] => answers.flatMap(({ p, x }) => (x.toLowerCase() === text.toLowerCase() ? (people.find((person) => person.p === p)?.name ?? []) : []));
      this.#rows = written.map((answer) => ({ answer, button: h("button", { type: "button", class: "ql-b", click: () => void this.#show([answer]) }) }));
      fill(this.#list, ...this.#rows.map(({ answer, button }) => {
        const by = authors(answer).join(", ") || (answer.count > 1 ? Say.sameAnswers(answer.count) : "");
        return h("li", {}, h("div", {}, h("bdi", {}, answer.text), by ? h("small", {}, h("bdi", {}, by)) : null), button);
      }));
      setText(this.#error, "");
      this.update();
    } catch (e) {
      setText(this.#error, (e as Refusal).say);
    }
  }

  async #show(answers: readonly WrittenAnswer[]): Promise<void> {
    for (const batch of batches(answers.filter((answer) => !this.#isShown(answer)))) {
      const refused = await this.room.publish(this.q, batch);
      setText(this.#error, unreported(refused));
      if (refused !== undefined) return;
    }
  }
}
