// The requests that only the module for systems answers.

import { askIn, type Ask } from "../../base/bridge/ask";
import type { BoxBlame, OutcomeCount, RequestPath, Stage, SystemRequests, SystemResults, Unfinished } from "../../base/bridge/schema";
import type { Session } from "../../model/engine/session";

export const idsOf = ({ ids }: OutcomeCount): string[] => (ids ? ids.split(" ") : []);

/** The first count of harm that is above zero, or else the requests that are still waiting. */
export const worst = ({ counts }: Pick<SystemResults, "counts">): OutcomeCount | undefined => counts.find((c) => c.ids && (c.harm || c.name === "waiting"));

const ask = ({ engine, module }: Session): Ask<SystemRequests> => askIn(engine, module);

export const resultsAt = (session: Session, k: number): Promise<SystemResults> => ask(session)(`results ${session.id} ${k}\n`);

/** Repeats a request while the engine replays the run for it. Returns undefined if the response is no longer wanted. */
async function replayed<T extends object>(send: () => Promise<T | Unfinished>, wanted: () => boolean): Promise<T | undefined> {
  while (wanted()) {
    const response = await send();
    if (!("more" in response)) return wanted() ? response : undefined;
  }
  return undefined;
}

export function pathOf(session: Session, k: number, id: string, wanted: () => boolean): Promise<RequestPath | undefined> {
  return replayed(() => ask(session)(`follow ${session.id} ${k}\n${id}`), wanted);
}

export async function blameOf(session: Session, k: number, wanted: () => boolean): Promise<BoxBlame[] | undefined> {
  return (await replayed(() => ask(session)(`blame ${session.id} ${k}\n`), wanted))?.blame;
}

export async function stageOf(session: Session, k: number, part: string, wanted: () => boolean): Promise<Stage | undefined> {
  return (await replayed(() => ask(session)(`part ${session.id} ${k}\n${part}`), wanted))?.stage;
}
