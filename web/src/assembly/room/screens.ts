// Which screen a browser shows, by its role in the room and the kind of page that the room is on.

import type { RoomBase } from "../../clients/room-client/room-base";

/** A visitor reads a room that has ended. */
export type Role = "teacher" | "student" | "projector" | "visitor";

/** Teachers watch the tables of a class. Among friends, the host plays too. */
export type PageKind = "run" | "classTables" | "friendsTables";

export interface ScreenChoice {
  /** What fills the page: the run, the board of all tables, or one player's seat. */
  readonly main: "run" | "board" | "seat";
  /** What the room adds: the Class drawer, a student's tasks, the projector's poll, or the ways to keep an ended run. */
  readonly controls: "class" | "tasks" | "projected" | "ended";
}

export const screens: Readonly<Record<PageKind, Readonly<Record<Role, ScreenChoice>>>> = {
  run: {
    teacher: { main: "run", controls: "class" },
    student: { main: "run", controls: "tasks" },
    projector: { main: "run", controls: "projected" },
    visitor: { main: "run", controls: "ended" },
  },
  classTables: {
    teacher: { main: "board", controls: "class" },
    student: { main: "seat", controls: "tasks" },
    projector: { main: "board", controls: "projected" },
    visitor: { main: "seat", controls: "ended" },
  },
  friendsTables: {
    teacher: { main: "seat", controls: "class" },
    student: { main: "seat", controls: "tasks" },
    projector: { main: "board", controls: "projected" },
    visitor: { main: "seat", controls: "ended" },
  },
};

/**
 * Returns undefined until the log has this participant. projects: whether the page was opened as a projector. was: the role so far,
 * because a teacher keeps the drawer when the room ends, to save the session.
 */
export function roleOf({ me, may, line, people }: RoomBase, projects: boolean, was?: Role): Role | undefined {
  const ended = line.is === "ended";
  if (projects) return "projector";
  if (me === 0) return ended ? "visitor" : undefined;
  if (!people[me - 1]) return undefined;
  if (ended) return was === "teacher" ? was : "visitor";
  return may.teach ? "teacher" : "student";
}
