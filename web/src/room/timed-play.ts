// Plays a stretch of a room's run whose future is hidden, so that no story can pace it or end it.

import type { Done } from "./model";
import { fraction } from "./pace";
import type { PacerHost } from "./pacer";

/** The longest real time that a stretch plays for, in µs. */
const maxPlayTime = 12_000_000;

/** Plays for `limit` µs of simulated time, or up to a violation before that. */
export async function playFor(room: Pick<PacerHost, "state" | "do">, limit: number): Done {
  if (limit <= 0) return undefined;
  const { num, den } = room.state, speed = limit / maxPlayTime;
  const refused = await room.do("until", { cond: "violated", limit });
  if (refused !== undefined || speed <= num / den) return refused;
  return room.do("speed", fraction(speed));
}
