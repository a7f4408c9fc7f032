// One assignment's submissions, grades and comments. It grades the work that has no released grade, and again the work whose grade
// came from another build or spec. A released grade changes only when the teacher releases another.

import { read, roster, type Roster, type Student, type TeacherKey } from "../assignments/api";
import * as api from "../../clients/class-client/api";
import type { ClassKey, Comment, HomeworkStatus, Review } from "../../clients/class-client/model";
import { differs, graderVersion } from "../grading/changes";
import type { Grade, Points } from "../grading/model";
import { GradingQueue, type Status, type Submitted } from "../grading/queue";
import { reasonOf } from "../results/detail";
import { Stored } from "../../clients/room-client/stored";
import * as Say from "../../base/words/gradebook";
import { Words } from "../../base/words/results";
import { CommentDrafts, type CommentDraft } from "./comment-drafts";
import { withText } from "./comments";
import { batchesOf, countedHash, currentRelease, needsRelease, type Standing } from "./release";

/** A released grade, and the different one that the same work gets now. */
export interface Regrade extends Standing {
  readonly released: Points;
  readonly grade: Grade;
}

export class HomeworkRecord {
  readonly key: TeacherKey;
  readonly drafts = new CommentDrafts((draft) => this.#storeComment(draft), () => this.#touch());
  /** Absent until it is loaded. */
  roster: Roster | undefined;
  /** The server's time at the last refresh. */
  now = 0;
  /** The names of the gradebook's rows, by student ID. */
  labels: ReadonlyMap<string, string> = new Map();
  /** Grows with every change. */
  version = 0;
  #reviews: Record<string, Review> = {};
  #queue: GradingQueue | undefined;
  /** The hashes of released work that is graded again, only for its replays. */
  readonly #replaysWanted = new Set<string>();
  /** The graderVersion of a grade that is made now. It is absent if the material has left the site. */
  #gradedWith: string | undefined;
  /** The regrades that this browser has shown to the teacher. */
  readonly #seen: Stored<string>;
  #loadedVersion = "";
  /** Counts the comments stored, so that a slow response can't bring back an older one. */
  #writes = 0;
  #loadProblem: string | undefined;
  #releaseProblem: string | undefined;
  #closed = false;

  constructor(private readonly teacher: ClassKey, public homework: HomeworkStatus, private readonly changed: () => void) {
    this.key = { id: homework.id, key: teacher.key };
    this.#seen = new Stored(homework.id, "regrades");
  }

  get problem(): string | undefined {
    return this.drafts.problem ?? this.#releaseProblem ?? this.#loadProblem;
  }

  /** Fetches what has changed, and retries unsaved comments. students describes the class's rows. Calls must not overlap. */
  async load(students: string): Promise<void> {
    if (this.drafts.problem) await this.drafts.flush();
    const version = [this.homework.revision, this.homework.due, students].join(), writes = this.#writes;
    if (version === this.#loadedVersion) return;
    try {
      const [listed, reviews] = await Promise.all([roster(this.key), api.reviews(this.teacher, this.key.id)]);
      if (writes !== this.#writes || this.#closed) return;
      this.roster = listed;
      this.#gradedWith = listed.specHash && graderVersion(listed.specHash);
      this.#reviews = { ...reviews };
      this.#loadedVersion = version;
      this.#loadProblem = undefined;
      this.#grade();
    } catch (e) {
      this.#loadProblem = reasonOf(e, Words.failed);
    }
    this.#touch();
  }

  /** A released grade stands. Grading the work again only adds its replays. */
  status(sha256: string, student: string): Status {
    const local = this.#queue?.status(sha256) ?? { state: "waiting" }, released = this.#reviews[student]?.released;
    if (released?.sha256 !== sha256) return local;
    const parts = (released.parts ?? []).map((part, i) => {
      const again = local.state === "graded" ? local.grade.parts[i] : undefined;
      const same = again?.title === part.title && again.passed === part.passed;
      return same && again.replay ? { ...part, replay: again.replay } : part;
    });
    const { points, of, note = "", gradedWith } = released;
    return { state: "graded", grade: { points, of, parts, note, gradedWith } };
  }

  /** The released grades that would be different now, and how many are not yet known. */
  regrades(): { readonly changed: readonly Regrade[]; readonly pending: number } {
    const changed: Regrade[] = [];
    let pending = 0;
    for (const student of this.roster?.students.filter((s) => this.#isOutdated(s)) ?? []) {
      const status = this.#queue?.status(countedHash(student));
      const { points = 0, of = 0, parts = [] } = this.#reviews[student.student]?.released ?? {}, released = { points, of, parts };
      // The device may have caused a cutoff.
      if (status?.state !== "graded" || status.grade.cutOff) pending++;
      else if (differs(released, status.grade)) changed.push({ ...this.#standing(student), released, grade: status.grade });
    }
    return { changed, pending };
  }

  /** Whether the teacher has looked at the regrades that are known now. */
  regradesSeen(): boolean {
    const [gradedWith, count] = (this.#seen.read() ?? "").split(" ");
    return gradedWith === this.#gradedWith && Number(count) >= this.regrades().changed.length;
  }

  markRegradesSeen(): void {
    this.#seen.write(`${this.#gradedWith ?? ""} ${this.regrades().changed.length}`);
    this.#touch();
  }

  /** With the texts that are not saved yet. */
  comments(student: string): readonly Comment[] {
    return this.drafts.of(student).reduce((all, { subject, text }) => withText(all, subject, text), this.#reviews[student]?.comments ?? []);
  }

  label({ student, name }: Student): string {
    return this.labels.get(student) ?? name;
  }

  standings(): Standing[] {
    return (this.roster?.students ?? []).map((student) => this.#standing(student));
  }

  /** Whether a student's grade has failures whose replays this browser has yet to compute. */
  lacksReplays({ student, grade }: Standing): boolean {
    const state = this.#queue?.status(countedHash(student)).state;
    const pending = state === "waiting" || state === "grading";
    return pending && grade?.parts.some((part) => !part.passed) === true;
  }

  findReplays(student: Student): void {
    this.#replaysWanted.add(countedHash(student));
    this.#grade();
  }

  /**
   * Releases the given grades, by default all that is new. The server sends the comments that it has, so they are saved first. It never
   * rejects: see problem.
   */
  async release(chosen?: readonly Standing[]): Promise<void> {
    await this.drafts.flush();
    if (this.drafts.problem) return;
    this.#releaseProblem = undefined;
    try {
      const batches = batchesOf(chosen ?? this.standings().filter(needsRelease));
      for (const scores of batches) await api.release(this.teacher, this.key.id, scores);
    } catch (e) {
      this.#releaseProblem = Say.notReleased(reasonOf(e, Words.actionFailed));
    }
    this.#touch();
  }

  close(): void {
    this.#closed = true;
    this.#queue?.cancel();
  }

  #standing(student: Student): Standing {
    const id = student.student, sha256 = countedHash(student);
    const status = sha256 ? this.status(sha256, id) : undefined;
    const grade = status?.state === "graded" ? status.grade : undefined;
    return { student, grade, comments: this.comments(id), review: this.#reviews[id] };
  }

  #isOutdated(student: Student): boolean {
    const released = currentRelease(student, this.#reviews[student.student]);
    return Boolean(released?.sha256 && this.#gradedWith) && released?.gradedWith !== this.#gradedWith;
  }

  #grade(): void {
    if (!this.roster) return;
    const counted: Submitted[] = [], others: Submitted[] = [];
    for (const student of this.roster.students) {
      const { student: id, onTime, late } = student, sha256 = countedHash(student);
      const needed = !currentRelease(student, this.#reviews[id]) || this.#replaysWanted.has(sha256);
      if (sha256 && (needed || this.#isOutdated(student))) counted.push({ sha256, background: !needed, read: () => read(this.key, id, !onTime) });
      if (onTime && late) others.push({ sha256: late.sha256, read: () => read(this.key, id, true) });
    }
    this.#queue ??= new GradingQueue({ ...this.roster, key: this.key.key }, () => this.#touch());
    this.#queue.set([...counted, ...others]);
  }

  async #storeComment({ student, subject, text }: CommentDraft): Promise<void> {
    const deleted = !this.roster?.students.some((listed) => listed.student === student);
    if (deleted) return;
    await api.comment(this.teacher, this.key.id, student, subject.sha256, text);
    const review = this.#reviews[student];
    this.#reviews[student] = { ...review, comments: withText(review?.comments ?? [], subject, text) };
    this.#writes++;
  }

  #touch(): void {
    this.version++;
    this.changed();
  }
}
