// The form's choice between one of this browser's classes and a new one.

import { memberships, type Membership } from "../../../clients/class-client/keys";
import { h } from "../../../base/dom/dom";
import { Words } from "../../../base/words/class-choice";

/** Adds the choice to the form if this browser teaches a class. Returns a function that reads it. */
export function offerClasses(form: HTMLFormElement): () => Membership | undefined {
  const classes = memberships("teacher").sort((a, b) => a.name.localeCompare(b.name));
  const wanted = new URLSearchParams(location.search).get("course");
  const named = classes.find((c) => c.id === wanted);
  const unknown = wanted !== null && !named;
  if (unknown) form.prepend(h("p", { class: "doubt" }, Words.notTaught));
  if (classes.length === 0) return () => undefined;

  // Homework reaches the students at once, so the form doesn't guess between classes.
  const preset = wanted === null && classes.length === 1 ? classes[0] : named;
  const select = h("select", { class: "ql-in", id: "assign-course", required: true },
    !preset && h("option", { value: "" }, Words.choose),
    ...classes.map((c) => h("option", { value: c.id, selected: c === preset }, c.name)),
    h("option", { value: "-" }, Words.newClass));
  const note = h("small", {}, Words.reachesStudents);
  const chosen = (): Membership | undefined => classes.find((c) => c.id === select.value);
  const describe = (): void => {
    const forClass = chosen() !== undefined;
    note.hidden = !forClass;
    form.querySelector("#assign-retention")?.toggleAttribute("hidden", forClass);
  };
  select.addEventListener("change", describe);
  describe();
  form.prepend(h("div", { class: "ql-field" }, h("label", { for: select.id }, Words.class), select, note));
  return chosen;
}
