// The parts of the dialog that manages an assignment.

import { h, newId, setText } from "../../../base/dom/dom";
import { reasonOf } from "../../results/detail";
import { download, fileName } from "../../../features/share/download";
import * as Say from "../../../base/words/assign";
import { Words } from "../../../base/words/assign";
import { archive, changeDeadline, closeNow, type About, type Roster, type TeacherKey } from "../api";
import { deadlineOf, inputValue, latestValue, zoneNote } from "./deadline";

export const help = (text: string): HTMLElement => h("p", { class: "small dim" }, text);

/** Runs a request, and shows its result or refusal in status. */
export async function report(status: HTMLElement, request: () => Promise<string>): Promise<void> {
  setText(status, "");
  const [text, tone] = await request().then((done) => [done, "good"] as const, (e: unknown) => [reasonOf(e, Words.noCount), "fault"] as const);
  status.className = tone;
  setText(status, text);
}

/** Changes the deadline, or moves it to now. about.now must be recent. */
export function deadlineForm(key: TeacherKey, about: About, changed: () => void): HTMLElement {
  const id = newId(), status = h("p", { role: "status" });
  const input = h("input", { id, class: "ql-in", type: "datetime-local", required: true, max: latestValue(about.now) });
  const toggle = h("button", { type: "button", class: "ql-b", click: pressToggle });
  const closing = h("div", {}, toggle, help(Words.closeHelp));
  let current = about;
  /** The deadline that closing has replaced. */
  let undoTo: number | undefined;

  function show(): void {
    input.value = inputValue(current.due);
    setText(toggle, undoTo ? Words.undoClose : Words.closeNow);
    closing.hidden = !undoTo && current.due < current.now;
  }

  function send(request: Promise<Roster>, replaced?: number): void {
    void report(status, async () => {
      current = await request;
      undoTo = replaced;
      show();
      changed();
      return replaced ? Words.closed : `${Say.due(current.due)} ${Say.deletes(current.deletes)}`;
    });
  }

  function pressToggle(e: Event): void {
    const isDoubleClick = (e as MouseEvent).detail > 1;
    if (isDoubleClick) return;
    if (undoTo) send(changeDeadline(key, undoTo));
    else send(closeNow(key), current.due);
  }

  function submit(e: Event): void {
    e.preventDefault();
    send(changeDeadline(key, deadlineOf(input.value)));
  }

  show();
  return h("form", { submit }, h("label", { for: id }, Words.deadline), h("div", {}, input, h("button", { class: "ql-b" }, Words.changeDeadline)),
    help(`${zoneNote()} ${Words.deadlineHelp}`), closing, status);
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
