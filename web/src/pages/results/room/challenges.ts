// A column for each challenge. A student's claim to have solved it counts only once this browser has replayed the attempt.

import { h } from "../../../base/dom/dom";
import type { AttemptResult } from "../../../assembly/room/records";
import { goal as goalText } from "../../../base/words/player";
import * as Say from "../../../base/words/room-results";
import { Words } from "../../../base/words/room-results";
import { buttons, detail, later, part, replayLink, steps } from "../detail";
import type { Cell } from "../model";
import { missing, type RoomColumn, type Section, type Students } from "./columns";
import type { Occasion } from "./history";

export interface Challenge {
  readonly c: number;
  readonly goal: string;
  /** The goal as a sentence, if a class plan supplied one. */
  readonly task?: string;
  readonly occasion: Occasion;
}

export interface Attempts {
  readonly all: readonly AttemptResult[];
  /** Whether a claimed solution is one, or undefined if it isn't checked yet. */
  holds(attempt: AttemptResult): boolean | undefined;
  /** Its actions, one per line. */
  text(attempt: AttemptResult): Promise<string>;
  link(attempt: AttemptResult, text: string): Promise<string>;
}

interface Outcome {
  readonly verdict: Cell["verdict"];
  readonly text: string;
  readonly about: string;
}

function outcomeOf(attempt: AttemptResult, attempts: Attempts): Outcome {
  if (!attempt.goal) return { verdict: "wrong", text: Words.notYet, about: Words.notYetAbout };
  const holds = attempts.holds(attempt);
  if (holds === undefined) return { verdict: "unknown", text: Words.unchecked, about: Words.uncheckedAbout };
  return holds ? { verdict: "right", text: Words.solved, about: Words.solvedAbout } : { verdict: "wrong", text: Words.notSolved, about: Words.notSolvedAbout };
}

async function actionsOf(attempt: AttemptResult, attempts: Attempts): Promise<HTMLElement> {
  const text = await attempts.text(attempt), lines = text.split("\n").filter(Boolean);
  return part(Words.actions, "", lines.length ? steps(lines) : h("p", {}, Words.noActions),
    later(attempts.link(attempt, text).then((href) => buttons(replayLink(Words.replayAttempt, href)))));
}

function challengeColumn({ c, goal, task, occasion }: Challenge, students: Students, attempts: Attempts): RoomColumn & { readonly solved: number; readonly unchecked: number } {
  const byStudent = new Map(attempts.all.filter((a) => a.c === c).map((a) => [a.p, a])), kind = Say.challenge(c), title = task || Say.goal(goalText({}, goal));
  const verdicts = [...students.values()].flatMap((p) => byStudent.get(p) ?? []).map((a) => outcomeOf(a, attempts).verdict);
  const solved = verdicts.filter((v) => v === "right").length;
  return {
    id: `challenge ${c}`, n: occasion.n, kind, title, summary: Say.solvedBy(solved, students.size), share: solved / students.size,
    counts: true, blank: Words.noAttempt,
    solved, unchecked: verdicts.filter((v) => v === "unknown").length,
    headings: Say.challengeHeadings(c, task || goal),
    cell(name) {
      const p = students.get(name), attempt = byStudent.get(p ?? 0);
      if (!attempt) return missing(occasion, p, Words.noAttempt);
      const { verdict, text, about } = outcomeOf(attempt, attempts);
      return {
        verdict, text, aside: (verdict === "wrong" ? Say.tries : Say.onTry)(attempt.tries), revision: attempt.digest ?? "",
        values: [verdict === "unknown" ? undefined : Number(verdict === "right"), attempt.tries],
        detail: (shown) => detail(kind, Say.heading(shown, text), [title, about], later(actionsOf(attempt, attempts))),
      };
    },
  };
}

export function challengeSection(challenges: readonly Challenge[], students: Students, attempts: Attempts): Section {
  const columns = challenges.map((challenge) => challengeColumn(challenge, students, attempts)), last = columns.at(-1);
  const unchecked = columns.reduce((sum, column) => sum + column.unchecked, 0);
  return {
    columns,
    headline: last && students.size > 0 ? Say.solvedHeadline(columns.length, last.solved, students.size) : undefined,
    incomplete: unchecked ? Say.attemptsUnchecked(unchecked) : undefined,
  };
}
