// Refuses a recording that a room can't hold. The server has the same limit, but doesn't read a request of many megabytes.

import { scenarioMax } from "../../base/bridge/room-rules";
import { Refused } from "../../model/engine/failures";
import type { Session } from "../../model/engine/session";
import * as Say from "../../base/words/room";

const maxKiB = scenarioMax / 1024;

/** Throws Refused. */
export function checkRunSize({ decl, opened }: Session): void {
  const size = decl.recording ? Math.ceil(new Blob([opened]).size / 1024) : 0;
  if (size > maxKiB) throw new Refused({ line: 0, text: Say.recordingTooLarge(size, maxKiB) });
}
