// The easiest way to try an invitation is to open it in another tab. That tab becomes a guest, instead of taking the first one's seat.
// It relies on Web Locks, which plain HTTP has only on localhost.

import type { Pass, Room } from "../../clients/room-client/model";
import { seated } from "./tab-marks";

const lockName = ({ who }: Pass): string => `ql-seat-${who}`;

/** Holds a lock while this tab is in a room of equals. In a class, a browser has one seat, and so one vote. */
export function holdSeat(room: Pick<Room, "watch" | "usual" | "open" | "may" | "line">, pass: Pass): void {
  let held: Promise<() => void> | undefined;
  seated.set(pass.who);
  if (!("locks" in navigator)) return;
  room.watch(() => {
    const holds = room.usual?.drive && room.open && room.may.drive && room.line.is !== "elsewhere";
    if (holds) held ??= new Promise((got) => void navigator.locks.request(lockName(pass), () => new Promise<void>((release) => got(release))));
    else held = void held?.then((release) => release());
  });
}

/** Whether another tab of this browser is using a pass. After a reload, the lock may still be that of this tab's previous page. */
export async function isSeatTaken(pass: Pass): Promise<boolean> {
  if (!("locks" in navigator) || seated.take() === pass.who) return false;
  return (await navigator.locks.query()).held?.some((lock) => lock.name === lockName(pass)) ?? false;
}
