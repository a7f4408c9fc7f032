// The cards on which a teacher answers requests to join a class, and the one that confirms a merge.

import css from "../../../styles/join-requests.css";
import { admit, refuse, unmerge } from "../../clients/class-client/api";
import type { ClassKey, JoinRequest, Roster, Row, Student } from "../../clients/class-client/model";
import { h, setAttr, setText } from "../../base/dom/dom";
import { LazyStyles } from "../../base/dom/lazy-styles";
import type { Refusal } from "../../clients/room-client/model";
import * as Say from "../../base/words/meeting";
import { Words } from "../../base/words/meeting";
import * as Same from "../../base/words/same-student";
import { StudentPicker, type Merged } from "./student-picker";

const styles = new LazyStyles(css);

interface Answer {
  readonly label: string;
  /** It returns the roster, if it has sent a request. */
  readonly press: () => Promise<Roster> | void;
}

function advice({ digits, namesake, admitted }: JoinRequest): string {
  if (admitted) return Say.checkJoined(digits);
  return namesake ? Say.checkNamesake(digits) : Say.checkDigits(digits);
}

export class JoinRequests {
  /** Hidden while there are no cards. */
  readonly element = h("section", { class: "ql-requests", "aria-label": Words.requests, hidden: true });
  /** By the JSON of their requests, so that a card keeps its place and the focus while others come and go. */
  readonly #cards = new Map<string, HTMLElement>();
  #students: readonly Student[] = [];
  /** The card of the last merge, until the teacher dismisses it or undoes the merge. */
  #confirmation: HTMLElement | undefined;

  /** changed gets the roster after each answer. */
  constructor(private readonly teacher: ClassKey, private readonly changed: (roster: Roster) => void) {
    styles.on(document.body);
  }

  update({ requests, students }: Roster): void {
    this.#students = students;
    const current = new Map(requests.map((request) => [JSON.stringify(request), request]));
    for (const [key, card] of this.#cards) {
      if (current.has(key)) continue;
      this.#remove(card);
      this.#cards.delete(key);
    }
    for (const [key, request] of current) {
      if (!this.#cards.has(key)) this.#cards.set(key, this.element.appendChild(this.#requestCard(request)));
    }
    this.element.hidden = this.element.childElementCount === 0;
  }

  /** Asks which student a request or another student is, and merges them. Each of the row's devices shows four digits. */
  chooseStudent(row: Row, digits: readonly string[]): void {
    new StudentPicker(this.teacher, row, this.#students).show(digits, (merged) => this.#confirm(row, merged));
  }

  #confirm({ student, name }: Row, { into, lost, roster }: Merged): void {
    const undo = async (): Promise<Roster> => {
      const restored = await unmerge(this.teacher, student);
      this.#remove(card);
      return restored;
    };
    const card = this.#card(Same.merged(name, into.name), Same.mergedAbout(into.joined, into.devices ?? [], lost),
      [{ label: Same.Words.undo, press: undo }, { label: Same.Words.done, press: () => this.#remove(card) }]);
    this.#confirmation?.remove();
    this.#confirmation = card;
    this.element.prepend(card);
    this.#show(roster);
    card.focus();
  }

  #show(roster: Roster): void {
    this.update(roster);
    this.changed(roster);
  }

  #remove(card: HTMLElement): void {
    if (card.contains(document.activeElement)) (card.nextElementSibling as HTMLElement | null)?.focus();
    card.remove();
    this.element.hidden = this.element.childElementCount === 0;
  }

  #requestCard(request: JoinRequest): HTMLElement {
    const { student, name, digits, namesake, admitted } = request;
    return this.#card(admitted ? Say.joinedTwice(name) : Say.asksToJoin(name), advice(request), [
      { label: Same.Words.sameAs, press: () => this.chooseStudent(request, [digits]) },
      { label: namesake || admitted ? Words.different : Words.admit, press: () => admit(this.teacher, student) },
      ...(admitted ? [] : [{ label: Words.refuse, press: () => refuse(this.teacher, student) }]),
    ]);
  }

  #card(title: string, text: string, answers: readonly Answer[]): HTMLElement {
    const card = h("div", { class: "ql-request", role: "group", "aria-label": title, tabindex: -1 });
    const error = h("p", { class: "fault small", role: "alert" });
    const answer = async (e: Event, { press }: Answer): Promise<void> => {
      // The second half of a double click would answer the card that has moved up.
      const repeated = (e as MouseEvent).detail > 1 || card.hasAttribute("aria-busy");
      if (repeated) return;
      setAttr(card, "aria-busy", "true");
      const roster = await Promise.resolve(press()).catch(({ say }: Refusal) => setText(error, say));
      setAttr(card, "aria-busy", undefined);
      if (roster) this.#show(roster);
    };
    const buttons = answers.map((a) => h("button", { type: "button", class: "ql-b", click: (e) => void answer(e, a) }, a.label));
    card.append(h("b", {}, title), h("p", {}, text), h("div", {}, ...buttons), error);
    return card;
  }
}
