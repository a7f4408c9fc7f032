// Finds when a run comes to rest after a statement.

import type { Decl } from "../../base/bridge/schema";
import type { Session } from "./session";

/** A run that never rests is followed for at most this many horizons. */
const maxHorizons = 3;
/** The pause after the last event, in message latencies. It keeps statements in order when a rerun's messages take longer. */
const slackFlights = 6;

/** How long a statement's effects can take to appear, in µs. */
export const horizonOf = (decl: Decl): number => Math.max(decl.sandbox?.settle ?? 0, 2_000_000);

/**
 * Returns the time by which everything that was in progress at time from has finished. That includes timeouts that change nothing, such as
 * a blocked statement's deadlock check: on a real server they too expire before a person has typed the next statement.
 */
export async function restTime(session: Session, from: number): Promise<number> {
  const horizon = horizonOf(session.decl), { run } = session;
  let last = from;
  for (let i = 0, since = -Infinity; i < maxHorizons && last > since; i++) {
    since = last;
    const limit = Math.min(since + horizon, session.deadline ?? Infinity);
    await session.reach(limit);
    last = Math.max(since, run.timeOf(run.countAt(limit)));
  }
  const rest = Math.min(last + Math.ceil(slackFlights * run.usualFlight), session.deadline ?? Infinity);
  await session.reach(rest);
  return Math.min(rest, session.now);
}
