// The dialog in which a teacher says which student a row is. It never chooses for them.

import { handIns, merge } from "../../clients/class-client/api";
import type { ClassKey, Roster, Row, Student } from "../../clients/class-client/model";
import type { Refusal } from "../../clients/room-client/model";
import { fill, h, newId, setText } from "../../base/dom/dom";
import * as Say from "../../base/words/same-student";
import { Words } from "../../base/words/same-student";
import { ClassDialog } from "./class-dialog";
import { candidatesFor, search, type Candidate } from "./likely";

/** How many students at the top of the list show their work before they are selected. Each costs a request. */
const detailedMax = 4;

/** One student's line, with what the teacher can ask them about. */
class Choice {
  readonly input: HTMLInputElement;
  readonly element: HTMLElement;
  readonly #work = h("small");
  #asked = false;

  constructor(private readonly teacher: ClassKey, readonly student: Student, group: string, chosen: () => void) {
    this.input = h("input", { type: "radio", name: group, change: chosen });
    this.element = h("label", {}, this.input,
      h("span", {}, h("b", { dir: "auto" }, student.name), h("small", {}, Say.joined(student.joined, student.devices ?? [])), this.#work));
  }

  async showWork(): Promise<void> {
    if (this.#asked) return;
    this.#asked = true;
    setText(this.#work, Words.loading);
    setText(this.#work, await handIns(this.teacher, this.student.student).then(Say.handedIn, ({ say }: Refusal) => say));
  }
}

export interface Merged {
  readonly into: Student;
  readonly lost: boolean;
  readonly roster: Roster;
}

export class StudentPicker {
  readonly #dialog = new ClassDialog();
  readonly #query = h("input", { type: "search", class: "ql-in", placeholder: Words.search, "aria-label": Words.search, autocomplete: "off" });
  readonly #list = h("div", { class: "ql-student-choices", role: "radiogroup", "aria-label": Words.students, tabindex: -1, autofocus: true });
  readonly #lost = h("input", { type: "checkbox" });
  readonly #error = h("p", { class: "fault", role: "alert" });
  readonly #submit = h("button", { class: "ql-b main", disabled: true }, Words.merge);
  readonly #choices = new Map<Student, Choice>();
  readonly #candidates: readonly Candidate[];
  #chosen: Choice | undefined;
  #sending = false;

  constructor(private readonly teacher: ClassKey, private readonly row: Row, students: readonly Student[]) {
    const group = newId();
    this.#candidates = candidatesFor(row, students);
    for (const { student } of this.#candidates) {
      const choice: Choice = new Choice(teacher, student, group, () => this.#choose(choice));
      this.#choices.set(student, choice);
    }
    this.#query.addEventListener("input", () => this.#listMatches());
  }

  /** Each of the row's devices shows four digits. merged is called only if the teacher merges. */
  show(digits: readonly string[], merged: (result: Merged) => void): void {
    this.#listMatches();
    const about = h("p", {}, h("b", {}, h("bdi", {}, this.row.name)), " ", h("span", { class: "dim" }, Say.joined(this.row.joined, digits)));
    const body = [about, this.#query, this.#list, h("label", { class: "ql-lost-phone" }, this.#lost, Words.lost), this.#error];
    this.#dialog.show(Words.sameAs, body, [this.#dialog.cancel, this.#submit], () => void this.#merge(merged));
    for (const { student, likely } of this.#candidates.slice(0, detailedMax)) if (likely) void this.#choices.get(student)?.showWork();
  }

  #listMatches(): void {
    const found = search(this.#candidates, this.#query.value);
    const section = (title: string, likely: boolean): HTMLElement[] => {
      const lines = found.filter((c) => c.likely === likely).flatMap(({ student }) => this.#choices.get(student)?.element ?? []);
      return lines.length > 0 ? [h("h3", {}, title), ...lines] : [];
    };
    const likely = section(Words.likely, true), others = section(likely.length > 0 ? Words.others : Words.students, false);
    fill(this.#list, ...likely, ...others, found.length === 0 && h("p", { class: "dim", role: "status" }, Words.noMatch));
    this.#list.scrollTop = 0;
    // A student who is out of sight must not be merged.
    if (this.#chosen && !this.#list.contains(this.#chosen.element)) {
      this.#chosen.input.checked = false;
      this.#choose(undefined);
    }
  }

  #choose(choice: Choice | undefined): void {
    this.#chosen = choice;
    this.#submit.disabled = !choice;
    void choice?.showWork();
  }

  async #merge(merged: (result: Merged) => void): Promise<void> {
    const into = this.#chosen?.student, lost = this.#lost.checked;
    if (!into || this.#sending) return;
    this.#sending = true;
    const roster = await merge(this.teacher, this.row.student, into.student, lost).catch(({ say }: Refusal) => setText(this.#error, say));
    this.#sending = false;
    if (!roster) return;
    this.#dialog.close();
    merged({ into, lost, roster });
  }
}
