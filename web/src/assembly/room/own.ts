// The rooms that this browser has a pass for. Nobody else can ask for them: the server answers against the secret alone.

import type { Pass } from "../../clients/room-client/model";
import { all, ask, forget } from "../../clients/room-client/passes";

/** What the server says of a room: package server/rooms/wire has it. */
export interface Kept {
  readonly gone?: boolean;
  /** Why it is gone, if the administrator may bring it back. The pass is still needed then. */
  readonly withheld?: string;
  readonly out?: boolean;
  /** Of who asks. */
  readonly name?: string;
  readonly protocol?: string;
  readonly about?: string;
  readonly people?: number;
  readonly here?: number;
  readonly ended?: boolean;
  readonly teaches?: boolean;
  readonly used?: number;
  readonly until?: number;
  /** The path of the page that shows it now. */
  readonly page?: string;
}

export interface Own extends Kept {
  readonly pass: Pass;
}

/** So many are asked for at once. */
const most = 50;

/** What the server says of one room; undefined if it can't be reached. */
export const describe = (pass: Pass): Promise<Kept | undefined> =>
  ask<{ rooms: readonly Kept[] }>("/rooms/kept", { passes: [pass] }).then(({ rooms }) => rooms[0], () => undefined);

/** Those in which one teaches, the last used first. What is gone is forgotten. By default, meetings are left to their class. */
export async function taught(among = all().filter((pass) => !pass.class)): Promise<Own[]> {
  const passes = among.slice(0, most);
  if (!passes.length) return [];
  const { rooms } = await ask<{ rooms: readonly Kept[] }>("/rooms/kept", { passes }), own: Own[] = [];
  for (const [i, room] of rooms.entries()) {
    const pass = passes[i];
    if (pass && room.gone && !room.withheld) forget(pass.code);
    else if (pass && room.teaches) own.push({ ...room, pass });
  }
  return own.sort((a, b) => (b.used ?? 0) - (a.used ?? 0));
}
