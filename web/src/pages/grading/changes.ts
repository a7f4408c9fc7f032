// Compares two grades of one submission, such as those from before and after an upgrade.

import * as Say from "../../base/words/grading";
import { Words } from "../../base/words/grading";
import type { GradedPart, Points } from "./model";
import { sha256 } from "./sha256";

/** Identifies this build's graders and a material's spec. Students can read it, so it doesn't depend on the secret. */
export const graderVersion = (specHash: string): string => sha256(JSON.stringify([__BUILD__, __POOL_URL__, specHash])).slice(0, 16);

export const differs = (before: Points, after: Points): boolean => before.points !== after.points || before.of !== after.of;

/** A grade without what only its current version needs. */
export const pointsOf = ({ points, of, parts }: Points): Points =>
  ({ points, of, parts: parts.map((part) => ({ title: part.title, passed: part.passed, points: part.points, of: part.of, text: "" })) });

export interface ChangedPart {
  /** The part's title, with its old and new points. */
  readonly heading: string;
  readonly reason: string;
}

const reasonOf = (part: GradedPart): string => (part.passed ? Words.passes : [part.added, part.text].filter(Boolean).join(" "));

/** Parts are matched by title, and in order if they share one. Of those without points, such as a design's runs, only the verdicts count. */
export function changedParts(before: Points, after: Points): ChangedPart[] {
  const unmatched = [...before.parts], changed: ChangedPart[] = [];
  for (const part of after.parts) {
    const at = unmatched.findIndex(({ title }) => title === part.title);
    const [old] = at < 0 ? [] : unmatched.splice(at, 1);
    if (part.of === 0) {
      const wasPassing = old?.passed ?? true;
      if (wasPassing !== part.passed) changed.push({ heading: part.title, reason: reasonOf(part) });
    } else if (!old) {
      changed.push({ heading: Say.newPart(part.title, part.points, part.of), reason: reasonOf(part) });
    } else if (old.points !== part.points) {
      changed.push({ heading: Say.change(part.title, old.points, part.points), reason: reasonOf(part) });
    }
  }
  return [...changed, ...unmatched.filter(({ of }) => of > 0).map(({ title, points }) => ({ heading: title, reason: Say.removed(points) }))];
}
