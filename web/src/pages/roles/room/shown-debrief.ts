// Which debrief a teacher has open. It travels as the text of their presence, so a projector that connects later gets it too.

import { viewedDebrief } from "../../../base/words/tables";

export interface ShownDebrief {
  readonly table: number;
  /** The deal's index among the table's earlier deals and its current one. */
  readonly index: number;
  readonly allSteps: boolean;
}

export const formatShown = ({ table, index, allSteps }: ShownDebrief): string => viewedDebrief(table, index + 1, allSteps);

export function parseShown(text: string): ShownDebrief | undefined {
  const match = /^table (\d+), debrief (\d+)(, all steps)?$/.exec(text);
  return match ? { table: Number(match[1]), index: Number(match[2]) - 1, allSteps: match[3] !== undefined } : undefined;
}
