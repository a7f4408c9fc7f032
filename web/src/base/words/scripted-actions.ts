// Text for scripted actions that the user's own action has discarded.

import type { Put } from "./put";

export const noLongerComes = (action: Put, at: Put, others: number): string =>
  `You’ve taken over the run. The scripted “${action}” at ${at}${others ? ` and ${others} more` : ""} won’t happen.`;
