// A column for each challenge. A student's claim to have solved it counts only once this browser has replayed the attempt.

import { best } from "../../../base/attempts";
import { h } from "../../../base/dom/dom";
import type { AttemptResult } from "../../../assembly/room/records";
import { attemptsOf, type ReportedAttempt } from "../../../clients/room-client/reported-attempts";
import { goal as goalText } from "../../../base/words/player";
import * as Say from "../../../base/words/room-results";
import { Words } from "../../../base/words/room-results";
import { buttons, detail, later, part, replayLink, steps } from "../detail";
import type { Claim } from "./claims";
import { missing, scored, type RoomColumn, type Section, type Students } from "./columns";
import type { Occasion } from "./history";
import { countedCells } from "./scores";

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
  holds(claim: Claim): boolean | undefined;
  /** Its actions, one per line. */
  text(claim: Claim): Promise<string>;
  link(c: number, text: string): Promise<string>;
}

function wordsFor({ outcome, claimed }: ReportedAttempt): { readonly text: string; readonly about: string } {
  if (outcome === "right") return { text: Words.solved, about: Words.solvedAbout };
  if (outcome === "unknown") return { text: Words.unchecked, about: Words.uncheckedAbout };
  return claimed ? { text: Words.notSolved, about: Words.notSolvedAbout } : { text: Words.notYet, about: Words.notYetAbout };
}

async function actionsOf(attempt: Claim, attempts: Attempts): Promise<HTMLElement> {
  const text = await attempts.text(attempt), lines = text.split("\n").filter(Boolean);
  return part(Words.actions, "", lines.length ? steps(lines) : h("p", {}, Words.noActions),
    later(attempts.link(attempt.c, text).then((href) => buttons(replayLink(Words.replayAttempt, href)))));
}

function challengeColumn({ c, goal, task, occasion }: Challenge, students: Students, attempts: Attempts): RoomColumn {
  const byStudent = new Map(attempts.all.filter((a) => a.c === c).map((a) => [a.p, a])), kind = Say.challenge(c), title = task || Say.goal(goalText({}, goal));
  return scored({
    id: `challenge ${c}`, n: occasion.n, kind, title, counts: true, blank: Words.noAttempt,
    headings: Say.challengeHeadings(c, task || goal),
    cell(name) {
      const p = students.get(name) ?? 0, reported = byStudent.get(p);
      const attempt = reported && best(attemptsOf(reported, (digest) => attempts.holds({ c, p, digest })));
      if (!attempt) return missing(occasion, p, Words.noAttempt);
      const { outcome: verdict, actions, digest } = attempt, { text, about } = wordsFor(attempt);
      return {
        verdict, text, actions, aside: (verdict === "wrong" ? Say.tries : Say.onTry)(attempt.try), revision: digest || (reported.digest ?? ""),
        values: [verdict === "unknown" ? undefined : Number(verdict === "right"), attempt.try],
        detail: (shown) => detail(kind, Say.heading(shown, text), [title, about], later(actionsOf({ c, p, digest }, attempts))),
      };
    },
  }, { of: "challenge", number: c }, students);
}

export function challengeSection(challenges: readonly Challenge[], students: Students, attempts: Attempts): Section {
  const columns = challenges.map((challenge) => challengeColumn(challenge, students, attempts));
  const unchecked = columns.flatMap(({ sheet }) => [...countedCells(sheet).values()]).filter(({ verdict }) => verdict === "unknown").length;
  return { columns, incomplete: unchecked ? Say.attemptsUnchecked(unchecked) : undefined };
}
