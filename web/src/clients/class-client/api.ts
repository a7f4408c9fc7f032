// The server's requests for classes, which server/internal/coursework/classes documents. Each rejects with a Refusal.

import type { Request, Responses } from "../../base/bridge/classes";
import type { Pass } from "../room-client/model";
import { ask } from "../room-client/passes";
import type {
  About, ClassKey, HandIn, Home, Homework, MeetingResults, Overview, Review, Roster, Row, SavedColumn, Score, Status,
} from "./model";

const post = <Verb extends keyof Responses>(verb: Verb, body: Request): Promise<Responses[Verb]> => ask(`/rooms/classes/${verb}`, body);

const send = <Verb extends keyof Responses>(verb: Verb, { id, key }: ClassKey, more: Request = {}): Promise<Responses[Verb]> =>
  post(verb, { ...more, id, key });

/** access is the site's access key, if it has one. A term lasts at most a year. */
export const create = (name: string, termEnds: number, access: string): Promise<About & ClassKey> =>
  post("create", { name, termEnds, access });

/** The caller chooses key, 26 to 64 random letters and digits, and stores it first, so that the request can be repeated. */
export const join = (code: string, name: string, key: string): Promise<Status> => post("join", { code, name, key });
/** Cheap enough for every student to poll. */
export const status = (student: ClassKey): Promise<Status> => send("status", student);
export const home = (student: ClassKey): Promise<Home> => send("home", student);

/**
 * Returns a pass for the meeting in progress, and its page. Without one, it is refused with the code "no meeting". The teacher can
 * name an earlier meeting, which is refused with "gone" once its room has expired.
 */
export const enter = ({ id, key }: ClassKey, meeting?: string): Promise<Pass & { readonly page?: string }> =>
  ask("/rooms/classes/enter", { id, key, meeting });

/** Cheap enough to poll. */
export const roster = (teacher: ClassKey): Promise<Roster> => send("roster", teacher);
export const overview = (teacher: ClassKey): Promise<Overview> => send("overview", teacher);

export type Settings = Pick<Request, "name" | "termEnds" | "deletes" | "open">;

export const change = (teacher: ClassKey, to: Settings): Promise<Roster> => send("change", teacher, to);
/** Every key stays valid. */
export const newCode = (teacher: ClassKey): Promise<Roster> => send("new-code", teacher);
export const deleteClass = (teacher: ClassKey): Promise<unknown> => send("delete", teacher);

/** Answers a request with "New student". */
export const admit = (teacher: ClassKey, student: string): Promise<Roster> => send("admit", teacher, { student });
/** Only for someone who is waiting. */
export const refuse = (teacher: ClassKey, student: string): Promise<Roster> => send("refuse", teacher, { student });
/** A student's last submission for each homework. */
export const handIns = async (teacher: ClassKey, student: string): Promise<readonly HandIn[]> =>
  (await send("hand-ins", teacher, { student })).homework;
/** Makes a request or a student part of another student. With lost, the keys of that student's earlier devices stop working. */
export const merge = (teacher: ClassKey, student: string, into: string, lost = false): Promise<Roster> =>
  send("merge", teacher, { student, into, lost });
/** Undoes the merge of a row. One that was waiting waits again. */
export const unmerge = (teacher: ClassKey, student: string): Promise<Roster> => send("unmerge", teacher, { student });
export const rename = (teacher: ClassKey, student: string, name: string): Promise<Roster> => send("rename", teacher, { student, name });
/** Deletes a student for good, with their merged rows, work, grades and answers. */
export const remove = (teacher: ClassKey, student: string): Promise<Roster> => send("remove", teacher, { student });
/** Lists those whom undoJoins would remove now. */
export const idleJoins = async (teacher: ClassKey, since: number): Promise<readonly Row[]> => (await send("idle-joins", teacher, { since })).rows;
/** Closes joining, and removes everyone who has joined or asked to since then, and has no work and no attendance. */
export const undoJoins = (teacher: ClassKey, since: number, until: number): Promise<Roster> => send("undo-joins", teacher, { since, until });

/** With participants, even a saved meeting lists them, which makes the server read its room. */
export const results = (teacher: ClassKey, meeting: string, participants = false): Promise<MeetingResults> =>
  send("results", teacher, { meeting, participants });

/** Stores all the results of a meeting that has ended: at most 200 columns. */
export async function saveResults(teacher: ClassKey, meeting: string, columns: readonly SavedColumn[], headline: string): Promise<void> {
  await Promise.all(columns.map((column, index) => send("save-column", teacher, { meeting, index, column })));
  await send("save-meeting", teacher, { meeting, columns: columns.length, headline });
}

/** Repeating it with the same work and deadline returns the same homework. */
export const assign = (teacher: ClassKey, work: string, due: number): Promise<Homework> => send("assign", teacher, { work, due });
/** By student ID. */
export const reviews = (teacher: ClassKey, homework: string): Promise<Readonly<Record<string, Review>>> =>
  send("reviews", teacher, { homework });
/** Stores a comment of at most 2,000 characters on a submission or, if sha256 is "", on none. The student sees it after the next release. */
export const comment = (teacher: ClassKey, homework: string, student: string, sha256: string, text: string): Promise<unknown> =>
  send("comment", teacher, { homework, student, sha256, comment: text });
/**
 * Releases grades, by student ID, with the stored comments: at most 50 grades and 500 kB in a request, and 120 KiB in a grade. It is
 * refused with the code stale if one is for a submission that has been replaced.
 */
export const release = (teacher: ClassKey, homework: string, scores: Readonly<Record<string, Score>>): Promise<unknown> =>
  send("release", teacher, { homework, scores });
