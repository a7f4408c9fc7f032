// Says when a student's page fetches its homework and grades again, if the class has no news.

import type { Home } from "../../clients/class-client/model";

/** They cost the server more than the status, so they are fetched less often. */
const homeworkIntervalMs = 60_000;

/** A deadline brings no news, but it reveals the details of released grades. Only the server's clock is used. */
export function currentForMs({ about, homework }: Home): number {
  const now = about?.now ?? 0;
  const untilDeadlines = homework.filter(({ due }) => due >= now).map(({ due }) => due - now);
  return Math.min(homeworkIntervalMs, ...untilDeadlines);
}
