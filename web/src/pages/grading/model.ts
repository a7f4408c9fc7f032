// A grade in the form that labs, lessons and design exercises share.

/** Something that can be assigned, as GET /assignments/material/WORK returns it. */
export interface Material {
  /** lab/ID, lesson/ID or design/NAME. */
  readonly work: string;
  readonly title: string;
  readonly page: string;
  /** All that its grader needs besides a submission and the secret. */
  readonly spec: string;
}

/** A lab's check, a lesson's question or challenge, or a design's run. */
export interface GradedPart {
  readonly title: string;
  readonly passed: boolean;
  readonly points: number;
  /** 0 for a part that earns nothing by itself, such as a written answer. */
  readonly of: number;
  /** The answer, or what went wrong, as plain text. */
  readonly text: string;
  /** A link that replays the run, if one shows the result. */
  readonly replay?: string;
  /** When and why the case that failed was added to the lab. */
  readonly added?: string;
}

export interface Points {
  readonly points: number;
  readonly of: number;
  readonly parts: readonly GradedPart[];
}

/** It is plain data, so that it can be stored. */
export interface Grade extends Points {
  /** Why grading stopped early or the work couldn't be read, or "". */
  readonly note: string;
  /** Its worker crashed or hung, which can also be the device's fault. The queue then grades it once more, alone. */
  readonly cutOff?: boolean;
  /** See graderVersion. The queue sets it. */
  readonly gradedWith?: string | undefined;
  /** The different points that this browser gave the same text with an earlier build or spec. */
  readonly earlier?: Points | undefined;
}

/**
 * Grades one submission, and reports the grade so far whenever a part is finished. Anything that is the submission's fault gives a grade
 * with a note. It rejects only after an abort, or if the grader itself can't run, as when its module doesn't load.
 */
export type Grader = (material: Material, text: string, secret: string, progress: (g: Grade) => void, signal: AbortSignal) => Promise<Grade>;
