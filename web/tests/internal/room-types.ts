// A test of the room's generated types. It never runs: the compiler fails if a line has a type error, or lacks the one that
// it expects.

import type { RoomClient } from "../../src/clients/room-client/room-client";
import { ofKind, type Append, type Entry, type FromClient, type FromServer } from "../../src/clients/room-client/frames";

export function writing(room: RoomClient, append: Append, again: boolean): unknown[] {
  return [
    room.do("play"),
    room.do("until", { cond: "leader", ...(again ? { again } : {}) }),
    append("seek", { at: [0] }),
    // @ts-expect-error: there is no such kind
    room.do("paly"),
    // @ts-expect-error: there is no such member
    room.do("until", { cond: "leader", agian: true }),
    // @ts-expect-error: nor does a spread hide it
    room.do("until", { cond: "leader", ...(again ? { agian: true } : {}) }),
    // @ts-expect-error: that member belongs to another kind
    append("seek", { at: [0], q: 1 }),
    // @ts-expect-error: this kind has no members
    room.do("play", { at: [0] }),
    // @ts-expect-error: a position is not a number
    room.do("seek", { at: 0 }),
  ];
}

export function reading(entry: Entry, frame: FromServer): unknown[] {
  return [
    ofKind(entry, "ask")?.options satisfies readonly string[] | undefined,
    frame.m === "welcome" && (frame.keep satisfies number),
    // @ts-expect-error: there is no such kind
    entry.is === "aks",
    // @ts-expect-error: not every kind has that member
    entry.options,
    // @ts-expect-error: that member belongs to another kind
    ofKind(entry, "ask")?.counts,
    // @ts-expect-error: there is no such member
    frame.m === "welcome" && frame.keeps,
  ];
}

export const frames: FromClient[] = [
  { m: "vote", q: 1, x: "yes", named: true },
  // @ts-expect-error: there is no such member
  { m: "vote", q: 1, x: "yes", nmaed: true },
  // @ts-expect-error: only the server sends this frame
  { m: "tick", h: 1 },
];
