// Creates a class: asks for its name and term, then offers its private link.

import { create } from "../../clients/class-client/api";
import { remember, type Membership } from "../../clients/class-client/keys";
import { h, setText } from "../../base/dom/dom";
import type { Refusal } from "../../clients/room-client/model";
import { openKey } from "../../clients/room-client/nickname";
import * as Say from "../../base/words/new-class";
import { Words } from "../../base/words/new-class";
import { ClassDialog, field } from "./class-dialog";
import { privateLinkButtons } from "./private-link";

/** Both count today. The server allows a year from this moment, and a term includes its whole last day. */
const usualTermDays = 14 * 7, longestTermDays = 364;

/** The value of a date input for the last day of a term that starts today. */
function lastDay(termDays: number): string {
  const now = new Date();
  return new Date(Date.UTC(now.getFullYear(), now.getMonth(), now.getDate() + termDays - 1)).toISOString().slice(0, 10);
}

async function askAndCreate(): Promise<Membership | undefined> {
  const dialog = new ClassDialog();
  const name = h("input", { class: "ql-in", name: "name", required: true, autocomplete: "off" });
  const ends = h("input", {
    class: "ql-in", name: "ends", type: "date", required: true,
    value: lastDay(usualTermDays), min: lastDay(1), max: lastDay(longestTermDays),
  });
  const access = h("input", { class: "ql-in", name: "access", type: "password", autocomplete: "off" });
  const accessField = field(Words.access, access, Words.accessHelp);
  accessField.hidden = true;
  const refused = h("p", { class: "fault", role: "alert" });
  const button = h("button", { class: "ql-b main" }, Words.create);

  const send = async (): Promise<Membership | undefined> => {
    button.disabled = true;
    setText(button, Words.creating);
    setText(refused, "");
    try {
      const made = await create(name.value.trim(), new Date(`${ends.value}T23:59:59`).getTime(), access.value || openKey.kept);
      if (access.value) openKey.keep(access.value);
      dialog.close();
      return { role: "teacher", id: made.id, key: made.key, name: made.name, code: made.code };
    } catch (e) {
      const { code, say } = e as Refusal;
      setText(refused, say);
      setText(button, Words.create);
      button.disabled = false;
      if (code === "key") accessField.hidden = false;
      (code === "key" ? access : name).focus();
      return undefined;
    }
  };

  let request: Promise<Membership | undefined> | undefined;
  const fields = [field(Words.name, name, Words.nameHelp), field(Words.termEnds, ends, Words.termEndsHelp), accessField];
  dialog.show(Words.newClass, [...fields, refused], [dialog.cancel, button], () => {
    request = send();
  });
  await dialog.closed;
  // A request in flight still creates the class, and its response has the only copy of the key.
  return request;
}

function offerLink(teacher: Membership, stored: boolean): Promise<void> {
  const dialog = new ClassDialog();
  const body = [h("p", {}, Say.whyLink(teacher.name)), privateLinkButtons(teacher), h("p", { class: "dim" }, Words.keepPrivate)];
  if (!stored) body.push(h("p", { class: "doubt" }, Words.notStored));
  dialog.show(Words.saveLink, body, [h("button", { class: "ql-b main" }, Words.proceed)], () => dialog.close());
  return dialog.closed;
}

/** Resolves once its dialogs have closed: to the class, which this browser then remembers, or to undefined if cancelled. */
export async function newClass(): Promise<Membership | undefined> {
  const teacher = await askAndCreate();
  if (!teacher) return undefined;
  const stored = remember(teacher);
  await offerLink(teacher, stored);
  return teacher;
}
