// How a lesson's attempts are stored, which ones go when there are too many, and how the notes of earlier releases are read.
//
// They are the member "attempts" of ql-lesson-ID: for each item, a list from oldest to newest. Items have the IDs of the lesson's key.

import { best, type Attempt } from "../../base/attempts";
import type { Kept } from "../page/kept";

export interface LessonAttempt extends Attempt {
  /** The chosen option or options, a guess, a run's lines, or the claim that a challenge is impossible. */
  readonly answer?: string | undefined;
  /** A prediction that is chosen, and not yet run. The next attempt takes its place. */
  readonly pending?: boolean | undefined;
}

export type ByItem = Readonly<Record<string, readonly LessonAttempt[]>>;

/** Answers that are not options. */
export const dontKnow = "?", impossible = "impossible";

/** How many different recent attempts an item keeps, beside those that decide a result, and how many characters each may have. */
export const recentMax = 8, recentCharactersMax = 2000;

export const isChallenge = (id: string): boolean => id.startsWith("challenge-");

export const actionsIn = (lines: string): number => lines.match(/^at /gm)?.length ?? 0;

/** The attempts that were made before the reader was shown a solution. */
export const unaided = (attempts: readonly LessonAttempt[]): LessonAttempt[] => attempts.slice(0, [...attempts, { own: false }].findIndex((a) => !a.own));

export const replayable = (attempts: readonly LessonAttempt[]): LessonAttempt[] => attempts.filter((a) => a.answer !== undefined);

export const isChecked = ({ outcome }: Attempt): boolean => outcome === "right" || outcome === "wrong";

export function trimmed(all: readonly LessonAttempt[]): LessonAttempt[] {
  const deciding = [all.find(isChecked), all.find((a) => !a.own), best(unaided(all)), best(all), best(replayable(all))];
  const isLatest = (a: LessonAttempt): boolean => a === all.findLast((b) => b.own === a.own && b.outcome === a.outcome && b.answer === a.answer);
  const recent = all.filter((a) => isLatest(a) && (a.answer?.length ?? 0) <= recentCharactersMax).slice(-recentMax);
  return all.filter((a) => deciding.includes(a) || recent.includes(a));
}

/** The attempts that an earlier release's note stands for, by item, or undefined if it is another kind of note. */
function attemptsIn(name: string, note: string, kept: Kept): [string, LessonAttempt][] | undefined {
  const chosen: LessonAttempt = { own: true, outcome: "unknown", answer: note };
  if (/^predict-\d+$/.test(name)) return [[name, { ...chosen, pending: !kept[`${name}-saw`] }]];
  if (/^(predict|question|draws|experiment)-/.test(name)) return [[name, chosen]];
  if (name.startsWith("incidents-")) return note.split(" ").filter(Boolean).map((answer, i) => [`${name}-${i + 1}`, { ...chosen, answer }]);
  // One note said whether any part of an interview question was missed.
  if (name.startsWith("cases-")) return [[name, { ...chosen, outcome: kept["missed"] ? "wrong" : "right" }]];
  if (!isChallenge(name)) return undefined;
  // The fewest actions were noted apart from the latest winning run.
  const [id = "", isRun] = name.split("."), run = kept[`${id}.attempt`];
  if (isRun) return [[id, { ...chosen, outcome: "right", actions: actionsIn(note) }]];
  return typeof run === "string" && actionsIn(run) <= Number(note) ? [] : [[id, { own: true, outcome: "right", actions: Number(note) || 0 }]];
}

const isAttempt = (a: unknown): a is LessonAttempt => typeof (a as Attempt | null)?.own === "boolean" && typeof ((a as LessonAttempt).answer ?? "") === "string";

/** What is kept of a lesson, with all of its attempts in one member. A tab that still runs an earlier release may add notes at any time. */
export function upgraded(kept: Kept): Kept & { readonly attempts: ByItem } {
  const notes = new Map(Object.entries(kept));
  const attempts = new Map(Object.entries(Object(kept["attempts"]) as Kept).map(([id, list]) => [id, [list].flat().filter(isAttempt)]));
  for (const [name, note] of notes) {
    const found = typeof note === "string" && attemptsIn(name, note, kept);
    if (!found) continue;
    notes.delete(name);
    for (const [id, a] of found) attempts.set(id, [...(attempts.get(id) ?? []), a]);
  }
  if (notes.delete("answered")) notes.set("parts", [...attempts.keys()].join(" "));
  notes.delete("missed");
  return { ...Object.fromEntries(notes), attempts: Object.fromEntries(attempts) };
}
