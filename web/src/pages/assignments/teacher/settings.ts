// The dialogs that manage an assignment, and the controls for one student.

import { fill, h, newId, setText } from "../../../base/dom/dom";
import { forgetGrades } from "../../grading/cache";
import { confirmed, part, reasonOf } from "../../results/detail";
import { showDialog } from "../../../assembly/room/title-row";
import { download, fileName } from "../../../features/share/download";
import * as Say from "../../../base/words/assign";
import { Words } from "../../../base/words/assign";
import { archive, change, deleteAssignment, relink, remove, type Student } from "../api";
import { dateValue, deadlineOf, endOfDay, inputValue, latestValue, zoneNote } from "./deadline";
import { forget, resultsPath } from "./keys";
import { privateLink, studentsLink, teacherLink, type SiteAddress } from "./links";
import type { LiveRoster } from "./roster";

type Managed = Pick<LiveRoster, "key" | "now" | "set">;

export const help = (text: string): HTMLElement => h("p", { class: "small dim" }, text);

/** Runs a request, and shows its result or refusal in status. */
export async function report(status: HTMLElement, request: () => Promise<string>): Promise<void> {
  setText(status, "");
  const [text, tone] = await request().then((done) => [done, "good"] as const, (e: unknown) => [reasonOf(e, Words.noCount), "fault"] as const);
  status.className = tone;
  setText(status, text);
}

/** The teacher link is folded away, because the page may be on a projector. */
export function showLinks(site: SiteAddress, { key, now }: LiveRoster): void {
  showDialog(Words.links, h("div", { class: "ql-assign-settings" }, studentsLink(site, key.id), h("details", {}, h("summary", {}, Words.showTeacherLink), teacherLink(site, key, now))));
}

export function deadlineForm(live: Managed, changed: () => void): HTMLElement {
  const id = newId(), status = h("p", { role: "status" });
  const input = h("input", { id, class: "ql-in", type: "datetime-local", required: true, value: inputValue(live.now.due), max: latestValue(live.now.now) });
  const submit = (e: Event): void => {
    e.preventDefault();
    void report(status, async () => {
      live.set(await change(live.key, { due: deadlineOf(input.value) }));
      changed();
      return `${Say.due(live.now.due)} ${Say.deletes(live.now.deletes)}`;
    });
  };
  return h("form", { submit }, h("label", { for: id }, Words.deadline), h("div", {}, input, h("button", { class: "ql-b" }, Words.changeDeadline)), status, help(`${zoneNote()} ${Words.deadlineHelp}`));
}

/** refresh shows the roster's deletion date, which a new deadline can postpone. */
function retentionForm(live: LiveRoster): { readonly element: HTMLElement; readonly refresh: () => void } {
  const id = newId(), status = h("p", { role: "status" });
  const input = h("input", { id, class: "ql-in", type: "date", required: true });
  const latest = (): number => live.now.deletesMax;
  const refresh = (): void => {
    input.value = dateValue(live.now.deletes);
    input.min = input.value;
    input.max = dateValue(latest());
    setText(status, "");
  };
  const submit = (e: Event): void => {
    e.preventDefault();
    void report(status, async () => {
      live.set(await change(live.key, { deletes: Math.min(endOfDay(input.value), latest()) }));
      refresh();
      return Say.deletes(live.now.deletes);
    });
  };
  refresh();
  const row = h("div", {}, input, h("button", { class: "ql-b" }, Words.keepLonger));
  return { element: h("form", { submit }, h("label", { for: id }, Words.keepUntil), row, status, help(Words.keepHelp)), refresh };
}

function lockSwitch(live: LiveRoster): HTMLElement {
  const status = h("p", { role: "status" });
  const toggle = async (): Promise<void> => {
    await report(status, async () => {
      live.set(await change(live.key, { locked: input.checked }));
      return "";
    });
    input.checked = live.now.locked;
  };
  const input: HTMLInputElement = h("input", { type: "checkbox", role: "switch", checked: live.now.locked, change: () => void toggle() });
  return h("div", {}, h("label", { class: "ql-switch" }, input, Words.lock), status, help(Words.lockHelp));
}

export function archiveButton(live: Managed): HTMLElement {
  const name = fileName([live.now.title, "submissions"], "zip"), status = h("p", { role: "status" });
  const save = async (): Promise<string> => {
    download(name, await archive(live.key));
    return "";
  };
  return h("div", {}, h("button", { type: "button", class: "ql-b", click: () => void report(status, save) }, Words.download), status,
    help(Words.downloadHelp), h("code", {}, Say.gradeCommand(name)));
}

export function showSettings(live: LiveRoster): void {
  const { id } = live.key;
  const deleteAll = async (): Promise<void> => {
    await deleteAssignment(live.key);
    live.deleted();
    forget(id);
    await forgetGrades(id);
    dialog.close();
    if (location.pathname === resultsPath(id)) location.replace("/assignments");
  };
  const retention = retentionForm(live);
  const dialog = showDialog(Words.manage, h("div", { class: "ql-assign-settings" },
    deadlineForm(live, retention.refresh), retention.element, lockSwitch(live), archiveButton(live),
    confirmed(Words.deleteAssignment, Words.deleteAssignmentQuestion, deleteAll)));
}

/** The grading queue drops a removed student's cached grades when it gets the new roster. */
export function studentControls(site: SiteAddress, live: LiveRoster, { student }: Student): HTMLElement {
  const link = h("div");
  const renew = async (): Promise<void> => fill(link, privateLink(site, await relink(live.key, student)));
  return part(live.now.title, "", h("div", { class: "ql-assign-student" },
    help(Words.newLinkHelp), confirmed(Words.newLink, Words.newLinkQuestion, renew), link,
    confirmed(Words.deleteStudent, Words.deleteStudentQuestion, async () => live.set(await remove(live.key, student)))));
}
