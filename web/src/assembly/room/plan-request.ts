// The request that takes a room to a part of its plan, together with the place in the plan that goes with it.

import { Words } from "../../base/words/room";
import { nickname, openKey } from "../../clients/room-client/nickname";
import { partOpening } from "./part-opening";
import type { Opening } from "../../clients/room-client/passes";
import type { Part, Ready } from "../../clients/room-client/ready";
import { classTables, visitPrefix } from "../../clients/room-client/state";

interface PlanRequest {
  readonly request: Opening & { readonly page: string };
  readonly place: Ready;
}

/** ready keeps its visit if it has one. Otherwise this begins a new visit, to which no earlier poll belongs. */
export async function planRequest(engine: Parameters<typeof partOpening>[0], part: Part, ready: Ready): Promise<PlanRequest> {
  const { opening, script, page } = await partOpening(engine, part);
  const visit = ready.visit ?? visitPrefix + Math.random().toString(36).slice(2);
  const view = [...(part.roles ? [classTables] : (part.view ?? [])), visit];
  const lesson = /^lesson\/([^/]+)\//.exec(part.run ?? "")?.[1] ?? "";
  return {
    request: { ...opening, page, view, lesson, name: nickname.kept || Words.teacher, rules: ["adopt", "freeze"], key: openKey.kept },
    place: { ...ready, visit, script },
  };
}
