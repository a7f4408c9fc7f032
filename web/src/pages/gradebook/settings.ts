// The dialog with a class's settings.

import { dateValue, endOfDay } from "../assignments/teacher/deadline";
import { report } from "../assignments/teacher/settings";
import * as api from "../../clients/class-client/api";
import { forgetClass } from "../../clients/class-client/keys";
import { h } from "../../base/dom/dom";
import { forgetGrades } from "../grading/cache";
import { confirmed } from "../results/detail";
import { showDialog } from "../../assembly/room/title-row";
import * as Say from "../../base/words/gradebook";
import { Words } from "../../base/words/gradebook";
import { fieldForm } from "./field-form";
import type { Term } from "./term";

async function change(term: Term, to: api.Settings): Promise<void> {
  await api.change(term.teacher, to);
  await term.refresh();
}

/** A new end of term can move the deletion date. */
function dateForms(term: Term): HTMLElement[] {
  const ends = h("input", { type: "date", value: dateValue(term.overview.termEnds) }), deletes = h("input", { type: "date" });
  const showDeletes = (): void => {
    deletes.value = dateValue(term.overview.deletes);
    deletes.max = dateValue(term.overview.deletesMax);
  };
  showDeletes();
  return [
    fieldForm(Words.termEnds, ends, Words.save, (date) => change(term, { termEnds: endOfDay(date) }).then(showDeletes)),
    fieldForm(Words.keepUntil, deletes, Words.save, (date) =>
      change(term, { deletes: Math.min(endOfDay(date), term.overview.deletesMax) }).then(showDeletes)),
  ];
}

function joiningSwitch(term: Term): HTMLElement {
  const status = h("p", { role: "status" }), input = h("input", { type: "checkbox", role: "switch", checked: term.overview.open });
  const toggle = async (): Promise<void> => {
    await report(status, () => change(term, { open: input.checked }).then(() => ""));
    input.checked = term.overview.open;
  };
  input.addEventListener("change", () => void toggle());
  return h("div", {}, h("label", { class: "ql-switch" }, input, Words.openJoining), status);
}

/** Removes the class's key and cached grades from this browser. */
export async function signOut(term: Term): Promise<void> {
  term.close();
  await Promise.all(term.overview.homework.map(({ id }) => forgetGrades(id)));
  forgetClass("teacher", term.teacher.id);
  location.replace("/teach");
}

async function deleteClass(term: Term): Promise<void> {
  await api.deleteClass(term.teacher);
  await signOut(term);
}

export function showSettings(term: Term): void {
  const name = h("input", { value: term.overview.name, dir: "auto", autocomplete: "off" });
  const newCode = async (): Promise<void> => {
    await api.newCode(term.teacher);
    await term.refresh();
    dialog.close();
  };
  const dialog = showDialog(Words.settings, h("div", { class: "ql-assign-settings" },
    fieldForm(Words.className, name, Words.save, (to) => change(term, { name: to })),
    ...dateForms(term),
    joiningSwitch(term),
    confirmed(Words.newCode, Words.newCodeQuestion, newCode),
    confirmed(Words.signOut, Words.signOutQuestion, () => signOut(term)),
    confirmed(Words.deleteClass, Say.deleteClassQuestion(term.overview.name), () => deleteClass(term))));
}
