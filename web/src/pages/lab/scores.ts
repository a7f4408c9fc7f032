// The best score of each lab, stored only in this browser.

import { attempt, thisBrowser } from "../../base/drafts/browser";

export interface Score {
  readonly points: number;
  readonly of: number;
}

const keyOf = (lab: string): string => `ql-lab-score:${lab}`;

const read = (lab: string): string | undefined => attempt(thisBrowser, (storage) => storage.getItem(keyOf(lab)) ?? undefined);
const write = (lab: string, score: string): void => attempt(thisBrowser, (storage) => storage.setItem(keyOf(lab), score));

export function readScore(lab: string): Score | undefined {
  const [, points, of] = /^(\d+)\/(\d+)$/.exec(read(lab) ?? "") ?? [];
  return points && of ? { points: Number(points), of: Number(of) } : undefined;
}

/** Keeps the best score. A score with another total is from an earlier version of the lab, and is replaced. */
export function saveScore(lab: string, { points, of }: Score): void {
  const best = readScore(lab);
  if (best?.of !== of || best.points < points) write(lab, `${points}/${of}`);
}
