// Leads a class from its tables back to the class plan that brought it there.

import type { Done } from "../../room/model";
import { hasTables } from "../../room/page-path";
import { handOn, readyAt, readyFor, referralAt } from "../../room/ready";
import * as Class from "../../words/class";
import { Words } from "../../words/tables";
import type { TableRoom } from "./client";

/** Returns the plan's next step, or undefined if the room has no plan. Everyone follows the room back to its last run. */
export function nextStep(room: TableRoom): { label: string; run: () => Done } | undefined {
  const was = readyFor(room.code), { plan = [], part = 0 } = was, last = room.parts.findLast((p) => !hasTables(p.page));
  if (!last || !plan.length) return undefined;
  // Only the room's own page can start a run, so a part that has one begins there.
  const to = plan[part + 1], direct = to && !to.run && !to.roles ? to : undefined;
  const run = async (): Done => {
    if (direct) handOn(room.code, readyAt(plan, part + 1));
    const refused = (direct && (await room.do("refer", { ...referralAt(direct.name, direct.right === undefined ? direct.page : "") }))) ?? (await room.do("show", { b: last.branch }));
    if (refused) handOn(room.code, was);
    return refused;
  };
  return { label: direct ? Class.nextPart(direct.name) : Words.backToPlan, run };
}
