// Loads the grader for a kind of work.

import type { Grader } from "./model";

const loaders: Readonly<Record<string, () => Promise<Grader>>> = {
  lab: async () => (await import("./lab-grader")).gradeLab,
  lesson: async () => (await import("./lesson-grader")).gradeLesson,
  design: async () => (await import("./design-grader")).gradeDesign,
};

/** work is lab/ID, lesson/ID or design/NAME. Returns undefined for another kind. */
export const loadGrader = (work: string): Promise<Grader> | undefined => loaders[work.split("/")[0] ?? ""]?.();
