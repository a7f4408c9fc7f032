// The form with which a teacher reveals the answer to a poll of their own.

import { h, setText } from "../../base/dom/dom";
import { unreported } from "../../clients/room-client/delivery";
import { Words } from "../../base/words/class";
import type { RoomBase } from "../../clients/room-client/room-base";
import type { Question } from "../../clients/room-client/model";

export function answerForm(room: RoomBase, { q, options }: Question): HTMLElement {
  const right = h("select", { class: "ql-in" }, ...options.map((option) => h("option", { value: option }, option)));
  const why = h("textarea", { class: "ql-in", rows: 3, maxlength: 500, dir: "auto" }), error = h("p", { class: "fault small", role: "alert" });
  const submit = (e: Event): void => {
    e.preventDefault();
    void room.lift(q, { right: right.value, why: why.value.trim() }).then((refused) => setText(error, unreported(refused)));
  };
  const field = (label: string, control: HTMLElement): HTMLElement => h("label", { class: "ql-field" }, h("span", {}, label), control);
  const form = h("form", { class: "ql-asks", submit }, field(Words.correctOption, right), field(Words.explanation, why), error, h("button", { class: "ql-b" }, Words.lift));
  return h("details", {}, h("summary", {}, Words.markAnswer), form);
}
