// Loads the grader for a kind of work.

import type { Grader } from "./model";

const loaders: Readonly<Record<string, () => Promise<Grader>>> = {
  lab: async () => (await import("./lab")).gradeLab,
  lesson: async () => (await import("./lesson")).gradeLesson,
  design: async () => (await import("./design")).gradeDesign,
};

/** work is lab/ID, lesson/ID or design/NAME. Returns undefined for another kind. */
export const loadGrader = (work: string): Promise<Grader> | undefined => loaders[work.split("/")[0] ?? ""]?.();
