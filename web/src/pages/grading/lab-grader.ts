// Grades a lab's submission, with a part for each check.

import type { LabCheck, LabGrades } from "../../base/bridge/schema";
import { grade } from "../../model/engine/grader";
import { buildDigits, encode } from "../../features/share/link";
import * as Say from "../../base/words/grading";
import { Words } from "../../base/words/grading";
import type { Grade, GradedPart, Grader } from "./model";
import { cutOff, hangSeconds, isBinary } from "./runaway";

const unfinished = (r: LabCheck): boolean => r.status === "pending" || r.status === "running";

function textOf(r: LabCheck, first: LabCheck | undefined): string {
  if (unfinished(r)) return Words.unfinished;
  if (r.status === "skipped") return first?.status === "passed" ? Words.skippedLast : Words.skippedAfterFirst;
  // With suggestions, the line is only a guess.
  return [r.summary, Say.onLine(r.suggestions.length > 0 ? 0 : r.line, r.text)].filter(Boolean).join(" ");
}

function gradeOf({ points, results, stopped }: LabGrades, replays: readonly (string | undefined)[] = []): Grade {
  const parts = results.map((r, i): GradedPart => {
    const passed = r.status === "passed", replay = replays[i];
    return {
      title: r.title, passed, points: passed ? r.worth : 0, of: r.worth, text: textOf(r, results[0]),
      ...(replay && { replay }), ...(r.added && { added: r.added }),
    };
  });
  return { points, of: parts.reduce((sum, part) => sum + part.of, 0), parts, note: stopped && Say.stopped(results.find(unfinished)?.title ?? "", stopped) };
}

/** A link that opens a failing run in the editor, or undefined if it is too long for one. The editor doesn't compare the hash. */
async function replayOf(program: string, { replay, event }: LabCheck): Promise<string | undefined> {
  if (!replay) return undefined;
  const link = { build: __BUILD__.slice(0, buildDigits), scenario: "", branch: "main", event, time: 0, hash: "0".repeat(16), text: program + replay };
  return encode(link).then((fragment) => `/labs/new${fragment}`, () => undefined);
}

export const gradeLab: Grader = async ({ spec }, text, secret, progress, signal) => {
  let last: LabGrades | undefined, program = "";
  const finish = async (g: LabGrades): Promise<Grade> => gradeOf(g, await Promise.all(g.results.map((r) => replayOf(program, r))));
  const report = (g: LabGrades): void => {
    if (g.results.filter(unfinished).length !== last?.results.filter(unfinished).length) progress(gradeOf(g));
    [last, program] = [g, g.program ?? program];
  };
  try {
    if (!isBinary(text)) return await finish(await grade(text, spec, secret, report, signal, { hangSeconds }));
    const { results } = await grade("", spec, secret, () => undefined, signal);
    return { ...gradeOf({ done: true, points: 0, stopped: "", results: results.map((r) => ({ ...r, status: "pending", replay: "" })) }), note: Words.notPlainText };
  } catch (e) {
    signal.throwIfAborted();
    // The first response comes before any of the submission is compiled.
    const during = last?.results.find(unfinished);
    if (!last || !during) throw e;
    return cutOff(await finish(last), during.title, e);
  }
};
