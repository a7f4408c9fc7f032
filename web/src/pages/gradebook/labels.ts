// The names of the gradebook's rows, on the page and in the CSV file.

import type { Student } from "../../clients/class-client/model";
import { namesake } from "../../base/words/same-student";

/** By student ID. Namesakes get the number that their first device shows, so that a grade can't be copied for the wrong one. */
export function labelsOf(students: readonly Student[]): Map<string, string> {
  const counts = new Map<string, number>();
  for (const { name } of students) counts.set(name, (counts.get(name) ?? 0) + 1);
  return new Map(students.map(({ student, name, devices: [digits] = [] }) => [student, digits && counts.get(name) !== 1 ? namesake(name, digits) : name]));
}
