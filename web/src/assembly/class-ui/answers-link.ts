// The field into which someone pastes a link to answers.

import { h } from "../../base/dom/dom";
import { Words } from "../../base/words/answers";
import { keyIn } from "../../clients/class-client/answers";

export function answersLinkForm(open: (key: string) => void): HTMLFormElement {
  // The screen may be projected.
  const link = h("input", { class: "ql-in", type: "password", required: true, autocomplete: "off", "aria-label": Words.link, placeholder: Words.link });
  const submit = (e: Event): void => {
    e.preventDefault();
    open(keyIn(link.value));
  };
  return h("form", { class: "ql-field-row", submit }, link, h("button", { class: "ql-b main" }, Words.open));
}
