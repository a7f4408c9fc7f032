// Asks the grader of lessons, protocols/play/answerkey. It runs in the pool's workers, and returns each attempt at a challenge to be replayed.

import type { ReplayResult } from "../../base/bridge/schema";
import { replay } from "./lesson-replay";
import type { Grader } from "./model";

export const gradeLesson: Grader = async ({ spec }, submission, _secret, progress, signal) => {
  const { lessonPool } = (await import(__POOL_URL__)) as typeof import("../../model/engine/pool");
  let replays: readonly ReplayResult[] = [];
  for (;;) {
    const { grade, pending } = await lessonPool.ask(`score\n${JSON.stringify({ spec, submission, replays })}`, signal);
    // The first report tells the queue that a figure's module has loaded.
    if (replays.length > 0) progress(grade);
    if (!pending) return grade;
    replays = [...(pending.earlier ?? []), await replay(pending, signal)];
  }
};
