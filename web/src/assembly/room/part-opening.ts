// Builds the request that moves a room to a part of its class plan. It needs no figure, so any page can take the plan's next step.

import { Session } from "../../model/engine/session";
import { scenario } from "../../model/engine/site-scenario";
import { parseMoment } from "../../model/engine/time";
import { speedOf } from "../../model/playback/player";
import { Words } from "../../base/words/class";
import type { Opening } from "../../clients/room-client/passes";
import type { Part, Script } from "../../clients/room-client/ready";
import { openingFor } from "./run-opening";
import { tablesOpening } from "./tables-opening";

export interface PartOpening {
  readonly opening: Pick<Opening, "scenario" | "at" | "num" | "den" | "v" | "auto">;
  readonly script?: Script;
  /** The path of the page for it. A protocol's sandbox has incidents and settings, and says nothing about how this run ends. */
  readonly page: string;
}

/** Brings a session to the part's run, and returns the event and time at which the part starts. */
async function startOf(session: Session, { at = "", branch, challenge }: Part): Promise<{ k: number; t: number }> {
  if (challenge?.rules) {
    const k = await session.challenge(challenge.rules.join("\n"));
    const from = challenge.rules.map((rule) => /^from\s+(\S+)/.exec(rule)?.[1]).find(Boolean);
    return { k, t: parseMoment(from ?? "")?.t ?? session.run.timeOf(k) };
  }
  if (branch) {
    await session.reachScriptEnd();
    await session.switchTo(branch);
  }
  const t = Math.max(parseMoment(at)?.t ?? 0, session.run.timeOf(session.first));
  await session.reach(t);
  return { k: session.run.countAt(t), t };
}

/** Computes the part's run in a session of its own. */
export async function partOpening(engine: Session["engine"], part: Part): Promise<PartOpening> {
  if (part.roles) return { opening: tablesOpening(part.roles, part.name, true), page: `/roles/${part.roles}` };
  const start = await scenario(part.run ?? "");
  if (!start?.module) throw new Error(Words.noRun);
  const session = new Session(engine, start.module as Session["module"], () => undefined, () => undefined);
  try {
    await session.open(start.text);
    const { k, t } = await startOf(session, part);
    const page = `/play/${session.decl.sandbox ? session.decl.name : part.run}`;
    return { ...(await openingFor(session, k, t, speedOf(session.decl), part)), page };
  } finally {
    session.close();
  }
}
