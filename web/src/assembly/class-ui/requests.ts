// The cards on which a teacher answers requests to join her class, with one press each.

import css from "../../../styles/join-requests.css";
import { admit, merge, refuse } from "../../clients/class-client/api";
import type { ClassKey, JoinRequest, Roster } from "../../clients/class-client/model";
import { h, setAttr, setText } from "../../base/dom/dom";
import { LazyStyles } from "../../base/dom/lazy-styles";
import type { Refusal } from "../../clients/room-client/model";
import * as Say from "../../base/words/meeting";
import { Words } from "../../base/words/meeting";

const styles = new LazyStyles(css);

interface Answer {
  readonly label: string;
  readonly send: () => Promise<Roster>;
}

function answersTo(teacher: ClassKey, { student, namesake, admitted }: JoinRequest): Answer[] {
  const answers: Answer[] = [];
  if (namesake) {
    answers.push({ label: Words.same, send: () => merge(teacher, student, namesake) });
    answers.push({ label: Words.lost, send: () => merge(teacher, student, namesake, true) });
  }
  answers.push({ label: namesake ? Words.different : Words.admit, send: () => admit(teacher, student) });
  if (!admitted) answers.push({ label: Words.refuse, send: () => refuse(teacher, student) });
  return answers;
}

function advice({ digits, namesake, admitted }: JoinRequest): string {
  if (admitted) return Say.checkJoined(digits);
  return namesake ? Say.checkNamesake(digits) : Say.checkDigits(digits);
}

export class JoinRequests {
  /** Hidden while there are none. */
  readonly element = h("section", { class: "ql-requests", "aria-label": Words.requests, hidden: true });
  /** By the JSON of their requests, so that a card keeps its place and the focus while others come and go. */
  readonly #cards = new Map<string, HTMLElement>();

  /** changed gets the roster after each answer. */
  constructor(private readonly teacher: ClassKey, private readonly changed: (roster: Roster) => void) {
    styles.on(document.body);
  }

  update({ requests }: Roster): void {
    const current = new Map(requests.map((request) => [JSON.stringify(request), request]));
    for (const [key, card] of this.#cards) {
      if (current.has(key)) continue;
      if (card.contains(document.activeElement)) (card.nextElementSibling as HTMLElement | null)?.focus();
      card.remove();
      this.#cards.delete(key);
    }
    for (const [key, request] of current) {
      if (!this.#cards.has(key)) this.#cards.set(key, this.element.appendChild(this.#card(request)));
    }
    this.element.hidden = requests.length === 0;
  }

  #card(request: JoinRequest): HTMLElement {
    const { name, admitted } = request;
    const title = admitted ? Say.joinedTwice(name) : Say.asksToJoin(name);
    const card = h("div", { class: "ql-request", role: "group", "aria-label": title, tabindex: -1 });
    const error = h("p", { class: "fault small", role: "alert" });
    const press = async (e: Event, { send }: Answer): Promise<void> => {
      // The second half of a double click would answer the card that has moved up.
      const repeated = (e as MouseEvent).detail > 1 || card.hasAttribute("aria-busy");
      if (repeated) return;
      setAttr(card, "aria-busy", "true");
      const roster = await send().catch(({ say }: Refusal) => setText(error, say));
      setAttr(card, "aria-busy", undefined);
      if (!roster) return;
      this.update(roster);
      this.changed(roster);
    };
    const buttons = answersTo(this.teacher, request).map((answer) =>
      h("button", { type: "button", class: "ql-b", click: (e) => void press(e, answer) }, answer.label));
    card.append(
      h("b", {}, title),
      h("p", {}, advice(request)),
      h("div", {}, ...buttons),
      h("p", { class: "small dim", hidden: !request.namesake }, Words.lostHelp),
      error);
    return card;
  }
}
