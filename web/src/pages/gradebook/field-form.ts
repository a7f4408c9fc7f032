// A form with one field and one button.

import { report } from "../assignments/teacher/settings";
import { h, newId } from "../../base/dom/dom";
import { Words } from "../../base/words/gradebook";

/** If save is refused, the form says why and keeps the value. */
export function fieldForm(label: string, field: HTMLInputElement, action: string, save: (value: string) => Promise<unknown>): HTMLElement {
  const status = h("p", { role: "status" });
  const submit = (e: Event): void => {
    e.preventDefault();
    void report(status, () => save(field.value).then(() => Words.saved));
  };
  field.id = newId();
  field.className = "ql-in";
  field.required = true;
  return h("form", { submit }, h("label", { for: field.id }, label), h("div", {}, field, h("button", { class: "ql-b" }, action)), status);
}
