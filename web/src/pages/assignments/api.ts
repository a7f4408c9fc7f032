// The server's requests for assignments, which server/internal/coursework/assignments documents. Each rejects with a Refusal.

import { ask } from "../../clients/room-client/passes";

/** Times are milliseconds since 1970, by the server's clock. */
export interface About {
  readonly id: string;
  /** lab/ID, lesson/ID or design/NAME. */
  readonly work: string;
  readonly title: string;
  readonly page: string;
  readonly created: number;
  readonly due: number;
  /** When everything is deleted. */
  readonly deletes: number;
  /** No new student can join. */
  readonly locked: boolean;
  readonly now: number;
  /** The ID of the class whose homework it is. Its requests then take the class's keys, and nobody joins it. */
  readonly course?: string;
}

export interface Receipt {
  readonly at: number;
  /** From 1, or 0 for a draft. */
  readonly attempt: number;
  readonly late: boolean;
  readonly sha256: string;
  readonly bytes: number;
  /** The server has lost the text. Handing in the same text restores it. */
  readonly damaged?: boolean;
}

export interface Student {
  readonly student: string;
  readonly name: string;
  readonly joined: number;
  readonly onTime?: Receipt;
  readonly late?: Receipt;
}

export interface Own extends Student {
  readonly about: About;
  /** Present only if it is newer than the submissions. */
  readonly draft?: Receipt;
  /** In place of draft: the hash of one that the server has lost. */
  readonly lostDraft?: string;
}

export interface Roster extends About {
  /** The ID of the room whose results include this assignment. */
  readonly class?: string;
  /** The source of the grading seeds. */
  readonly secret: string;
  readonly students: readonly Student[];
  /** The latest deletion date that the teacher can choose. */
  readonly deletesMax?: number;
  /** How many students are missing because the server has lost their records. */
  readonly lostStudents?: number;
  /** The SHA-256 of the material's spec. Only a class's homework has it, while the site has the material. */
  readonly specHash?: string;
}

export interface TeacherKey {
  readonly id: string;
  readonly key: string;
}

export interface StudentKey extends TeacherKey {
  readonly student: string;
}

export interface NewAssignment {
  readonly work: string;
  readonly due: number;
  readonly class?: string;
  /** The site's access key, if it has one. */
  readonly access?: string;
}

/** The size limit of a submission or draft, in bytes of UTF-8. */
export const textMax = 64 * 1024;

export const create = (a: NewAssignment): Promise<About & TeacherKey> => ask("/rooms/assignments/create", a);
export const about = (id: string, init?: RequestInit): Promise<About> => ask("/rooms/assignments/about", { id }, init);

/**
 * The caller chooses key, 26 to 64 random letters and digits, and stores it first, so that the request can be repeated.
 * text is what the student is about to hand in. The server dates it from this request.
 */
export const join = (id: string, name: string, key: string, init?: RequestInit, text?: string): Promise<Own> =>
  ask("/rooms/assignments/join", { id, name, key, text }, init);
/** text is the submission with that attempt number, or else the newest draft or submission. */
export const own = (me: StudentKey, attempt?: number, init?: RequestInit): Promise<Own & { readonly text?: string }> => ask("/rooms/assignments/own", { ...me, attempt }, init);
/** base is the hash of the newest text that this device has seen, or "". If the server has a newer one, it refuses with the code stale. */
export const saveDraft = (me: StudentKey, text: string, base: string, init?: RequestInit): Promise<Own> => ask("/rooms/assignments/draft", { ...me, text, base }, init);
export const handIn = (me: StudentKey, text: string, base: string, init?: RequestInit): Promise<Own & { readonly receipt: Receipt }> =>
  ask("/rooms/assignments/hand-in", { ...me, text, base }, init);

export const roster = (me: TeacherKey): Promise<Roster> => ask("/rooms/assignments/roster", me);
export const read = (me: TeacherKey, student: string, late: boolean): Promise<Receipt & { readonly text: string }> => ask("/rooms/assignments/read", { ...me, student, late });
export const change = (me: TeacherKey, to: { readonly due?: number; readonly deletes?: number; readonly locked?: boolean }): Promise<Roster> =>
  ask("/rooms/assignments/change", { ...me, ...to });
export const relink = (me: TeacherKey, student: string): Promise<StudentKey> => ask("/rooms/assignments/relink", { ...me, student });
export const remove = (me: TeacherKey, student: string): Promise<Roster> => ask("/rooms/assignments/remove", { ...me, student });
export const archive = (me: TeacherKey): Promise<Blob> => ask("/rooms/assignments/archive", me, { read: (answer) => answer.blob() });
export const deleteAssignment = (me: TeacherKey): Promise<unknown> => ask("/rooms/assignments/delete", me);
