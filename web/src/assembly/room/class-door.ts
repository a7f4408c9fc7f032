// The door of a class: its code leads a member on, and asks anyone else for their name, once a term.

import css from "../../../styles/class-door.css";
import { joinClass, membershipByNewCode } from "../../clients/class-client/joining";
import { allMemberships, classPath, type Membership } from "../../clients/class-client/keys";
import { enterMeeting } from "../../clients/class-client/meeting";
import { fill, h, setText } from "../../base/dom/dom";
import { LazyStyles } from "../../base/dom/lazy-styles";
import * as Say from "../../base/words/class-door";
import { Words } from "../../base/words/class-door";
import { codeInGroups } from "./code";
import type { Pass, Refusal } from "../../clients/room-client/model";
import { goToPage } from "../../clients/room-client/page-path";

const styles = new LazyStyles(css);

/** Shows a meeting that has no page of its own, in place of the door. */
type ShowRoom = (pass: Pass) => Promise<void>;

/** Opens the meeting in progress, or else the member's class page, which also explains any refusal. */
export async function openClass(member: Membership, show: ShowRoom): Promise<void> {
  const entered = await enterMeeting(member).catch(() => undefined);
  if (!entered) return location.replace(classPath(member.role, member.id));
  const { page, pass } = entered;
  if (goToPage(page, pass.code)) return;
  // This page's invitation has the code in its address, which may be an earlier one.
  const address = `/room/${pass.code}`;
  if (location.pathname === address) await show(pass);
  else location.replace(address);
}

function nameForm(code: string, joined: (member: Membership) => Promise<void>): HTMLElement {
  const help = h("small", { id: "name-help" }, Say.privacy(""));
  const name = h("input", {
    id: "class-name", class: "ql-in", required: true, autocomplete: "name", spellcheck: "false", dir: "auto",
    "aria-describedby": help.id, input: () => setText(help, Say.privacy(name.value)),
  });
  const refused = h("p", { class: "fault", role: "alert" });
  const button = h("button", { class: "ql-b main" }, Words.join);
  const submit = (e: Event): void => {
    e.preventDefault();
    const typed = name.value.trim();
    setText(refused, typed ? "" : Words.nameMissing);
    if (!typed) return;
    button.disabled = true;
    joinClass(code, typed).then(joined, (why: Refusal) => {
      setText(refused, why.say);
      button.disabled = false;
      name.focus();
    });
  };
  return h("form", { submit }, h("label", { for: name.id }, Words.name), name, help, refused, button, h("small", {}, Words.noAccount));
}

/** Handles a class's code that this browser hasn't seen before. */
export async function askToJoin(main: HTMLElement, code: string, className: string, show: ShowRoom): Promise<void> {
  const known = await membershipByNewCode(code);
  if (known) return openClass(known, show);
  styles.on(main);
  document.title = className;
  fill(main, h("div", { class: "ql-class-door" },
    h("div", {},
      h("p", { class: "code" }, Words.code, h("b", {}, codeInGroups(code)), h("a", { href: "/room" }, Words.change)),
      h("h1", { dir: "auto" }, className),
      h("p", { class: "dim" }, Words.oneCode),
      nameForm(code, (member) => openClass(member, show))),
    h("section", {}, h("h2", {}, Words.joinedBefore), h("p", { class: "dim" }, Words.reconnect))));
  main.querySelector("input")?.focus();
}

function classItem({ role, id, name, code }: Membership): HTMLElement {
  const teaches = role === "teacher";
  return h("li", {}, h("a", { href: teaches ? `/room/${code}` : classPath(role, id) },
    h("b", { dir: "auto" }, name), h("small", {}, teaches ? Words.teacher : code && codeInGroups(code))));
}

/** Lists this browser's classes under the form that asks for a code. */
export function listClasses(form: HTMLElement): void {
  const classes = allMemberships().sort((a, b) => a.name.localeCompare(b.name));
  styles.on(form);
  form.after(h("section", { class: "ql-own-classes" }, h("h2", {}, Words.yourClasses), h("ul", {}, ...classes.map(classItem))));
}
