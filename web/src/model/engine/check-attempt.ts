// Checks an attempt at a challenge by replaying it in a fresh simulation, and on hidden seeds if the challenge requires that.

import { own } from "./program";
import type { Session } from "./session";
import type { OnSeeds, Watching } from "./hidden-seeds";

/** Checks the actions up to event k. */
export async function judge(session: Session, k: number, watching: Watching = {}): Promise<OnSeeds> {
  // The workers that share out hidden seeds have only built-in engines, so a site's own module tries all seeds itself.
  for (let start = ` ${k}${session.module === own ? "" : " own"}`; ; start = "") {
    const { verdict, actions, seeds, tried } = await session.ask(`judge ${session.id}${start} events=${session.slice}`);
    if (!verdict) continue;
    const onOwnSeed = { ...verdict, actions };
    if (!seeds || tried === undefined) return onOwnSeed;
    return (await import("./hidden-seeds")).checkHiddenSeeds(onOwnSeed, seeds, tried, watching);
  }
}
