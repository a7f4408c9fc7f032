// An assignment as a source of the results grid. It has each submission graded in this browser as it arrives.

import { GradingQueue, type Submitted } from "../../grading/queue";
import type { Column, Source } from "../../results/model";
import type { Refusal } from "../../../clients/room-client/model";
import * as Say from "../../../base/words/assign";
import { Words } from "../../../base/words/assign";
import { read, type Roster, type TeacherKey } from "../api";
import { changesOf, columnOf, handedIn, headlineOf } from "./column";
import { keyInAddress, teacherKey } from "./keys";
import { siteAddress, type SiteAddress } from "./links";
import { damagedCount, firstRoster, LiveRoster } from "./roster";
import { studentControls } from "./settings";
import { StatusStrip } from "./status";
import { submissionDetail } from "./submission";

/** On-time work comes first, because it is the grade. */
const submissionsOf = (key: TeacherKey, { students }: Roster): Submitted[] =>
  [false, true].flatMap((late) => students.flatMap((s) => {
    const receipt = late ? s.late : s.onTime;
    return receipt ? [{ sha256: receipt.sha256, read: () => read(key, s.student, late) }] : [];
  }));

/** The queue reports many times a second. Updates are batched for this long, in ms. */
const updateDelay = 100;

class AssignmentSource implements Source {
  names: string[] = [];
  columns: Column[] = [];
  headline: string | undefined;
  incomplete: string | undefined;
  readonly title: string;
  readonly controls: HTMLElement;
  readonly #live: LiveRoster;
  readonly #queue: GradingQueue;
  readonly #strip: StatusStrip;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #damaged = 0;

  constructor(private readonly site: SiteAddress, key: TeacherKey, first: Roster, private readonly changed: () => void) {
    this.title = first.title;
    this.#live = new LiveRoster(key, first, () => this.#rosterChanged());
    this.#queue = new GradingQueue(first, () => (this.#timer ??= setTimeout(() => this.#update(), updateDelay)));
    this.#strip = new StatusStrip(site, this.#live, this.#queue);
    this.controls = this.#strip.element;
    this.#rosterChanged();
  }

  #rosterChanged(): void {
    this.#queue.set(submissionsOf(this.#live.key, this.#live.now));
    const damaged = damagedCount(this.#live.now);
    if (damaged < this.#damaged && !this.#queue.progress.canceled) this.#queue.resume();
    this.#damaged = damaged;
    this.#update();
  }

  #update(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    const { key, now, state } = this.#live, all = handedIn(now, (sha256) => this.#queue.status(sha256)), { graded, total } = this.#queue.progress;
    const failures = all.flatMap((work) => [work.onTime, work.late])
      .flatMap((v) => (v?.status.state === "failed" && !v.receipt.damaged ? [v.status.reason] : []));
    this.names = now.students.map((s) => s.name);
    this.columns = state === "deleted" ? [] : [columnOf(now, all, (work, shownName) => submissionDetail(key, now, work, shownName))];
    this.headline = graded === total ? headlineOf(all) : undefined;
    this.incomplete = graded < total ? Say.incomplete(total - graded, now.title) : state === "offline" || state === "revoked" ? Say.stale(now.title) : undefined;
    this.#strip.update(failures[0], changesOf(all));
    this.changed();
  }

  studentControls(name: string): HTMLElement | undefined {
    const student = this.#live.now.students.find((s) => s.name === name);
    return student && studentControls(this.site, this.#live, student);
  }

  close(): void {
    this.#live.close();
    this.#queue.cancel();
    clearTimeout(this.#timer);
  }
}

/** Rejects with a Refusal if this browser doesn't have the teacher's key, or if the assignment is gone. */
export async function assignmentSource(id: string, changed: () => void): Promise<Source> {
  // Pasting the teacher link into this tab changes only the fragment.
  addEventListener("hashchange", () => keyInAddress(id) && location.reload());
  const linked = keyInAddress(id); // before teacherKey removes it
  const stored = teacherKey(id), noKey: Refusal = { code: "pass", say: Words.noKey };
  if (!stored) throw noKey;
  const [site, [key, first]] = await Promise.all([siteAddress(), firstRoster(stored, linked)]);
  return new AssignmentSource(site, key, first, changed);
}
