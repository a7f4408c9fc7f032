// Grades a design. As in quorumlab grade, its one point is for passing every run: the number of runs depends on the design.

import type { ExerciseResult, ExerciseTarget } from "../../base/bridge/schema";
import type { Refused } from "../../model/engine/failures";
import { askerOf } from "./exercise";
import * as Say from "../../base/words/grading";
import { Words } from "../../base/words/grading";
import type { Grade, GradedPart, Grader } from "./model";
import { cutOff, hangSeconds, isBinary } from "./runaway";

function partOf(title: string, { passed, stopped, figures, causes, text }: ExerciseResult, targets: readonly ExerciseTarget[]): GradedPart {
  if (passed) return { title, passed, points: 0, of: 0, text: "" };
  const missed = figures.filter((f) => !f.met).map((f) => Say.missed(targets[f.target]?.title ?? "", f.got, targets[f.target]?.bound ?? ""));
  return { title, passed, points: 0, of: 0, text: [...(stopped ? [stopped] : missed), ...causes].join(" "), replay: `/design#${new URLSearchParams({ text })}` };
}

function gradeOf(runs: readonly GradedPart[], passed: boolean, text: string, note = ""): Grade {
  const points = Number(passed);
  return { points, of: 1, parts: [...runs, { title: Words.design, passed, points, of: 1, text }], note };
}

export const gradeDesign: Grader = async ({ work, spec }, text, secret, progress, signal) => {
  if (isBinary(text)) return gradeOf([], false, Words.unfinished, Words.notPlainText);
  const { systemPoolOf } = (await import(__POOL_URL__)) as typeof import("../../model/engine/pool");
  signal.throwIfAborted();
  const worker = systemPoolOf(text).keep(hangSeconds), abort = (): void => worker.end();
  const ask = askerOf(worker.ask, work.slice(work.indexOf("/") + 1), { spec, secret });
  const parts: GradedPart[] = [], soFar = (): Grade => gradeOf(parts, false, Words.unfinished);
  /** The part being graded. Before there is one, the submission can't be at fault. */
  let during: string | undefined;
  signal.addEventListener("abort", abort);
  try {
    const { targets } = await ask("", "");
    during = Words.design;
    progress(soFar());
    const { runs, notes } = await ask("runs", text);
    for (const [i, title] of runs.entries()) {
      during = title;
      parts.push(partOf(title, await ask(`run ${i}`, text), targets));
      progress(soFar());
    }
    const passed = parts.filter((part) => part.passed).length;
    return gradeOf(parts, passed === runs.length, [Say.runsPassed(passed, runs.length), ...notes].join(" "));
  } catch (e) {
    signal.throwIfAborted();
    if (during === undefined) throw e;
    const { refused, line = 0, message = "" } = e as Partial<Refused>, why = Say.onLine(line, message.split("\n")[0] ?? "");
    return refused && during === Words.design ? gradeOf([], false, why, Say.badDesign(why)) : cutOff(soFar(), during, e);
  } finally {
    signal.removeEventListener("abort", abort);
    worker.end();
  }
};
