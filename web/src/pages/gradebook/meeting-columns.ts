// A meeting in the grid: one column of totals for the term, or a column for each poll, round and challenge.

import { inputValue } from "../assignments/teacher/deadline";
import type { Meeting, SavedCell, SavedColumn } from "../../clients/class-client/model";
import { h } from "../../base/dom/dom";
import { checks, detail, part } from "../results/detail";
import type { Cell, Column } from "../results/model";
import { heading } from "../../base/words/assign";
import * as Say from "../../base/words/gradebook";
import { Words } from "../../base/words/gradebook";
import { Words as Room } from "../../base/words/room-results";
import type { MeetingRecord } from "./meeting-record";
import { totalOf } from "./saved-columns";

export const meetingTitle = ({ topics }: Meeting): string => topics.map((topic) => topic.title).join(", ") || Words.meeting;

export function meetingDay({ started, ended }: Meeting): string {
  if (ended === undefined) return Words.live;
  return new Date(started).toDateString() === new Date().toDateString() ? Words.today : Say.weekday(started);
}

export const answersLink = (meeting: Meeting): HTMLElement =>
  h("a", { href: `#meeting=${encodeURIComponent(meeting.id)}` }, Words.seeAnswers);

const textOf = ({ text, values }: SavedCell, projected: boolean): string =>
  text === (Room.withheld as string) && !projected ? String(values[0] ?? text) : text;

function totalCell(meeting: Meeting, columns: readonly SavedColumn[], student: string, projected: boolean): Cell {
  const { right, of, unchecked } = totalOf(columns, student);
  const scored = of > 0 && !unchecked;
  const text = scored ? Say.total(right, of) : unchecked ? Words.unchecked : Words.came;
  const answers = (): HTMLElement => checks(columns.map(({ kind, cells, blank }) => {
    const cell = cells[student];
    return { verdict: cell?.verdict ?? "none", text: Say.about(kind, cell ? textOf(cell, projected) : blank) };
  }));
  return {
    verdict: unchecked ? "unknown" : "none",
    text,
    ...(scored && { score: { points: right, of, unit: Words.right }, tone: right < of / 2 ? "low" : undefined }),
    values: scored ? [1, right, of] : [1],
    revision: columns.map(({ cells }) => cells[student]?.text).join(),
    detail: (name) => detail(Say.about(meetingDay(meeting), meetingTitle(meeting)), Say.about(name, text), [Words.totalAbout],
      part("", "", answers(), h("p", {}, answersLink(meeting)))),
  };
}

export function totalColumn({ meeting, columns, roomGone }: MeetingRecord): Column {
  const title = meetingTitle(meeting), present = new Set(meeting.present);
  const dated = `${inputValue(meeting.started).replace("T", " ")} ${title}`;
  return {
    id: meeting.id, kind: meetingDay(meeting), title, summary: Say.came(present.size), share: 0,
    headings: [Words.came, Words.right, Words.outOf].map((name) => heading(dated, name)),
    cell(student, projected = false) {
      if (!present.has(student)) return Words.absent;
      return columns || roomGone ? totalCell(meeting, columns ?? [], student, projected) : Words.loading;
    },
  };
}

export function answerColumns(record: MeetingRecord): Column[] {
  const present = new Set(record.meeting.present);
  return (record.columns ?? []).map(({ kind, title, summary, share, headings, blank, cells }, index) => ({
    id: `${record.meeting.id} ${index}`, kind, title, summary, share, headings,
    cell(student, projected = false): Cell | string {
      const saved = cells[student];
      if (!saved && !present.has(student)) return Words.absent;
      const verdict = saved?.verdict ?? "none", text = saved ? textOf(saved, projected) : blank;
      const inRoom = (): Cell | undefined => saved && record.roomCell(index, student, projected);
      return {
        verdict, text, aside: saved?.aside ?? "", tone: saved ? undefined : "pending",
        values: saved?.values.map((value) => value ?? undefined) ?? [],
        // A getter, so that only the open cell searches the participants.
        get revision() {
          return JSON.stringify([summary, inRoom()?.revision]);
        },
        detail: (name) => inRoom()?.detail(name) ?? detail(kind, name, [title, summary], part("", "", checks([{ verdict, text }]))),
      };
    },
  }));
}
