// The parts of the dialog that manages an assignment.

import { h, newId, setText } from "../../../base/dom/dom";
import { reasonOf } from "../../results/detail";
import { download, fileName } from "../../../features/share/download";
import * as Say from "../../../base/words/assign";
import { Words } from "../../../base/words/assign";
import { archive, changeDeadline, type About, type TeacherKey } from "../api";
import { deadlineOf, inputValue, latestValue, zoneNote } from "./deadline";

export const help = (text: string): HTMLElement => h("p", { class: "small dim" }, text);

/** Runs a request, and shows its result or refusal in status. */
export async function report(status: HTMLElement, request: () => Promise<string>): Promise<void> {
  setText(status, "");
  const [text, tone] = await request().then((done) => [done, "good"] as const, (e: unknown) => [reasonOf(e, Words.noCount), "fault"] as const);
  status.className = tone;
  setText(status, text);
}

export function deadlineForm(key: TeacherKey, about: About, changed: () => void): HTMLElement {
  const id = newId(), status = h("p", { role: "status" });
  const input = h("input", { id, class: "ql-in", type: "datetime-local", required: true, value: inputValue(about.due), max: latestValue(about.now) });
  const submit = (e: Event): void => {
    e.preventDefault();
    void report(status, async () => {
      const { due, deletes } = await changeDeadline(key, deadlineOf(input.value));
      changed();
      return `${Say.due(due)} ${Say.deletes(deletes)}`;
    });
  };
  return h("form", { submit }, h("label", { for: id }, Words.deadline), h("div", {}, input, h("button", { class: "ql-b" }, Words.changeDeadline)), status, help(`${zoneNote()} ${Words.deadlineHelp}`));
}

export function archiveButton(key: TeacherKey, title: string): HTMLElement {
  const name = fileName([title, "submissions"], "zip"), status = h("p", { role: "status" });
  const save = async (): Promise<string> => {
    download(name, await archive(key));
    return "";
  };
  return h("div", {}, h("button", { type: "button", class: "ql-b", click: () => void report(status, save) }, Words.download), status,
    help(Words.downloadHelp), h("code", {}, Say.gradeCommand(name)));
}
