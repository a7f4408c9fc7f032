// The teacher's gradebook, which grades with the real graders, and what it must show.

import type { ClassKey, Overview } from "../../../src/clients/class-client/model";
import { HomeworkColumn } from "../../../src/pages/gradebook/homework-column";
import type { HomeworkRecord } from "../../../src/pages/gradebook/homework-record";
import { labelsOf } from "../../../src/pages/gradebook/labels";
import type { Standing } from "../../../src/pages/gradebook/release";
import { Term } from "../../../src/pages/gradebook/term";
import { sha256 } from "../../../src/pages/grading/sha256";
import { csvOf } from "../../../src/pages/results/csv";
import { tableOf } from "../../../src/pages/results/rows";
import { expect, until } from "../harness/device";
import { required } from "../walk/classroom";
import type { Homework, Ledger, Row } from "./ledger";

/** The fields of each line. */
function parseCSV(text: string): string[][] {
  const lines: string[][] = [[]];
  for (const [, field = "", end] of text.matchAll(/("(?:[^"]|"")*"|[^,\r]*)(,|\r\n)/g)) {
    lines.at(-1)?.push(field);
    if (end !== ",") lines.push([]);
  }
  return lines;
}

export class Gradebook {
  #term: Term;

  constructor(readonly teacher: ClassKey, overview: Overview, private readonly ledger: Ledger) {
    this.#term = new Term(teacher, overview, () => undefined);
  }

  reload(): void {
    this.#term.close();
    this.#term = new Term(this.teacher, this.#term.overview, () => undefined);
  }

  record({ id }: Homework): HomeworkRecord {
    return required("the homework's column", this.#term.homework.find(({ homework }) => homework.id === id));
  }

  standing(homework: Homework, { id }: Row): Standing {
    return required("the student's cell", this.record(homework).standings().find(({ student }) => student.student === id));
  }

  /** Fetches what has changed, and waits until it is graded. */
  async refresh(): Promise<void> {
    await this.#term.refresh();
    expect("the gradebook's refusal", this.#term.refusal, undefined);
    await until("everything is graded", () => this.#term.homework.every((record) => {
      const { incomplete, problem } = new HomeworkColumn(record).summary(false);
      expect("the column's problem", problem, undefined);
      return !incomplete;
    }));
  }

  check(): void {
    const { students } = this.ledger, ids = students.map(({ id }) => id);
    expect("the roster", this.#term.overview.students.map(({ student }) => student).sort(), ids.toSorted());
    const labels = labelsOf(this.#term.overview.students);
    for (const homework of this.ledger.homework) {
      const { column } = new HomeworkColumn(this.record(homework)).summary(homework.closed);
      const [headings = [], ...lines] = parseCSV(csvOf(tableOf({ names: ids, labels, columns: [column], studentControls: () => undefined, close: () => undefined })));
      for (const [i, student] of students.entries()) {
        const what = `${homework.work} of student ${i}`, onTime = homework.last(student, false), late = homework.last(student, true);
        const cell = column.cell(student.id), listed = this.standing(homework, student).student;
        // Two devices can have the same digits, and their rows then keep the order of ids.
        const label = labels.get(student.id), namesakes = ids.filter((id) => labels.get(id) === label);
        const line = lines.filter(([name]) => name === label || name === `"${label}"`)[namesakes.indexOf(student.id)];
        const inFile = (name: string): string | undefined => line?.[headings.findIndex((heading) => heading.startsWith(`${name} (`) || heading.startsWith(`"${name} (`))];
        expect(`the submissions to ${what}`, [listed.onTime?.sha256, listed.late?.sha256], [onTime, late].map((s) => s && sha256(s.text)));
        expect(`the cell of ${what}`, typeof cell === "string" ? cell : cell.score?.points, onTime?.points);
        expect(`the CSV of ${what}`, [inFile("points"), inFile("late points")], [onTime, late].map((s) => String(s?.points ?? "")));
      }
    }
  }
}
