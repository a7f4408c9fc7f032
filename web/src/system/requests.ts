// The requests that only the module for systems answers. See wasm/composed/inspect.go.

import type { Session } from "../engine/session";
import type { Stage } from "../engine/stage";

export interface Count {
  name: string;
  harm: boolean;
  /** Why there is no count, or "". */
  unmeasured: string;
  route: string;
  /** Separated by spaces. */
  ids: string;
}

export interface PartName {
  name: string;
  kind: string;
}

export interface Results {
  confirmed: number;
  open: number;
  p50: number;
  p99: number;
  cost: number;
  counts: Count[];
  parts: PartName[];
}

export interface Step {
  event: number;
  t: number;
  machine: string;
  text: string;
  tone: "" | "fault" | "harm";
  box: string;
  /** The box that a call or a request goes to, or "". */
  to: string;
  /** Whether it is one of the few steps that tell the story. */
  key: boolean;
}

/** The requests that had one bad outcome in one box. See inspect.Blame. */
export interface Blame {
  box: string;
  kind: string;
  count: number;
}

export interface Path {
  id: string;
  outcome: string;
  harmed: boolean;
  /** The number of steps left out of the middle. */
  omitted: number;
  steps: Step[];
}

export const idsOf = ({ ids }: Count): string[] => (ids ? ids.split(" ") : []);

/** The first count of harm that is above zero, or else the requests that are still waiting. */
export const worst = ({ counts }: Pick<Results, "counts">): Count | undefined => counts.find((c) => c.ids && (c.harm || c.name === "waiting"));

export const resultsAt = (session: Session, k: number): Promise<Results> => session.ask(`results ${session.id} ${k}`);

/** Repeats a request while the engine replays the run for it. Returns undefined if the response is no longer wanted. */
async function replayed<T>(session: Session, request: string, body: string, wanted: () => boolean): Promise<T | undefined> {
  while (wanted()) {
    const response = await session.ask<T & { more?: boolean }>(request, body);
    if (!response.more) return wanted() ? response : undefined;
  }
  return undefined;
}

export const pathOf = (session: Session, k: number, id: string, wanted: () => boolean): Promise<Path | undefined> => replayed(session, `follow ${session.id} ${k}`, id, wanted);

export async function blameOf(session: Session, k: number, wanted: () => boolean): Promise<Blame[] | undefined> {
  return (await replayed<{ blame: Blame[] }>(session, `blame ${session.id} ${k}`, "", wanted))?.blame;
}

export async function stageOf(session: Session, k: number, part: string, wanted: () => boolean): Promise<Stage | undefined> {
  return (await replayed<{ stage: Stage }>(session, `part ${session.id} ${k}`, part, wanted))?.stage;
}
