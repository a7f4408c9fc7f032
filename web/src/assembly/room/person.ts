// A participant's avatar and name. A name is user input, so it is shown only as text, isolated for direction, and truncated if long.

import { h } from "../../base/dom/dom";
import { Words } from "../../base/words/faces";
import { avatar } from "./avatar";
import type { Person } from "../../clients/room-client/model";
import { roomSign } from "./signs";

/** A person's avatar in a class. A teacher's has a cap, which no choice of name can imitate. */
export const tag = (person: Person): HTMLElement =>
  person.may.teach
    ? h("i", { class: "ql-avatar teaches", title: Words.teaches }, roomSign("cap"), h("span", { "aria-hidden": "true" }, person.tag), h("span", { class: "ql-vh" }, Words.teaches))
    : avatar(person);

export const named = (name: string): HTMLElement => h("bdi", { class: "ql-named" }, name);

export const who = (person: Person): HTMLElement => h("span", { class: "ql-who" }, tag(person), named(person.name));

/** Another text when a participant looks different. */
export const whoKey = (p: Person | undefined): string => (p ? `${p.p} ${p.tag} ${p.may.teach} ${p.name}` : "");
