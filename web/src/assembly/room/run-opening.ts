// Builds the request that opens a room on a run: its scenario, start time and speed.

import { editScenario, scenarioOf } from "../../model/engine/program";
import { parseMoment } from "../../model/engine/time";
import type { Session } from "../../model/engine/session";
import { fraction } from "./pace";
import type { Opening } from "../../clients/room-client/passes";
import type { Part, Script } from "../../clients/room-client/ready";
import { checkRunSize } from "./run-size";
import { playingVersion } from "../../clients/room-client/state";

/** Longest real time that a run may take to reach a poll's outcome, in µs. */
const maxPlayTime = 9_000_000;

type RunStart = Pick<Opening, "scenario" | "at" | "num" | "den" | "v" | "auto">;

/**
 * Returns the opening for the run at event k and time t. The rest of its scenario plays in the room. A part of a class plan supplies the
 * name and the time of the outcome, and keeps the future hidden.
 */
export async function openingFor(session: Session, k: number, t: number, speed: number, part?: Part): Promise<{ opening: RunStart; script?: Script }> {
  checkRunSize(session);
  const v = playingVersion, end = part?.until ? parseMoment(part.until)?.t : undefined;
  if (part === undefined) return { opening: { ...(await session.opening(k, t, true)), ...fraction(speed), v, auto: true } };
  // Past the outcome, the run is no longer the plan's. In a part without an outcome, the class decides what happens next.
  if (end === undefined || end <= t) {
    const { scenario, at } = await session.opening(k, t);
    return { opening: { scenario: end === undefined ? renamed(scenario, part) : scenario, at, ...fraction(speed), v } };
  }
  await session.reach(end);
  const { at } = await session.opening(k, t), scenario = renamed((await session.opening(session.run.countAt(end), end)).scenario, part);
  return { opening: { scenario, at, ...fraction(Math.max(speed, (end - t) / maxPlayTime)), v }, script: { scenario, lines: [], until: end } };
}

/** Names a scenario after a part of the class plan, in place of its own title and description, which may tell the outcome. */
const renamed = (text: string, { name }: Part): string =>
  scenarioOf(text) ? editScenario(text, (scenario) => `# ${name}.\n${scenario.replace(/^(?:#.*\n|\n)+/, "")}`) : text;
