// The panel that a name opens: rename, merge, undo a merge, reconnect, delete, and undo joins.

import { relink } from "../assignments/api";
import { help, report } from "../assignments/teacher/settings";
import * as api from "../../clients/class-client/api";
import type { Row, Student } from "../../clients/class-client/model";
import { privateLinkButtons } from "../../assembly/class-ui/private-link";
import type { JoinRequests } from "../../assembly/class-ui/requests";
import { fill, h, newId } from "../../base/dom/dom";
import { confirmed, part } from "../results/detail";
import * as Say from "../../base/words/gradebook";
import { Words } from "../../base/words/gradebook";
import * as Same from "../../base/words/same-student";
import { fieldForm } from "./field-form";
import type { Term } from "./term";
import { undoJoinsButton } from "./undo-joins";

/** Names need not be unique, so each has the time when it joined. */
const described = ({ name, joined }: Row): string => Say.joined(name, joined);

function mergeButton(requests: JoinRequests, student: Student): HTMLElement {
  const click = (): void => requests.chooseStudent(student, student.devices ?? []);
  return h("div", {}, help(Same.joined(student.joined, student.devices ?? [])),
    h("button", { type: "button", class: "ql-b", click }, Same.Words.sameAs), help(Words.mergeAbout));
}

function mergedRow(term: Term, row: Row): HTMLElement {
  const id = newId(), status = h("p", { role: "status" });
  const undo = async (): Promise<string> => {
    await api.unmerge(term.teacher, row.student);
    await term.refresh();
    return "";
  };
  return h("div", {},
    h("p", { id, class: "dim" }, described(row)),
    h("button", { type: "button", class: "ql-b", "aria-describedby": id, click: () => void report(status, undo) }, Words.undoMerge),
    status);
}

/** A student who came by an assignment's link may never have seen the class code, and gets a new link instead. */
function reconnection({ homework, overview: { id, name, code } }: Term, student: Student): HTMLElement {
  const joinable = homework.find(({ roster }) => roster?.joinable);
  if (!joinable) return h("div", {}, help(Say.reconnect(student.name, code)));
  const link = h("div", { class: "ql-new-link", role: "status" });
  const renew = async (): Promise<void> => {
    const { key } = await relink(joinable.key, student.student);
    fill(link, help(Words.sendNewLink), privateLinkButtons({ role: "student", id, key, name, code }));
  };
  return h("div", {}, help(Words.newLinkAbout), confirmed(Words.newLink, Say.newLinkQuestion(student.name), renew), link);
}

export function studentControls(term: Term, requests: JoinRequests, row: Student): HTMLElement {
  const { student, name, merged = [] } = row;
  const rename = (to: string): Promise<void> => api.rename(term.teacher, student, to).then(() => term.refresh());
  const remove = (): Promise<void> => api.remove(term.teacher, student).then(() => term.refresh());
  return h("div", { class: "ql-assign-settings" },
    fieldForm(Words.name, h("input", { value: name, dir: "auto", autocomplete: "off" }), Words.rename, rename),
    term.overview.students.length > 1 && mergeButton(requests, row),
    merged.length > 0 && part(Words.mergedRows, "", ...merged.map((other) => mergedRow(term, other)), help(Words.undoMergeAbout)),
    reconnection(term, row),
    confirmed(Words.deleteStudent, Say.deleteStudentQuestion(name), remove),
    undoJoinsButton(term, row));
}
