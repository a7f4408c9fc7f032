// One meeting's results. They come from its room until it has ended and this has saved them, and from the class after that.

import * as api from "../../clients/class-client/api";
import type { ClassKey, Meeting, MeetingResults, SavedColumn } from "../../clients/class-client/model";
import { reasonOf } from "../results/detail";
import type { Cell } from "../results/model";
import type { RoomSource } from "../results/room/source";
import type { Refusal } from "../../clients/room-client/model";
import { roomResults } from "../../assembly/room/records";
import { Words } from "../../base/words/gradebook";
import { Words as Results } from "../../base/words/results";
import { byStudent, savedColumn, scoresOf, type Scores } from "./saved-columns";

/** One use of a room. source is absent while it opens. */
interface Visit {
  /** The meeting was over before the visit began, so the room has all its answers. Only such a visit saves. */
  readonly ended: boolean;
  source?: RoomSource;
}

export class MeetingRecord {
  /** Why the columns may still change. */
  incomplete: string | undefined;
  /** When its room was last opened, by this browser's clock. */
  visited = 0;
  roomGone = false;
  #scores: Scores | undefined;
  readonly #pollLinks = new Map<number, string>();
  #participants: MeetingResults["participants"] | undefined;
  #loadedVersion = "";
  /** What the room last showed, by participant number. */
  #computed: readonly SavedColumn[] | undefined;
  #visit: Visit | undefined;
  #saveStarted = false;
  #loadProblem: string | undefined;
  #roomProblem: string | undefined;

  constructor(
    private readonly teacher: ClassKey,
    public meeting: Meeting,
    private readonly changed: () => void,
    private readonly saved: () => void,
  ) {}

  /** By student ID. Absent until they are loaded. */
  get columns(): readonly SavedColumn[] | undefined {
    return this.#scores?.columns;
  }

  get headline(): string | undefined {
    return this.#scores?.headline?.text;
  }

  /** The link to the headline's run, once the room has been open. */
  get replay(): string | undefined {
    return this.#pollLinks.get(this.#scores?.headline?.poll ?? 0);
  }

  get problem(): string | undefined {
    return this.#loadProblem ?? this.#roomProblem;
  }

  /** Fetches what has changed. merges describes the roster's merged rows. Calls must not overlap. */
  async load(merges: string): Promise<void> {
    const { id, saved, present } = this.meeting;
    const version = JSON.stringify([saved, present, merges, !saved && this.#visit?.source?.names]);
    if (version === this.#loadedVersion) return;
    try {
      const { columns, participants } = await api.results(this.teacher, id, this.#visit !== undefined);
      this.#participants = { ...this.#participants, ...participants };
      this.#loadedVersion = version;
      this.#loadProblem = undefined;
      if (saved) {
        this.#scores = scoresOf(columns, this.meeting);
        this.#saveStarted = false;
        this.incomplete = undefined;
      }
    } catch (e) {
      this.#loadProblem = reasonOf(e, Results.failed);
    }
    this.#showComputed();
  }

  /** Opens or closes the room. If opening or saving has failed, it tries again. */
  follow(wanted: boolean): void {
    const ended = this.meeting.ended !== undefined;
    if (!wanted || this.#visit?.ended !== ended) this.#leave();
    if (!wanted && this.meeting.saved) this.#roomProblem = undefined;
    if (!wanted || this.roomGone) return;
    if (this.#visit) void this.#save();
    else void this.#enter({ ended });
  }

  /** The room's own cell for a student's answer, which has the replay. It is absent unless the room is open. */
  roomCell(index: number, student: string, projected: boolean): Cell | undefined {
    const column = this.#visit?.source?.columns[index], shown = this.columns?.[index];
    if (!column || column.kind !== shown?.kind) return undefined;
    const inRoom = this.#computed?.[index]?.cells ?? {}, counted = new Map<string, string>();
    for (const [p, id] of Object.entries(this.#participants ?? {})) {
      const cell = inRoom[p], { text, actions = cell?.actions } = shown.cells[id] ?? {};
      if (cell && !counted.has(id) && cell.text === text && cell.actions === actions) counted.set(id, p);
    }
    const cell = column.cell(counted.get(student) ?? "", projected, [...counted.values()]);
    return typeof cell === "string" ? undefined : cell;
  }

  #leave(): void {
    this.#visit?.source?.close();
    this.#visit = undefined;
  }

  /** The source connects as a screen, and the pass isn't stored, so the tab that the teacher teaches in keeps its seat. */
  async #enter(visit: Visit): Promise<void> {
    this.#visit = visit;
    this.visited = Date.now();
    try {
      const { room, code, who, secret } = await api.enter(this.teacher, this.meeting.id);
      const pass = { room, code, who, secret, class: this.teacher.id };
      const [{ RoomSource }, results, { participants }] =
        await Promise.all([import("../results/room/source"), roomResults(pass), api.results(this.teacher, room, true)]);
      if (this.#visit !== visit) return;
      this.#participants = participants;
      this.#roomProblem = undefined;
      visit.source = new RoomSource(pass, results, (settled) => settled && this.#compute(), visit);
    } catch (e) {
      if (this.#visit !== visit) return;
      this.#visit = undefined;
      this.roomGone = (e as Refusal).code === "gone";
      this.#roomProblem = this.roomGone && this.meeting.saved ? Words.noReplays : reasonOf(e, Results.failed);
      this.changed();
    }
  }

  #compute(): void {
    const source = this.#visit?.source;
    if (!source) return;
    this.#computed = source.columns.map((column) => savedColumn(column, source.names));
    if (!this.meeting.saved) this.incomplete = source.incomplete;
    this.#showComputed();
    void this.#save();
  }

  #showComputed(): void {
    const students = this.#participants;
    if (!this.meeting.saved && students) this.#scores = this.#computed && scoresOf(this.#computed.map((column) => byStudent(column, students)), this.meeting);
    const poll = this.#scores?.headline?.poll ?? 0, link = this.#visit?.source?.pollLink(poll);
    if (link) this.#pollLinks.set(poll, link);
    this.changed();
  }

  async #save(): Promise<void> {
    const final = this.#visit?.ended && this.#visit.source?.complete ? this.#computed : undefined;
    if (!final || this.meeting.saved || this.#saveStarted) return;
    this.#saveStarted = true;
    try {
      await api.saveResults(this.teacher, this.meeting.id, final, this.headline ?? "");
      this.#roomProblem = undefined;
      this.saved();
    } catch (e) {
      this.#saveStarted = false;
      this.#roomProblem = reasonOf(e, Results.failed);
      this.changed();
    }
  }
}
