// A class as the source of the results grid: the whole term, or one meeting's answers.

import type { JoinRequests } from "../../assembly/class-ui/requests";
import { h } from "../../base/dom/dom";
import type { Column, Source } from "../results/model";
import { Words as Assign } from "../../base/words/assign";
import * as Say from "../../base/words/gradebook";
import { Words } from "../../base/words/gradebook";
import { labelsOf } from "./labels";
import { HomeworkActions } from "./homework-actions";
import { HomeworkColumn, type HomeworkSummary } from "./homework-column";
import type { HomeworkRecord } from "./homework-record";
import { answerColumns, answersLink, meetingTitle, totalColumn } from "./meeting-columns";
import type { MeetingRecord } from "./meeting-record";
import { signOut } from "./settings";
import { studentControls } from "./student-controls";
import type { Term } from "./term";

const about = (subject: string, text: string | undefined): string[] => (text ? [Say.about(subject, text)] : []);

export class ClassSource implements Source {
  names: readonly string[] = [];
  labels: ReadonlyMap<string, string> = new Map();
  columns: readonly Column[] = [];
  title = "";
  headline: string | undefined;
  replay: string | undefined;
  incomplete: string | undefined;
  /** Sentences to show above the grid. */
  problems: readonly string[] = [];
  readonly #links = new WeakMap<MeetingRecord, HTMLElement>();
  readonly #homework = new WeakMap<HomeworkRecord, { readonly column: HomeworkColumn; readonly actions: HomeworkActions }>();

  constructor(private readonly term: Term, private readonly requests: JoinRequests, private readonly namesHidden: () => boolean) {}

  update(): void {
    const { overview, viewed, refusal } = this.term;
    const meetings = viewed ? [viewed] : this.term.meetings;
    const homework = viewed ? [] : this.term.homework.map((record) => this.#summarize(record));
    this.labels = labelsOf(overview.students);
    this.names = [...this.labels.keys()];
    this.title = viewed ? Say.about(overview.name, meetingTitle(viewed.meeting)) : overview.name;
    this.columns = viewed ? answerColumns(viewed) : [
      ...meetings.map((record) => this.#total(record)),
      ...homework.map(({ column }) => column),
    ];

    const headlines = [
      ...homework.flatMap(({ column, headline }) => about(column.title, headline)),
      ...meetings.slice(-1).flatMap(({ meeting, headline }) => (headline ? [Say.lastMeeting(meetingTitle(meeting), headline)] : [])),
    ];
    this.headline = viewed ? viewed.headline : headlines.at(-1);
    this.replay = meetings.at(-1)?.replay;

    const offline = refusal ? [Assign.offline] : [];
    const unfinished = (record: MeetingRecord): string[] => about(meetingTitle(record.meeting), record.incomplete);
    this.problems = refusal ? offline : [
      ...(overview.damage ?? []),
      ...meetings.flatMap(({ meeting, problem }) => about(meetingTitle(meeting), problem)),
      ...meetings.filter(({ meeting }) => meeting.ended !== undefined).flatMap(unfinished),
      ...homework.flatMap(({ column, problem }) => about(column.title, problem)),
    ];
    this.incomplete = [
      ...offline,
      ...meetings.filter(({ columns, roomGone }) => !columns && !roomGone).map(({ meeting }) => Say.stillLoading(meetingTitle(meeting))),
      ...meetings.flatMap(unfinished),
      ...homework.flatMap(({ incomplete }) => incomplete ?? []),
    ].join(" ") || undefined;
  }

  studentControls(id: string): HTMLElement | undefined {
    if (this.namesHidden()) return h("p", {}, Words.showNamesFirst);
    const student = this.term.overview.students.find((s) => s.student === id);
    return student && studentControls(this.term, this.requests, student);
  }

  studentRevision(id: string): string {
    return JSON.stringify(this.term.overview.students.find((s) => s.student === id));
  }

  close(): void {
    this.term.close();
  }

  #total(record: MeetingRecord): Column {
    const actions = this.#links.get(record) ?? h("div", { class: "ql-column-actions" }, answersLink(record.meeting));
    this.#links.set(record, actions);
    return { ...totalColumn(record), actions };
  }

  /** A class that was made for one assignment goes with it. */
  async #homeworkDeleted(): Promise<void> {
    await this.term.refresh();
    if (this.term.refusal?.code === "gone") await signOut(this.term);
  }

  #summarize(record: HomeworkRecord): HomeworkSummary {
    const view = this.#homework.get(record) ?? {
      column: new HomeworkColumn(record),
      actions: new HomeworkActions(record, () => this.term.refresh(), this.namesHidden, () => this.#homeworkDeleted()),
    };
    this.#homework.set(record, view);
    const past = record.homework.due < this.term.overview.now, summary = view.column.summary(past);
    view.actions.update(summary.releasable, summary.regraded, past);
    return { ...summary, column: { ...summary.column, actions: view.actions.element } };
  }
}
