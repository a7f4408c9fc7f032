// Refuses a recording that a room can't hold. The server has the same limit, but doesn't read a request of many megabytes.

import { Refused } from "../../model/engine/failures";
import type { Session } from "../../model/engine/session";
import * as Say from "../../base/words/room";

/** In KiB. It mirrors ScenarioMax in server/rooms/wire. */
const scenarioMax = 64;

/** Throws Refused. */
export function checkRunSize({ decl, opened }: Session): void {
  const size = decl.recording ? Math.ceil(new Blob([opened]).size / 1024) : 0;
  if (size > scenarioMax) throw new Refused({ line: 0, text: Say.recordingTooLarge(size, scenarioMax) });
}
