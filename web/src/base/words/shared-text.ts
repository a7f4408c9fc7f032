// What a design or a program's editor says when an edit can't be shared.

import type { Put } from "./put";

export enum Words {
  changedMeanwhile = "The room’s version changed while you were editing. Yours is still here, but isn’t shared.",
  useTheirs = "Use their version",
  shareMine = "Share my version",
}

export const editedBy = (name: Put): string => `${name} made a change while you were editing. Your version is still here, but isn’t shared.`;
export const notShared = (why: Put): string => `Your edit isn’t shared. ${why}`;
