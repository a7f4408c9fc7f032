// Takes a tab out of a meeting that has ended, or that no longer accepts its pass.

import { classPath, type Membership } from "../../clients/class-client/keys";
import { enterMeeting, holderOf } from "../../clients/class-client/meeting";
import type { RoomBase } from "../../clients/room-client/room-base";
import type { Pass } from "../../clients/room-client/model";
import { forget } from "../../clients/room-client/passes";
import { hosting, teaching } from "./tab-marks";

/** A member's class page, at the address that doesn't lead back into the meeting. A lectern has only the desk. */
export function wayOut(me: Membership | undefined): string {
  if (!me) return "/teach";
  return classPath(me.role, me.id) + (me.role === "student" ? "?stay" : "");
}

/** Drops what this tab has under a class's code, which the next meeting will use too. */
export function forgetMeeting(code: string): void {
  forget(code);
  for (const mark of [hosting, teaching]) {
    if (mark.get() === code) mark.set(undefined);
  }
}

export function leaveWhenOver(room: RoomBase, pass: Pass): void {
  const me = holderOf(pass);
  /** Since the connection was last good. */
  let retry: "unused" | "asking" | "used" = "unused";
  const leaveFor = (address: string): void => {
    stop();
    forgetMeeting(room.code);
    location.replace(address);
  };
  const enterAgain = async (): Promise<void> => {
    retry = "asking";
    const live = me && (await enterMeeting(me).catch(() => undefined));
    if (!live) return leaveFor(wayOut(me));
    const isSameSeat = live.pass.room === pass.room && live.pass.who === pass.who;
    if (!isSameSeat) return location.reload();
    retry = "used";
    room.resume();
  };
  /** A line stays the same object until the server answers again. */
  let refused: RoomBase["line"] | undefined;
  const check = (): void => {
    const { line } = room;
    if (line.is === "ended") return leaveFor(me ? classPath(me.role, me.id) : "/teach#ended");
    if (line.is === "well") retry = "unused";
    if (!line.badPass || line === refused) return;
    refused = line;
    if (retry === "unused") void enterAgain();
    else if (retry === "used") leaveFor(wayOut(me));
  };
  const stop = room.watch(check);
  check();
}
