// The contents of the student's page, in each of its states.

import type { Membership } from "../../clients/class-client/keys";
import type { Home, Status } from "../../clients/class-client/model";
import { privateLinkButtons } from "../../assembly/class-ui/private-link";
import { h } from "../../base/dom/dom";
import * as Say from "../../base/words/student";
import { Words } from "../../base/words/student";
import { feedbackOf } from "./feedback";
import { gradeCard } from "./grade";
import { homeworkCard, isHandedIn } from "./homework";
import { askToSignOut, forgetKey } from "./sign-out";

const content = (...children: (HTMLElement | false)[]): HTMLElement => h("div", { class: "content" }, ...children);

const notice = (title: string, text: string, ...more: HTMLElement[]): HTMLElement =>
  h("section", { class: "notice" }, h("h2", {}, title), h("p", {}, text), ...more);

/** A dead end, and the way out of it. */
export const message = (title: string, text: string, label: string, href: string): HTMLElement =>
  content(notice(title, text, h("a", { class: "ql-b main", href }, label)));

/** For a key that no longer works. Joining again takes a new one. */
export function shutOut(member: Membership, title: string, text: string): HTMLElement {
  const click = (): void => {
    forgetKey(member);
    location.assign(`/room/${member.code}`);
  };
  return content(notice(title, text, h("button", { type: "button", class: "ql-b main", click }, Words.joinAgain)));
}

/** The key stays until the student moves on, because the administrator may restore the class from a backup. */
export function gone(member: Membership | undefined): HTMLElement {
  const click = (): void => member && forgetKey(member);
  return content(notice(Words.gone, Words.goneNote, h("a", { class: "ql-b main", href: "/room", click }, Words.otherCode)));
}

function identity(member: Membership, { name, digits, student }: Status): HTMLElement {
  const click = (): void => void askToSignOut(member, { name, student }).then((left) => left && location.replace("/room"));
  return h("p", { class: "row faint" },
    h("span", {}, Say.signedIn(name, digits)), h("button", { type: "button", class: "ql-b quiet", click }, Words.signOut));
}

export const waiting = (member: Membership, status: Status): HTMLElement => content(
  notice(Words.waiting, Words.showDigits, h("p", { class: "digits" }, status.digits), h("p", { class: "dim" }, Words.continues)),
  h("footer", {}, identity(member, status)));

const section = (title: string, cards: readonly HTMLElement[]): HTMLElement | false =>
  cards.length > 0 && h("section", {}, h("h2", {}, title), ...cards);

/** Whatever was released after seenUntil is new. */
export function homeworkAndGrades(member: Membership, home: Home, seenUntil: number): HTMLElement {
  const now = home.about?.now ?? Date.now();
  const byDeadline = [...home.homework].sort((a, b) => a.due - b.due);
  const toDo = byDeadline.filter((w) => !isHandedIn(w)).map((w) => homeworkCard(w, now));
  const handedIn = byDeadline.filter((w) => isHandedIn(w) && !feedbackOf(w).grade).map((w) => homeworkCard(w, now));
  const grades = byDeadline.reverse().flatMap((w) => {
    const { releasedAt } = feedbackOf(w);
    return releasedAt ? [gradeCard(w, now, member.key, releasedAt > seenUntil)] : [];
  });
  if (grades[0]) grades[0].open = true;
  return content(
    section(Words.toDo, toDo.length > 0 ? toDo : [h("p", { class: "faint" }, Words.nothingToDo)]),
    section(Words.handedIn, handedIn),
    section(Words.grades, grades),
    h("footer", {},
      h("div", { class: "row" },
        h("div", {}, h("h2", {}, Words.otherDevice), h("p", { class: "faint" }, Words.linkNote)), privateLinkButtons(member)),
      identity(member, home)));
}
