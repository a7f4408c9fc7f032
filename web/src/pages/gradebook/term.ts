// Everything that the gradebook knows about a class. One request tells it which meetings and homework to fetch again.

import * as api from "../../clients/class-client/api";
import type { ClassKey, Overview } from "../../clients/class-client/model";
import { forgetGrades } from "../grading/cache";
import { Turns } from "../grading/turns";
import type { Refusal } from "../../clients/room-client/model";
import { HomeworkRecord } from "./homework-record";
import { labelsOf } from "./labels";
import { MeetingRecord } from "./meeting-record";

const loadsAtOnce = 3;
/** How long an ended meeting gets to be judged and saved before the next one has a turn, in ms. */
const saveTurn = 120_000;

const withoutClock = (overview: Overview): string => JSON.stringify({ ...overview, now: 0, deletesMax: 0 });

export class Term {
  meetings: readonly MeetingRecord[] = [];
  homework: readonly HomeworkRecord[] = [];
  /** Why the last refresh failed. */
  refusal: Refusal | undefined;
  #viewedId = "";
  /** Each open room costs two engines, so ended meetings are saved one at a time. */
  #saving: MeetingRecord | undefined;
  /** Refreshes run one at a time, so that a slow one can't undo the teacher's change. */
  #refreshing = Promise.resolve();

  constructor(readonly teacher: ClassKey, public overview: Overview, private readonly changed: () => void) {}

  /** The meeting whose answers are shown. */
  get viewed(): MeetingRecord | undefined {
    return this.meetings.find(({ meeting }) => meeting.id === this.#viewedId);
  }

  view(meeting: string): void {
    this.#viewedId = meeting;
    this.#followRooms();
  }

  /** Loads what the first overview lists. */
  open(): Promise<void> {
    this.#refreshing = this.#load();
    return this.#refreshing;
  }

  /** It never rejects: see refusal. */
  refresh(): Promise<void> {
    this.#refreshing = this.#refreshing.then(() => this.#fetch());
    return this.#refreshing;
  }

  close(): void {
    for (const record of this.meetings) record.follow(false);
    for (const record of this.homework) record.close();
  }

  async #fetch(): Promise<void> {
    const before = this.#look();
    try {
      this.overview = await api.overview(this.teacher);
      this.refusal = undefined;
    } catch (e) {
      this.refusal = e as Refusal;
    }
    if (this.#look() !== before) this.changed();
    if (!this.refusal) await this.#load();
  }

  #look(): string {
    const { homework, now } = this.overview;
    return [withoutClock(this.overview), this.refusal?.code, homework.filter(({ due }) => due < now).length].join();
  }

  async #load(): Promise<void> {
    this.#listMeetings();
    this.#listHomework();
    this.#followRooms();
    const { students } = this.overview, turns = new Turns(() => loadsAtOnce);
    const rows = JSON.stringify(students), merges = JSON.stringify(students.filter(({ merged }) => merged?.length));
    await Promise.all([
      ...this.homework.map((record) => turns.take(false, () => record.load(rows))),
      ...[...this.meetings].reverse().map((record) => turns.take(false, () => record.load(merges))),
    ]);
  }

  #listMeetings(): void {
    const earlier = new Map(this.meetings.map((record) => [record.meeting.id, record]));
    this.meetings = this.overview.meetings.map((meeting) => {
      const record = earlier.get(meeting.id) ?? new MeetingRecord(this.teacher, meeting, this.changed, () => void this.refresh());
      record.meeting = meeting;
      earlier.delete(meeting.id);
      return record;
    });
    for (const dropped of earlier.values()) dropped.follow(false);
  }

  #listHomework(): void {
    const earlier = new Map(this.homework.map((record) => [record.homework.id, record])), labels = labelsOf(this.overview.students);
    this.homework = this.overview.homework.map((homework) => {
      const record = earlier.get(homework.id) ?? new HomeworkRecord(this.teacher, homework, this.changed);
      record.homework = homework;
      record.now = this.overview.now;
      record.labels = labels;
      earlier.delete(homework.id);
      return record;
    });
    for (const [id, deleted] of earlier) {
      deleted.close();
      void forgetGrades(id);
    }
  }

  #followRooms(): void {
    const unsaved = this.meetings.filter(({ meeting, roomGone }) => meeting.ended !== undefined && !meeting.saved && !roomGone);
    const current = unsaved.find((record) => record === this.#saving && !record.problem);
    const inTime = current !== undefined && Date.now() - current.visited < saveTurn;
    this.#saving = inTime ? current : unsaved.reverse().sort((a, b) => a.visited - b.visited)[0];
    for (const record of this.meetings) {
      const { id, ended } = record.meeting;
      record.follow(ended === undefined || id === this.#viewedId || record === this.#saving);
    }
  }
}
